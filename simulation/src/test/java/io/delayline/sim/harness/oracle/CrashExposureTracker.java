package io.delayline.sim.harness.oracle;

import io.delayline.model.Bundle;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.headers.DeferrableRecords;
import io.delayline.relay.intake.PartitionOffsets;
import io.delayline.relay.queue.DelayQueue.ReceivedMessage;
import io.delayline.sim.harness.workload.RecordCatalog;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Tracks the records that one process has in flight, as the services observe it: polled but not
 * committed, received but not deleted, or read from DynamoDB but not passed by the cursor. A crash
 * may duplicate only these.
 */
public final class CrashExposureTracker {
  private record PolledRecord(int number, boolean deferrable) {}

  private record ReadRow(Cursor position, Bundle bundle) {}

  private final RecordCatalog contents;
  private final Map<String, NavigableMap<Long, PolledRecord>> polled = new TreeMap<>();
  private final Map<String, String> received = new TreeMap<>();
  private final Map<Integer, List<ReadRow>> pages = new TreeMap<>();

  /** The records whose produce requests wait for a Kafka quota. */
  public final Set<Integer> throttled = new HashSet<>();

  public CrashExposureTracker(RecordCatalog contents) {
    this.contents = contents;
  }

  public void polled(SourceRecord record, int number) {
    uncommitted(SourcePartition.of(record.origin()))
        .put(
            record.origin().offset(),
            new PolledRecord(number, DeferrableRecords.isDeferrable(record)));
  }

  /** Adds a deferrable record that is exposed until the read-ahead offset is committed past it. */
  public void readAhead(SourceRecord record, int number) {
    uncommitted(SourcePartition.of(record.origin()))
        .put(record.origin().offset(), new PolledRecord(number, false));
  }

  private static String key(String topic, int partition) {
    return topic + "-" + partition;
  }

  public void committed(SourcePartition partition, PartitionOffsets offsets) {
    uncommitted(partition).headMap(offsets.next()).clear();
    uncommitted(partition)
        .headMap(offsets.readAhead())
        .values()
        .removeIf(record -> !record.deferrable());
  }

  private NavigableMap<Long, PolledRecord> uncommitted(SourcePartition partition) {
    return polled.computeIfAbsent(
        key(partition.topic(), partition.partition()), key -> new TreeMap<>());
  }

  /** Forgets a partition and returns its uncommitted records. */
  public List<Integer> lost(SourcePartition partition) {
    List<Integer> lost =
        uncommitted(partition).values().stream().map(PolledRecord::number).toList();
    uncommitted(partition).clear();
    return lost;
  }

  public void received(Collection<ReceivedMessage> messages) {
    messages.forEach(message -> received.put(message.messageId(), message.body()));
  }

  public void released(ReceivedMessage message) {
    received.remove(message.messageId());
  }

  public void read(int shard, Cursor position, Bundle bundle) {
    pages.computeIfAbsent(shard, key -> new ArrayList<>()).add(new ReadRow(position, bundle));
  }

  /** The records read from the shard that the cursor has not passed. */
  public List<Integer> page(int shard) {
    return pages.getOrDefault(shard, List.of()).stream()
        .flatMap(row -> contents.recordsIn(row.bundle()).stream())
        .toList();
  }

  public boolean isPromoting() {
    return !pages.isEmpty();
  }

  /** The cursor can stop within a page, for example after each message of slice references. */
  public void cursorMoved(int shard, Cursor to) {
    List<ReadRow> page = pages.getOrDefault(shard, new ArrayList<>());
    page.removeIf(row -> row.position().compareTo(to) <= 0);
    if (page.isEmpty() || to.after().isEmpty()) {
      pageFinished(shard);
    }
  }

  /** The page is complete, or another replica took the shard over. */
  public void pageFinished(int shard) {
    pages.remove(shard);
  }

  /** Lists a record once for each path on which it is in flight. */
  public List<Integer> all() {
    List<Integer> all = new ArrayList<>();
    polled
        .values()
        .forEach(records -> records.values().forEach(record -> all.add(record.number())));
    received.values().forEach(body -> all.addAll(contents.recordsInBody(body)));
    pages.keySet().forEach(shard -> all.addAll(page(shard)));
    return all;
  }
}
