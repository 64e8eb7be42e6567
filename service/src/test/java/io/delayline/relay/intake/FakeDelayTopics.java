package io.delayline.relay.intake;

import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceLog;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * In-memory delay topics with one consumer group. As in cooperative rebalancing, members share the
 * partitions evenly, each revoking its surplus or acquiring free partitions at its next poll.
 * Thread-safe.
 */
public final class FakeDelayTopics {
  private volatile boolean hasMemberWithoutLanes;
  private final Map<SourcePartition, List<@Nullable SourceRecord>> logs = new LinkedHashMap<>();
  private final Map<SourcePartition, PartitionOffsets> committed = new HashMap<>();
  private final Map<SourcePartition, FakeMessageSource> owners = new HashMap<>();
  private final Map<SourcePartition, Instant> regularSince = new HashMap<>();
  private final Set<SourcePartition> withheld = new HashSet<>();
  private final Map<SourcePartition, Long> blockedAt = new HashMap<>();
  private final Set<SourcePartition> offline = new HashSet<>();
  private final List<FakeMessageSource> members = new ArrayList<>();
  private final Map<FakeMessageSource, String> memberIds = new HashMap<>();
  private int joins;
  private Optional<SourceLog> reportedLog = Optional.empty();

  public FakeDelayTopics(int partitions, String... topics) {
    for (String topic : topics) {
      for (int i = 0; i < partitions; i++) {
        logs.put(new SourcePartition(topic, i), new ArrayList<>());
      }
    }
  }

  /** Gives the topic an id, without which timestamps order all its records. */
  public synchronized void reportLog(SourceLog log) {
    reportedLog = Optional.of(log);
  }

  public synchronized Optional<SourceLog> reportedLog() {
    return reportedLog;
  }

  /** Creates a consumer that has not joined the group yet. */
  public FakeMessageSource source() {
    return new FakeMessageSource(this);
  }

  /** Appends a record and returns it with its origin. */
  public synchronized SourceRecord add(
      SourcePartition partition,
      Instant timestamp,
      byte @Nullable [] key,
      byte @Nullable [] value,
      List<Header> headers) {
    List<@Nullable SourceRecord> log = log(partition);
    RecordOrigin origin = new RecordOrigin(partition.topic(), partition.partition(), log.size());
    SourceRecord record = new SourceRecord(origin, timestamp, key, value, headers);
    log.add(record);
    return record;
  }

  /** Appends an offset without a visible record: an aborted record or a transaction marker. */
  public synchronized void addOffsetGap(SourcePartition partition) {
    log(partition).add(null);
  }

  /** Deletes the records below an offset, as retention would. */
  public synchronized void expire(SourcePartition partition, long before) {
    Collections.fill(log(partition).subList(0, (int) before), null);
  }

  /** The offset that the next owner would start at. */
  public synchronized long committed(SourcePartition partition) {
    return committedOffsets(partition).next();
  }

  public synchronized PartitionOffsets committedOffsets(SourcePartition partition) {
    return committed.getOrDefault(partition, PartitionOffsets.at(0));
  }

  /** Empty if the offset was never committed, or has expired. */
  public synchronized Optional<PartitionOffsets> commit(SourcePartition partition) {
    return Optional.ofNullable(committed.get(partition));
  }

  public synchronized void expireOffset(SourcePartition partition) {
    committed.remove(partition);
  }

  /** What the last commit states about irregular records. */
  public synchronized Optional<Instant> regularSince(SourcePartition partition) {
    return committed.containsKey(partition)
        ? Optional.ofNullable(regularSince.get(partition))
        : Optional.of(Instant.EPOCH);
  }

  /** Sets the committed offset from outside the group. */
  public synchronized void resetOffset(SourcePartition partition, long offset) {
    committed.put(partition, PartitionOffsets.at(offset));
    regularSince.remove(partition);
  }

  /** The offset that the next record gets. */
  public synchronized long end(SourcePartition partition) {
    return log(partition).size();
  }

  /** All partitions of all topics. */
  public synchronized Set<SourcePartition> partitions() {
    return Set.copyOf(logs.keySet());
  }

  /**
   * Revokes the partition at its owner's next poll and leaves it unassigned until {@link #offer}.
   */
  public synchronized void withhold(SourcePartition partition) {
    withheld.add(partition);
  }

  /** Ends {@link #withhold}: the next member that polls below its share gets the partition. */
  public synchronized void offer(SourcePartition partition) {
    withheld.remove(partition);
  }

  /** Hides all further records of the partition from consumers until {@link #unblock}. */
  public synchronized void openTransaction(SourcePartition partition) {
    blockedAt.putIfAbsent(partition, end(partition));
    addOffsetGap(partition);
  }

  /** Like {@link #openTransaction}, and also hides the end offset. */
  public synchronized void takeOffline(SourcePartition partition) {
    blockedAt.putIfAbsent(partition, end(partition));
    offline.add(partition);
  }

  public synchronized boolean hasOfflinePartition() {
    return !offline.isEmpty();
  }

  public synchronized void unblock(SourcePartition partition) {
    blockedAt.remove(partition);
    offline.remove(partition);
  }

  /** The last stable offset. */
  public synchronized long readableEnd(SourcePartition partition) {
    return blockedAt.getOrDefault(partition, end(partition));
  }

  synchronized Map<SourcePartition, MessageSource.PartitionProgress> progress() {
    Map<SourcePartition, MessageSource.PartitionProgress> progress = new LinkedHashMap<>();
    for (SourcePartition partition : logs.keySet()) {
      OptionalLong end =
          offline.contains(partition) ? OptionalLong.empty() : OptionalLong.of(end(partition));
      progress.put(
          partition,
          new MessageSource.PartitionProgress(
              end, readableEnd(partition), committedOffsets(partition)));
    }
    return progress;
  }

  /** Expires the member's session. Its next poll reports all its partitions as lost. */
  public synchronized void expel(FakeMessageSource member) {
    members.remove(member);
    memberIds.remove(member);
    owners.values().removeIf(owner -> owner == member);
  }

  public synchronized int memberCount() {
    return members.size();
  }

  synchronized boolean isMember(FakeMessageSource member) {
    return members.contains(member);
  }

  synchronized void join(FakeMessageSource member) {
    members.add(member);
    memberIds.put(member, "member-" + joins++); // As in Kafka, a member that rejoins gets a new id.
  }

  synchronized Optional<Set<String>> otherMembers(FakeMessageSource member) {
    return Optional.of(
            members.stream()
                .filter(it -> it != member)
                .map(memberIds::get)
                .collect(Collectors.toSet()))
        .filter(_ -> isMember(member));
  }

  /** Returns the partitions that the member must revoke. */
  synchronized List<SourcePartition> surplus(FakeMessageSource member) {
    List<SourcePartition> owned = owned(member);
    List<SourcePartition> surplus = new ArrayList<>(owned);
    surplus.retainAll(withheld);
    owned.removeAll(surplus);
    if (owned.size() > share()) {
      surplus.addAll(owned.subList(share(), owned.size()));
    }
    return surplus;
  }

  synchronized void release(FakeMessageSource member, Collection<SourcePartition> partitions) {
    partitions.forEach(partition -> owners.remove(partition, member));
  }

  /** Assigns free partitions to the member, up to its share. */
  synchronized List<SourcePartition> assignFree(FakeMessageSource member) {
    int capacity = share() - owned(member).size();
    List<SourcePartition> taken =
        logs.keySet().stream()
            .filter(partition -> !owners.containsKey(partition) && !withheld.contains(partition))
            .limit(Math.max(0, capacity))
            .toList();
    taken.forEach(partition -> owners.put(partition, member));
    return taken;
  }

  synchronized List<SourcePartition> owned(FakeMessageSource member) {
    return new ArrayList<>(
        logs.keySet().stream().filter(partition -> owners.get(partition) == member).toList());
  }

  /** The records of a partition from an offset on. */
  public synchronized List<SourceRecord> read(SourcePartition partition, long from, int max) {
    List<SourceRecord> records = new ArrayList<>();
    List<@Nullable SourceRecord> log = log(partition);
    for (int i = (int) from; i < log.size() && records.size() < max; i++) {
      SourceRecord record = log.get(i);
      if (record != null) {
        records.add(record);
      }
    }
    return records;
  }

  synchronized void commit(FakeMessageSource member, Map<SourcePartition, PartitionOffsets> next) {
    next.forEach((partition, offset) -> {
      if (owners.get(partition) == member) {
        committed.put(partition, offset);
        regularSince.remove(partition);
        if (offset.equals(PartitionOffsets.at(offset.next()))) {
          regularSince.put(partition, member.regularSince(partition));
        }
      }
    });
  }

  private int share() {
    return Math.ceilDiv(logs.size(), Math.max(1, members.size()));
  }

  private List<@Nullable SourceRecord> log(SourcePartition partition) {
    List<@Nullable SourceRecord> log = logs.get(partition);
    if (log == null) {
      throw new IllegalArgumentException("no such partition: " + partition);
    }
    return log;
  }

  /** Makes the group look as if one member ran a release before 0.8.0. */
  public void setMemberWithoutLanes(boolean present) {
    hasMemberWithoutLanes = present;
  }

  synchronized boolean membersHonourCancels() {
    return !members.isEmpty() && members.stream().allMatch(FakeMessageSource::honoursCancels);
  }

  boolean membersSupportLanes() {
    return !hasMemberWithoutLanes;
  }
}
