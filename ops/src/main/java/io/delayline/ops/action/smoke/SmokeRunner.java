package io.delayline.ops.action.smoke;

import io.delayline.adapter.kafka.OperatorClients;
import io.delayline.config.Config;
import io.delayline.model.MessageId;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.base.TopicSpec;
import io.delayline.ops.base.terminal.ProgressReporter;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.fact.settings.DelayTopicSelector;
import io.delayline.ops.fact.settings.ReplicaRules;
import io.delayline.ops.query.watch.TopicWatcher;
import io.delayline.ops.query.watch.WatchedRecord;
import io.delayline.ops.source.RecordWriter;
import io.delayline.ops.source.TopicAdmin;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.RecordMetadata;

/**
 * Sends test records and waits for them. It needs only Kafka, except that the S3 path reads the
 * table and the purge path writes to it. The replicas' rules, if known, decide which paths run.
 *
 * @param maxLateness a later delivery fails its path
 * @param timeout how long after its due time a record counts as missing
 */
public record SmokeRunner(
    DeploymentClient client, String target, Duration maxLateness, Duration timeout) {
  /** The only target that is created if it is missing. */
  public static final String DEFAULT_TARGET = "delayline-smoke";

  private static final Duration POLL = Duration.ofMillis(200);

  /** Cancellation is tested only if the table or the command's own settings say that it is on. */
  private static Config knownSettings(ReplicaRules rules) {
    Config config = rules.client().config();
    return rules.warning().isPresent() && config.chosenCancelMode().isEmpty()
        ? config.withCancellation(Config.CancelMode.OFF, config)
        : config;
  }

  /** Returns a result for each of the paths that the installation's settings enable. */
  public List<SmokePathResult> run(Set<SmokePath> paths) throws InterruptedException {
    var _ = new DelayTopicSelector(client.config()).require(target); // fails before any call
    try (var progress = ProgressReporter.start("Smoke test");
        var rules = ReplicaRules.forRequests(() -> ReplicaRules.read(client));
        var purge = new SmokePurge(client, target);
        var producer = OperatorClients.producer(client.kafka())) {
      var factory = new SmokeRecordFactory(knownSettings(rules), target, maxLateness);
      boolean purges = paths.contains(SmokePath.PURGE) && purge.isPossible();
      if (paths.contains(SmokePath.S3)) {
        var _ = client.slices(); // with a bucket, fails now if the table cannot be opened
      }
      if (target.equals(DEFAULT_TARGET)) {
        createTargetIfMissing();
        producer.partitionsFor(target); // waits until the brokers know the topic
      }
      Set<String> topics = new HashSet<>(client.config().topics().deadLetterTopics());
      topics.add(target);
      try (TopicWatcher watcher = TopicWatcher.open(client, topics, false)) {
        producer.partitionsFor(factory.delayTopic()); // connecting must not count as lateness
        Instant start = Instant.now();
        List<SmokePathVerifier> verifiers = new ArrayList<>();
        List<SmokeRecord> definitions = new ArrayList<>();
        if (purges) {
          startPurge(purge, factory, producer).ifPresent(verifiers::add);
        }
        for (SmokePath path : paths.stream().filter(path -> path != SmokePath.PURGE).toList()) {
          List<SmokeRecord> records = factory.records(path, Instant.now());
          if (!records.isEmpty()) {
            send(producer, records);
            records.stream().filter(SmokeRecord::isSeries).forEach(definitions::add);
            verifiers.add(new SmokePathVerifier(path, records, maxLateness));
          }
        }
        awaitArrivals(watcher, verifiers, progress);
        definitions.removeIf(definition -> definition.due().isBefore(Instant.now()));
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
    List<SmokeRecord> records = factory.records(SmokePath.PURGE, Instant.now());
    long written = send(producer, List.of(records.getFirst())).getFirst().timestamp();
    Thread.sleep(2);
    send(producer, List.of(records.getLast()));
    return purge.add(Instant.ofEpochMilli(written))
        ? Optional.of(
            SmokePathVerifier.forPurge(records, maxLateness, client.config().parking().table()))
        : Optional.empty();
  }

  private boolean wasInSlice(MessageId id, Instant sent) {
    int shards = client.progress().map(found -> found.snapshot().frontier().shards()).orElse(1);
    return client
        .slices()
        .orElseThrow()
        .candidates(id, shards, sent.getEpochSecond())
        .findAny()
        .isPresent();
  }

  private void createTargetIfMissing() {
    try (TopicAdmin admin = client.topics()) {
      admin.create(new TopicSpec(target, 1), Map.of());
    } catch (ServiceUnavailableException e) {
      throw new ConfigurationException(
          "Create the topic %s, or name an existing topic. %s".formatted(target, e.getMessage()),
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
      Instant now = Instant.now();
      List<String> waiting =
          verifiers.stream()
              .filter(verifier -> !verifier.isComplete(now, timeout))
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
