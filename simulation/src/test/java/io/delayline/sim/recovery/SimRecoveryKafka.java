package io.delayline.sim.recovery;

import io.delayline.feature.events.EventJson;
import io.delayline.feature.events.LifecycleEvent;
import io.delayline.model.DeadLetter;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.recovery.RecoveryKafka;
import io.delayline.relay.delivery.OutgoingHeaders;
import io.delayline.relay.intake.PartitionOffsets;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.oracle.SimLedger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The simulated cluster as a recovery sees it. */
final class SimRecoveryKafka implements RecoveryKafka, SimLedger.OutputListener {

  static final String EVENTS_TOPIC = "events";

  private final SimEnvironment env;
  private final Map<String, List<SourceRecord>> outputs = new HashMap<>();
  private final Map<SourcePartition, Long> expiredOffsets = new HashMap<>();
  private final Map<SourcePartition, PartitionOffsets> offsets = new HashMap<>();
  private final Map<SourcePartition, Long> ends = new HashMap<>();
  private final Set<String> denied = new HashSet<>();
  private final Map<String, Instant> outputsSince = new HashMap<>();
  private Optional<Instant> completeSince = Optional.empty();
  private int recordsRead;

  SimRecoveryKafka(SimEnvironment env) {
    this.env = env;
    env.ledger().listener(this);
    env.onOccurrence(this::delivered);
    env.onDeadLetter(letter ->
        append("delay.dlt", letter.key(), letter.value(), OutgoingHeaders.rejected(letter)));
  }

  @Override
  public void delivered(DelayedMessage message) {
    append(message.target().topic(), null, null, OutgoingHeaders.delivered(message));
  }

  @Override
  public void rejected(DeadLetter letter, int number) {}

  private void append(
      String topic, byte @Nullable [] key, byte @Nullable [] value, List<Header> headers) {
    outputs
        .computeIfAbsent(topic, _ -> new ArrayList<>())
        .add(
            new SourceRecord(
                new RecordOrigin(topic, 0, 0), env.scheduler().instant(), key, value, headers));
  }

  /** Leaves an output topic as if nothing had been written to it yet. */
  void forget(String topic) {
    outputs.remove(topic);
  }

  /** Removes every record of an output topic, as compaction does if each key has a newer one. */
  void compact(String topic) {
    outputs.remove(topic);
    outputsSince.put(topic, Instant.MAX);
  }

  /** Deletes the earlier records of an output topic, as retention does. */
  void retainFrom(String topic, Instant time) {
    outputs
        .getOrDefault(topic, new ArrayList<>())
        .removeIf(record -> record.timestamp().isBefore(time));
    outputsSince.put(topic, time);
  }

  /** The number of records that were read from the delay topic. */
  int recordsRead() {
    return recordsRead;
  }

  @Override
  public void readOffsets() {
    env.topics().partitions().forEach(each -> ends.put(each, env.topics().end(each)));
    env.topics()
        .partitions()
        .forEach(each -> offsets.put(each, env.topics().committedOffsets(each)));
  }

  @Override
  public boolean haveOffsetsMoved() {
    return offsets.entrySet().stream()
        .anyMatch(each -> !env.topics().committedOffsets(each.getKey()).equals(each.getValue()));
  }

  @Override
  public boolean isNew(SourceRecord record) {
    return record.origin().offset() >= ends.getOrDefault(SourcePartition.of(record.origin()), 0L);
  }

  @Override
  public Optional<Instant> regularSince() {
    return ends.entrySet().stream()
        .map(end ->
            env.topics()
                .regularSince(end.getKey())
                .filter(_ -> env.topics().committed(end.getKey()) >= end.getValue())
                .orElse(Instant.MAX))
        .max(Comparator.naturalOrder())
        .filter(Instant.MAX::isAfter);
  }

  boolean showsAllRecordsOf(String topic) {
    return !denied.contains(topic) && !outputsSince.containsKey(topic);
  }

  void deny(String topic) {
    denied.add(topic);
  }

  /** Deletes the records that were written earlier, as retention does. */
  void retainFrom(Instant time) {
    completeSince = Optional.of(time);
    env.topics()
        .partitions()
        .forEach(partition -> env.topics().expire(partition, offsetAt(partition, time)));
  }

  /** Deletes all records, and leaves no sign of it, as a new topic of the same name does. */
  void recreateDelayTopic() {
    env.topics().partitions().forEach(each -> env.topics().expire(each, env.topics().end(each)));
  }

  void expireOffsets(Instant damagedAt) {
    for (SourcePartition partition : env.topics().partitions()) {
      env.topics().resetOffset(partition, 0);
      expiredOffsets.put(partition, offsetAt(partition, damagedAt));
    }
  }

  /**
   * Whether the committed offset of the partition has not passed a record from before this time.
   */
  boolean lagsBehind(SourcePartition partition, Instant time) {
    long committed = env.topics().committedOffsets(partition).next();
    return records(partition)
        .anyMatch(
            record -> record.origin().offset() >= committed && record.timestamp().isBefore(time));
  }

  private long offsetAt(SourcePartition partition, Instant time) {
    return records(partition)
        .filter(record -> !record.timestamp().isBefore(time))
        .map(record -> record.origin().offset())
        .findFirst()
        .orElse(env.topics().end(partition));
  }

  private Stream<SourceRecord> records(SourcePartition partition) {
    return env.topics().read(partition, 0, Integer.MAX_VALUE).stream();
  }

  @Override
  public void read(String topic, Optional<Instant> since, Consumer<SourceRecord> visitor) {
    if (denied.contains(topic)) {
      throw new ServiceUnavailableException("not authorized");
    }
    Stream<SourceRecord> records =
        switch (topic) {
          case SimEnvironment.DELAY_TOPIC ->
              env.topics().partitions().stream()
                  .sorted(Comparator.comparing(SourcePartition::partition))
                  .flatMap(partition -> seek(records(partition), since));
          case EVENTS_TOPIC ->
              seek(
                  env.cancelResults().allResults().stream().map(SimRecoveryKafka::toRecord), since);
          default -> seek(outputs.getOrDefault(topic, List.of()).stream(), since);
        };
    records.forEach(
        visitor.andThen(_ -> recordsRead += topic.equals(SimEnvironment.DELAY_TOPIC) ? 1 : 0));
  }

  private static Stream<SourceRecord> seek(Stream<SourceRecord> log, Optional<Instant> since) {
    return log.dropWhile(record -> since.stream().anyMatch(record.timestamp()::isBefore));
  }

  private static SourceRecord toRecord(LifecycleEvent event) {
    byte[] json = EventJson.of(event).getBytes(StandardCharsets.UTF_8);
    return new SourceRecord(
        new RecordOrigin(EVENTS_TOPIC, 0, 0),
        event.time("at").orElseThrow(),
        null,
        json,
        List.of());
  }

  @Override
  public boolean isSettled(SourceRecord record) {
    var partition = new SourcePartition(record.origin().topic(), record.origin().partition());
    PartitionOffsets committed = Objects.requireNonNull(offsets.get(partition));
    return record.origin().offset() < expiredOffsets.getOrDefault(partition, committed.next())
        || PartitionOffsets.wasReadAhead(record, committed.readAhead())
        || committed.settled().contains(record);
  }

  @Override
  public Optional<Instant> completeSince() {
    return completeSince;
  }

  @Override
  public Optional<Instant> completeSince(String topic) {
    return Optional.ofNullable(outputsSince.get(topic));
  }

  @Override
  public long delayTopicRecords() {
    return env.topics().partitions().stream().flatMap(this::records).count();
  }

  @Override
  public int runningReplicas() {
    return env.topics().memberCount();
  }

  @Override
  public boolean haveOffsetsExpired() {
    return !expiredOffsets.isEmpty();
  }

  @Override
  public void raiseExpiredOffset(SourcePartition partition, long offset) {
    expiredOffsets.merge(partition, offset, Math::max);
  }

  @Override
  public void commitExpiredOffsets() {
    expiredOffsets.forEach(env.topics()::resetOffset);
    readOffsets();
    expiredOffsets.clear();
  }
}
