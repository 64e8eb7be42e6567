package io.delayline.ops.action.send;

import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.ConcurrentReads;
import io.delayline.ops.base.Lazy;
import io.delayline.ops.fact.id.IdStateReader;
import io.delayline.ops.fact.id.ParkedMessageLookup;
import io.delayline.ops.source.PartitionRange;
import io.delayline.ops.source.TopicReader;
import io.delayline.order.RecordPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Finds the messages of an export that have no id of their own, and so no entry in the id index.
 * Their ids name records, but another installation's delay topic can have the same name and
 * offsets.
 */
final class GeneratedIds {
  private static final Duration SLICE_TIME = Duration.ofMinutes(1);

  private record Candidate(OutgoingRecord line, IndexKey key, RecordOrigin origin, Instant due) {}

  private final IdStateReader ids;

  /** An export names no record that was written after the first lookup. */
  private final Supplier<Map<SourcePartition, PartitionRange>> ranges;

  GeneratedIds(IdStateReader ids) {
    this.ids = ids;
    this.ranges =
        new Lazy<>(() ->
            ids.records().cluster().ranges(ids.config().topics().delayTopics()).stream()
                .collect(Collectors.toMap(PartitionRange::partition, range -> range)));
  }

  /** Returns the entry that each line's message would have, if this installation has it. */
  Map<IndexKey, IndexEntry> find(List<OutgoingRecord> lines) {
    Map<IndexKey, IndexEntry> found = new ConcurrentHashMap<>();
    List<Candidate> candidates =
        lines.stream()
            .flatMap(line -> candidate(line).stream())
            .sorted(
                Comparator.comparing((Candidate each) -> each.origin().topic())
                    .thenComparingInt(each -> each.origin().partition())
                    .thenComparingLong(each -> each.origin().offset()))
            .toList();
    List<Candidate> retained = candidates.stream().filter(this::isRetained).toList();
    if (!retained.isEmpty()) {
      try (TopicReader reader = ids.records().cluster().reader()) {
        for (Candidate each : retained) {
          reader
              .read(each.origin())
              .flatMap(record -> ids.records().decode(record).messageToDeliver())
              .flatMap(message -> entryOf(each, message))
              .ifPresent(entry -> found.put(each.key(), entry));
        }
      }
    }
    ConcurrentReads.forEach(
        candidates.stream()
            .filter(each -> !found.containsKey(each.key()) && mayBeDeleted(each.origin()))
            .toList(),
        each -> inTable(each).ifPresent(entry -> found.put(each.key(), entry)));
    return found;
  }

  private Optional<Candidate> candidate(OutgoingRecord line) {
    IndexKey key = line.indexKey().orElseThrow();
    return RecordOrigin.parse(key.delayId())
        .filter(origin -> ids.config().topics().delayTopics().contains(origin.topic()))
        .flatMap(origin -> line.fixedDue().map(due -> new Candidate(line, key, origin, due)));
  }

  private boolean isRetained(Candidate candidate) {
    long offset = candidate.origin().offset();
    PartitionRange range = ranges.get().get(SourcePartition.of(candidate.origin()));
    return range != null && offset >= range.begin() && offset < range.end();
  }

  /** Whether retention has deleted the offset, or the topic has been replaced by another. */
  private boolean mayBeDeleted(RecordOrigin origin) {
    PartitionRange range = ranges.get().get(SourcePartition.of(origin));
    return (range != null && origin.offset() < range.begin())
        || ids.withdrawals().writeOrder().logs().stream()
            .anyMatch(
                log -> log.topic().equals(origin.topic()) && log.since().isAfter(Instant.EPOCH));
  }

  private Optional<IndexEntry> inTable(Candidate candidate) {
    var state =
        ParkedMessageLookup.of(ids, Optional.of(candidate.origin()), SLICE_TIME)
            .find(
                candidate.key().topic(), new MessageId(candidate.key().delayId(), candidate.due()));
    if (state.unread().isPresent()) {
      throw new ServiceUnavailableException(state.unread().get());
    }
    return state.active().flatMap(row -> entryOf(candidate, row.message()));
  }

  private static Optional<IndexEntry> entryOf(Candidate candidate, DelayedMessage message) {
    SourceRecord source = message.source();
    boolean isSame =
        message.target().topic().equals(candidate.key().topic())
            && message.id().equals(new MessageId(candidate.key().delayId(), candidate.due()))
            && (message.chunks().isPresent()
                || (Arrays.equals(source.key(), candidate.line().key())
                    && Arrays.equals(source.value(), candidate.line().value())));
    return isSame
        ? Optional.of(
            new IndexEntry(
                candidate.key(),
                IndexEntry.EntryKind.MESSAGE,
                RecordPosition.of(source),
                Optional.of(message.id())))
        : Optional.empty();
  }
}
