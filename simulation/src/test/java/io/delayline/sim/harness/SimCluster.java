package io.delayline.sim.harness;

import io.delayline.adapter.kafka.admin.ConsumerGroupMembers;
import io.delayline.config.Config;
import io.delayline.config.RecordedSettings;
import io.delayline.feature.events.EventJson;
import io.delayline.feature.events.LifecycleEvent;
import io.delayline.model.CallRefusedException;
import io.delayline.model.DeadLetter;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.source.GroupCommit;
import io.delayline.ops.source.InMemoryCluster;
import io.delayline.ops.source.PartitionRange;
import io.delayline.ops.source.table.InMemoryTable;
import io.delayline.ops.source.table.Table;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.ops.wiring.TestInstallation;
import io.delayline.order.RecordPosition;
import io.delayline.relay.delivery.OutgoingHeaders;
import io.delayline.relay.intake.FakeDelayTopics;
import io.delayline.sim.harness.engine.SimProcess;
import io.delayline.sim.harness.oracle.SimLedger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * The simulated installation as the commands see it. Before each call, it copies what is new in the
 * simulation into an {@link InMemoryCluster}. What a command commits or produces flows back at
 * once. A command takes no simulated time and draws no random number, so reading does not change a
 * run.
 */
public final class SimCluster {
  /** A record that a replica has written. Its origin is not known yet. */
  private record Output(DeliveryTarget target, SourceRecord record) {}

  private final SimEnvironment env;
  private final InMemoryCluster kafka;
  private final List<SourcePartition> delayPartitions;
  private final Map<SourcePartition, Long> copiedUpTo = new HashMap<>();

  /** Records are built only when a command reads. */
  private final List<Supplier<Output>> newOutputs = new ArrayList<>();

  private final Map<String, Integer> partitionCounts = new HashMap<>();
  private Map<String, Integer> targets = Map.of();
  private int keylessOutputs;

  SimCluster(SimEnvironment env) {
    this.env = env;
    this.kafka = new InMemoryCluster(env.scheduler()::instant);
    this.delayPartitions =
        env.topics().partitions().stream()
            .sorted(Comparator.comparing(SourcePartition::toString))
            .toList();
    kafka.beforeEachCall(this::update);
    kafka.onCommit(offsets -> offsets.forEach(env.topics()::resetOffset));
    kafka.onProduce(this::produced);
  }

  /** The cluster as it is now. Arrange topics that the simulation does not know directly in it. */
  public InMemoryCluster kafka() {
    update();
    return kafka;
  }

  /**
   * The installation for a command that has the settings of the first replica. No replica reports a
   * message, so one that it holds counts as queued. Objects are read as they were written.
   */
  public InstallationPorts ports() {
    return ports(InMemoryTable.of(env.table(), env.catalog().intactObjects()));
  }

  public InstallationPorts ports(Table table) {
    Map<String, String> settings =
        new HashMap<>(RecordedSettings.select(env.fleet().config().recordedValues()));
    settings.put("DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", "simulated:9092");
    return TestInstallation.of(
        settings, kafka, table, TestInstallation.IDLE_REPLICAS, env.scheduler()::instant);
  }

  /** Deletes a topic's records from before a time, and shortens its retention to match. */
  public void retainFrom(String topic, Instant time) {
    Duration retention = Duration.between(time, env.scheduler().instant());
    kafka().configure(topic, "retention.ms", Long.toString(Math.max(0, retention.toMillis())));
    for (PartitionRange range : kafka.ranges(List.of(topic))) {
      SourcePartition partition = range.partition();
      RecordPosition first = kafka.firstSince(List.of(partition), time).get(partition);
      long begin = first == null ? range.end() : first.origin().offset();
      kafka.deleteBefore(partition, begin);
      expire(partition, begin);
    }
  }

  /** Removes all records of a topic, and leaves no sign of it in its offsets or its configs. */
  public void erase(String topic) {
    kafka().records(topic).forEach(record -> kafka.remove(record.origin()));
    delayPartitions.stream()
        .filter(each -> each.topic().equals(topic))
        .forEach(each -> env.topics().expire(each, env.topics().end(each)));
  }

  /** Removes all records of a topic, as compaction does if each key has a newer one. */
  public void compact(String topic) {
    erase(topic);
    kafka.configure(topic, "cleanup.policy", "compact");
  }

  /** Makes every call about a topic fail for lack of a permission. */
  public void deny(String topic) {
    kafka.fail(topic, new CallRefusedException("Not authorized to access topic " + topic + "."));
  }

  /** Deletes the group's commits, as Kafka does after a week without members. */
  public void expireOffsets() {
    delayPartitions.forEach(env.topics()::expireOffset);
  }

  private void expire(SourcePartition partition, long before) {
    if (delayPartitions.contains(partition)) {
      env.topics().expire(partition, before);
    }
  }

  void delivered(DelayedMessage message, SimProcess by) {
    Instant at = timeOf(by);
    SourceRecord source = message.source();
    newOutputs.add(() ->
        output(
            message.target(),
            at,
            source.key(),
            source.value(),
            OutgoingHeaders.delivered(message)));
  }

  void rejected(DeadLetter letter, SimProcess by) {
    Instant at = timeOf(by);
    var target =
        new DeliveryTarget(
            letter.rejection().topic().orElse(SimEnvironment.DEAD_LETTER_TOPIC), null);
    newOutputs.add(
        () -> output(target, at, letter.key(), letter.value(), OutgoingHeaders.rejected(letter)));
  }

  void published(LifecycleEvent event, SimProcess by) {
    Instant at = timeOf(by);
    byte[] key = event.delayId().getBytes(StandardCharsets.UTF_8);
    env.fleet()
        .config()
        .cancellation()
        .eventsTopic()
        .map(topic -> new DeliveryTarget(topic, null))
        .ifPresent(target ->
            newOutputs.add(() ->
                output(
                    target,
                    at,
                    key,
                    EventJson.of(event).getBytes(StandardCharsets.UTF_8),
                    List.of())));
  }

  private Instant timeOf(SimProcess process) {
    return env.scheduler().instant().plus(process.clock().skew()).truncatedTo(ChronoUnit.MILLIS);
  }

  private static Output output(
      DeliveryTarget target,
      Instant at,
      byte @Nullable [] key,
      byte @Nullable [] value,
      List<Header> headers) {
    var unknown = new RecordOrigin(target.topic(), 0, 0);
    return new Output(target, new SourceRecord(unknown, at, key, value, headers));
  }

  /** A command can call from several threads, while the simulation stands still. */
  private synchronized void update() {
    Map<String, Integer> created = env.targetTopics().partitionCounts();
    created.forEach(this::createTopic);
    Config config = env.fleet().config();
    config.deadLetterTopics().forEach(topic -> createTopic(topic, 1));
    config.cancellation().eventsTopic().ifPresent(topic -> createTopic(topic, 1));
    newOutputs.forEach(output -> append(output.get()));
    newOutputs.clear();
    for (String topic : targets.keySet()) {
      if (!created.containsKey(topic)) {
        kafka.deleteTopic(topic);
        partitionCounts.remove(topic);
      }
    }
    targets = created;
    delayPartitions.forEach(this::copy);
    kafka.setMembers(
        new ConsumerGroupMembers(
            IntStream.range(0, env.topics().memberCount())
                .mapToObj("replica-%d:8080"::formatted)
                .toList(),
            true));
  }

  private void createTopic(String topic, int partitions) {
    if (partitions > partitionCounts.getOrDefault(topic, 0)) {
      partitionCounts.put(topic, partitions);
      kafka.addPartition(new SourcePartition(topic, partitions - 1));
    }
  }

  private void append(Output output) {
    String topic = output.target().topic();
    int partitions = partitionCounts.getOrDefault(topic, 1);
    byte[] key = output.record().key();
    int hash = key == null ? keylessOutputs++ : Utils.toPositive(Utils.murmur2(key));
    int partition = Objects.requireNonNullElse(output.target().partition(), hash % partitions);
    kafka.append(new SourcePartition(topic, partition), output.record());
  }

  /** An offset without a record stands for an aborted record or a transaction's marker. */
  private void copy(SourcePartition partition) {
    FakeDelayTopics topics = env.topics();
    long end = topics.end(partition);
    topics
        .read(partition, copiedUpTo.getOrDefault(partition, 0L), Integer.MAX_VALUE)
        .forEach(kafka::put);
    copiedUpTo.put(partition, end);
    kafka.extendTo(partition, end);
    long readable = topics.readableEnd(partition);
    kafka.openTransactionAt(partition, readable < end ? readable : Long.MAX_VALUE);
    Optional<Instant> regularSince = topics.regularSince(partition).filter(Instant.MAX::isAfter);
    kafka.setCommit(
        partition,
        topics.commit(partition).map(offsets -> new GroupCommit(offsets, 0, regularSince)));
  }

  /** The ledger then follows the record like one of a workload. */
  private void produced(SourceRecord record) {
    SourcePartition partition = SourcePartition.of(record.origin());
    if (!delayPartitions.contains(partition)) {
      return;
    }
    Optional<DelayedMessage> message =
        env.fleet().config().recordDecoder().decode(record, record.timestamp()).messageToDeliver();
    SimLedger.TrackedRecord entry =
        env.ledger()
            .register(
                partition,
                record.timestamp(),
                message.map(DelayedMessage::due).orElse(record.timestamp()),
                Header.lastText(record.headers(), HeaderNames.TOPIC).orElse(""));
    entry.id = Header.lastText(record.headers(), HeaderNames.ID).orElse(entry.id);
    entry.cancelsById = message.isEmpty();
    env.catalog().useValue(entry.number, Objects.requireNonNullElse(record.value(), new byte[0]));
    env.catalog().registerOrigin(record.origin(), entry.number);
    env.write(entry, record.key(), record.headers());
  }
}
