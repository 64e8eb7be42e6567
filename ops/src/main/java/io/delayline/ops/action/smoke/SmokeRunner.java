package io.delayline.ops.action.smoke;

import io.delayline.config.Config;
import io.delayline.feature.tier.SliceSchedule;
import io.delayline.model.MessageId;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.base.TopicSpec;
import io.delayline.ops.base.terminal.ProgressReporter;
import io.delayline.ops.fact.settings.DelayTopicSelector;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.ops.fact.stored.SliceLocator;
import io.delayline.ops.fact.stored.StoredMessages;
import io.delayline.ops.query.watch.TopicWatcher;
import io.delayline.ops.query.watch.WatchedRecord;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.RecordWriter;
import io.delayline.ops.source.table.Table;
import io.delayline.relay.checkpoint.CheckpointSnapshot;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.RecordMetadata;

/**
 * Sends test records and waits for them. It needs only Kafka, except that the S3 path reads the
 * table and the purge path writes to it. The replicas' rules, if known, decide which paths run.
 *
 * @param own the command's settings
 * @param settings reads those of the replicas
 */
public record SmokeRunner(
    Config own,
    Supplier<SettingsTimeline> settings,
    Cluster cluster,
    Table table,
    InstantSource wall,
    Options options) {
  /** The only target that is created if it is missing. */
  public static final String DEFAULT_TARGET = "delayline-smoke";

  private static final Duration POLL = Duration.ofMillis(200);

  /**
   * What a test expects.
   *
   * @param maxLateness a later delivery fails its path
   * @param timeout how long after its due time a record counts as missing
   */
  public record Options(String target, Duration maxLateness, Duration timeout) {}

  /** Cancellation is tested only if the table or the command's own settings say that it is on. */
  private static Config knownSettings(SettingsTimeline rules) {
    Config config = rules.config();
    return rules.warning().isPresent() && config.chosenCancelMode().isEmpty()
        ? config.withCancellation(Config.CancelMode.OFF, config)
        : config;
  }

  /** Returns a result for each of the paths that the installation's settings enable. */
  public List<SmokePathResult> run(Set<SmokePath> paths) throws InterruptedException {
    String target = options.target();
    var _ = new DelayTopicSelector(own).require(target); // fails before any call
    try (var progress = ProgressReporter.start("Smoke test");
        var purge = new SmokePurge(table, wall, target);
        var producer = cluster.producer()) {
      SettingsTimeline rules = SettingsTimeline.forRequests(settings);
      var factory = new SmokeRecordFactory(knownSettings(rules), target, options.maxLateness());
      boolean purges = paths.contains(SmokePath.PURGE) && purge.isPossible();
      if (paths.contains(SmokePath.S3) && own.tier().bucket().isPresent()) {
        var _ = table.stores(); // fails now if the table cannot be opened
      }
      if (target.equals(DEFAULT_TARGET)) {
        createTargetIfMissing();
        producer.partitionsFor(target); // waits until the brokers know the topic
      }
      Set<String> topics = new HashSet<>(own.topics().deadLetterTopics());
      topics.add(target);
      try (var watcher =
          new TopicWatcher(cluster.follow(topics, false), rules.deadLetterTopics())) {
        producer.partitionsFor(factory.delayTopic()); // connecting must not count as lateness
        Instant start = wall.instant();
        List<SmokePathVerifier> verifiers = new ArrayList<>();
        List<SmokeRecord> definitions = new ArrayList<>();
        if (purges) {
          startPurge(purge, factory, producer).ifPresent(verifiers::add);
        }
        for (SmokePath path : paths.stream().filter(path -> path != SmokePath.PURGE).toList()) {
          List<SmokeRecord> records = factory.records(path, wall.instant());
          if (!records.isEmpty()) {
            send(producer, records);
            records.stream().filter(SmokeRecord::isSeries).forEach(definitions::add);
            verifiers.add(new SmokePathVerifier(path, records, options.maxLateness()));
          }
        }
        awaitArrivals(watcher, verifiers, progress);
        definitions.removeIf(definition -> definition.due().isBefore(wall.instant()));
        send(producer, definitions.stream().map(factory::stop).toList());
        verifiers.forEach(verifier -> verifier.verifyTierUse(id -> wasInSlice(id, start)));
        return verifiers.stream().map(SmokePathVerifier::result).toList();
      }
    }
  }

  /** Runs before the other paths, so that none of their records has the purged timestamp. */
  private Optional<SmokePathVerifier> startPurge(
      SmokePurge purge, SmokeRecordFactory factory, Producer<byte[], byte[]> producer)
      throws InterruptedException {
    List<SmokeRecord> records = factory.records(SmokePath.PURGE, wall.instant());
    long written = send(producer, List.of(records.getFirst())).getFirst().timestamp();
    Thread.sleep(2);
    send(producer, List.of(records.getLast()));
    return purge.add(Instant.ofEpochMilli(written))
        ? Optional.of(
            SmokePathVerifier.forPurge(records, options.maxLateness(), own.parking().table()))
        : Optional.empty();
  }

  private boolean wasInSlice(MessageId id, Instant sent) {
    int shards = CheckpointSnapshot.frontier(table.checkpoints()).map(Frontier::shards).orElse(1);
    return new SliceLocator(
            StoredMessages.of(table), new SliceSchedule(own.shortDelay().limits(), wall))
        .candidates(id, shards, sent.getEpochSecond())
        .findAny()
        .isPresent();
  }

  private void createTargetIfMissing() {
    try {
      cluster.create(new TopicSpec(DEFAULT_TARGET, 1), Map.of());
    } catch (ServiceUnavailableException e) {
      throw new ConfigurationException(
          "Create the topic %s, or name an existing topic. %s"
              .formatted(DEFAULT_TARGET, e.getMessage()),
          e);
    }
  }

  private static List<RecordMetadata> send(
      Producer<byte[], byte[]> producer, List<SmokeRecord> records) {
    return RecordWriter.write(producer, records.stream().map(SmokeRecord::record).toList());
  }

  private void awaitArrivals(
      TopicWatcher watcher, List<SmokePathVerifier> verifiers, ProgressReporter progress) {
    while (true) {
      for (WatchedRecord arrival : watcher.pollFor(POLL)) {
        verifiers.forEach(verifier -> verifier.observe(arrival));
      }
      Instant now = wall.instant();
      List<String> waiting =
          verifiers.stream()
              .filter(verifier -> !verifier.isComplete(now, options.timeout()))
              .map(verifier -> verifier.describeWait(now))
              .toList();
      // If a path times out before anything has arrived, do not wait 15 minutes for the others.
      boolean unresponsive =
          waiting.size() < verifiers.size()
              && verifiers.stream().noneMatch(SmokePathVerifier::hasArrivals);
      if (waiting.isEmpty() || unresponsive) {
        return;
      }
      progress.update("waiting for " + String.join(", ", waiting));
    }
  }
}
