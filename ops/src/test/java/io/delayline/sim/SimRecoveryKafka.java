package io.delayline.sim;

import io.delayline.delivery.OutgoingHeaders;
import io.delayline.events.EventJson;
import io.delayline.events.LifecycleEvent;
import io.delayline.intake.PartitionOffsets;
import io.delayline.intake.SourcePartition;
import io.delayline.model.DeadLetter;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.ops.recovery.RecoveryKafka;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The simulated cluster as a recovery sees it. */
final class SimRecoveryKafka implements RecoveryKafka, SimLedger.OutputListener {

  static final String EVENTS_TOPIC = "events";

  private final SimEnvironment env;
  private final Map<String, List<SourceRecord>> outputs = new HashMap<>();
  private final Map<SourcePartition, Long> expiredOffsets = new HashMap<>();
  private final Set<String> denied = new HashSet<>();
  private Optional<Instant> completeSince = Optional.empty();

  SimRecoveryKafka(SimEnvironment env) {
    this.env = env;
    env.ledger().listener(this);
  }

  @Override
  public void delivered(DelayedMessage message) {
    append(message.target().topic(), OutgoingHeaders.delivered(message));
  }

  @Override
  public void rejected(DeadLetter letter, int number) {
    append("delay.dlt", OutgoingHeaders.rejected(letter));
  }

  private void append(String topic, List<Header> headers) {
    outputs
        .computeIfAbsent(topic, _ -> new ArrayList<>())
        .add(
            new SourceRecord(
                new RecordOrigin(topic, 0, 0), env.scheduler().instant(), null, null, headers));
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

  void expireOffsets(Instant damagedAt) {
    for (SourcePartition partition : env.topics().partitions()) {
      env.topics().resetOffset(partition, 0);
      expiredOffsets.put(partition, offsetAt(partition, damagedAt));
    }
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
                  .flatMap(this::records);
          case EVENTS_TOPIC ->
              env.cancelResults().allResults().stream().map(SimRecoveryKafka::toRecord);
          default -> outputs.getOrDefault(topic, List.of()).stream();
        };
    records
        .filter(record -> since.stream().noneMatch(record.timestamp()::isBefore))
        .forEach(visitor);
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
    PartitionOffsets committed = env.topics().committedOffsets(partition);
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
    return Optional.empty();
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
  public void commitExpiredOffsets() {
    expiredOffsets.forEach(env.topics()::resetOffset);
    expiredOffsets.clear();
  }
}
