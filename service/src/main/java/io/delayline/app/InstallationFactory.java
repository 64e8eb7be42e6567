package io.delayline.app;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.adapter.aws.dynamodb.TableCreationReader;
import io.delayline.adapter.aws.sqs.SqsQueueOwners;
import io.delayline.adapter.kafka.ClusterAdmin;
import io.delayline.adapter.kafka.KafkaClientFactory;
import io.delayline.adapter.kafka.admin.KafkaConsumerGroups;
import io.delayline.config.Config;
import io.delayline.config.RecordedSettings;
import io.delayline.feature.installation.ChangeCheck;
import io.delayline.feature.installation.ChangeMonitor;
import io.delayline.feature.installation.DowntimeCheck;
import io.delayline.feature.installation.Installation;
import io.delayline.feature.installation.InstallationTable;
import io.delayline.feature.installation.OffsetGuard;
import io.delayline.feature.installation.Pause;
import io.delayline.feature.installation.RemovedTopicCheck;
import io.delayline.feature.installation.ReplacementMonitor;
import io.delayline.feature.installation.StartCheck;
import io.delayline.feature.tier.ObjectStore;
import io.delayline.resilience.ResilientObjectStore;
import io.delayline.resilience.ResourceCaller;
import io.delayline.runtime.ConfigurationException;
import io.delayline.runtime.Host;
import io.delayline.runtime.RateLimitedLogger;
import io.delayline.runtime.ReplicaLifecycle;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the checks that a replica's resources belong together, and runs them at its start. */
public final class InstallationFactory {
  private static final Logger log = LoggerFactory.getLogger(InstallationFactory.class);

  /** How long a replica reports what may have expired before its start. */
  private static final Duration DOWNTIME_REPORT = Duration.ofDays(1);

  private InstallationFactory() {}

  static Installation create(
      Config config, String groupId, AwsResources aws, DynamoStores table, ClusterAdmin admin) {
    Map<String, Optional<InstallationTable>> opened = new ConcurrentHashMap<>();
    return new Installation(
        config.installation(),
        groupId,
        table(table, aws),
        new KafkaConsumerGroups(admin, KafkaAdapters.settings(config)),
        new SqsQueueOwners(aws.sqs(), aws.registry()),
        name ->
            opened.computeIfAbsent(
                name,
                _ ->
                    // A denied call on another table must not raise this installation's alarms.
                    DynamoStores.openIfExists(aws.dynamo(), name, new SimpleMeterRegistry())
                        .map(other -> table(other, aws))));
  }

  /** Opens the installation for a command, and closes its clients after the action. */
  public static void examine(Config config, Examination action) throws InterruptedException {
    var _ =
        ask(
            config,
            own -> {
              action.run(own);
              return true;
            });
  }

  /** Like {@link #examine}, for an action with a result. */
  public static <T> T ask(Config config, Question<T> question) throws InterruptedException {
    String group = ConsumerGroupCheck.resolveGroupId(config, log::warn);
    var clients = new KafkaClientFactory(KafkaAdapters.settings(config));
    try (var aws = AwsResources.create(config.newSkewMonitor(), config, new SimpleMeterRegistry());
        ClusterAdmin admin = clients.admin(ServiceAdapters.ADMIN_TIMEOUT)) {
      return question.answer(create(config, group, aws, aws.table(), admin));
    }
  }

  /** What a command does with an installation. */
  public interface Examination {
    void run(Installation own) throws InterruptedException;
  }

  /** What a command wants to know of an installation. */
  public interface Question<T> {
    T answer(Installation own) throws InterruptedException;
  }

  private static InstallationTable table(DynamoStores table, AwsResources aws) {
    // The relay's own calls count the failures of a missing table.
    var creation = new TableCreationReader(aws.dynamo(), table.name(), new SimpleMeterRegistry());
    DynamoStores stores = table.withRetries();
    return new InstallationTable(
        stores.name(),
        creation::read,
        stores.journal(),
        stores.markerStore(),
        stores.checkpoints(),
        stores.backlog(),
        stores.parkedStore(),
        stores.idIndex(),
        stores.purges(),
        values -> RecordedSettings.parse(values).installation());
  }

  /**
   * Runs the checks before a replica receives or reads anything, and claims its resources.
   *
   * @return the guard of the delay topics; empty if a stop was requested meanwhile
   * @throws ConfigurationException if the replica would strand, repeat or misdeliver messages
   */
  static Optional<OffsetGuard> admit(
      Installation own, ObjectStore objects, Config config, ReplicaLifecycle lifecycle, Host host)
      throws InterruptedException {
    boolean refuses = config.service().refusesSharedResources();
    var check = new StartCheck(own, StartCheck.Caller.REPLICA, host.wall());
    Consumer<String> onWait = found -> log.info("The replica has found {}", found);
    StartCheck.Verdict verdict = check.run(onWait, lifecycle::awaitStop);
    while (!verdict.isDecided() && refuses && !lifecycle.stopRequested()) {
      verdict.transientFailures().forEach(line -> log.error("{} Start-up keeps retrying.", line));
      verdict = check.run(onWait, lifecycle::awaitStop);
    }
    if (lifecycle.stopRequested()) {
      return Optional.empty();
    }
    verdict.ownership().warnings().forEach(line -> log.warn("{}", line));
    if (refuses && !verdict.refusals().isEmpty()) {
      throw new ConfigurationException(verdict.refusals());
    }
    verdict.ownership().problems().forEach(line -> log.warn("{}", line));
    var changeCheck = new ChangeCheck(own, host.wall());
    var changes = new ChangeMonitor(changeCheck::run);
    changes.show(verdict.changes());
    lifecycle.addProblemSource(changes::problems);
    host.start("changes", () -> repeat(pause -> changes.follow(changeCheck, pause), lifecycle));
    OffsetGuard offsets = guardOffsets(own, lifecycle, host);
    var replacements =
        new ReplacementMonitor(
            own, host.wall(), refuses ? lifecycle::fail : it -> log.error("Note that {}.", it));
    if (verdict.transientFailures().isEmpty()) { // Otherwise they would prolong the wait.
      reportDowntime(own, lifecycle, host);
      replacements.check();
    }
    lifecycle.addProblemSource(replacements::problems);
    host.start("replacements", () -> repeat(replacements::repeat, lifecycle));
    var removed = new ChangeMonitor(removedTopicCheck(own, objects, host)::run);
    lifecycle.addProblemSource(removed::problems);
    host.start(
        "removed-topics",
        () -> {
          removed.check(); // It can make thousands of reads, which must not delay the start.
          repeat(removed::repeat, lifecycle);
        });
    return Optional.of(offsets);
  }

  private static void reportDowntime(Installation own, ReplicaLifecycle lifecycle, Host host) {
    var downtime = new ChangeMonitor(new DowntimeCheck(own, host.wall())::run);
    downtime.check();
    Instant end = host.wall().instant().plus(DOWNTIME_REPORT);
    lifecycle.addProblemSource(
        () -> host.wall().instant().isBefore(end) ? downtime.problems() : List.of());
  }

  private static OffsetGuard guardOffsets(Installation own, ReplicaLifecycle lifecycle, Host host)
      throws InterruptedException {
    var warnings = new RateLimitedLogger(host.nanos(), log::warn);
    var guard =
        new OffsetGuard(
            own, StartCheck.Caller.REPLICA, host.wall(), line -> warnings.log("offsets", line));
    guard.start(lifecycle::awaitStop).forEach(line -> log.warn("{}", line));
    guard.problems().forEach(line -> log.error("{}", line));
    lifecycle.addProblemSource(guard::problems);
    host.start("offsets", () -> repeat(guard::repeat, lifecycle));
    return guard;
  }

  static RemovedTopicCheck removedTopicCheck(Installation own, ObjectStore objects, Host host) {
    return new RemovedTopicCheck(
        own,
        new ResilientObjectStore(objects, _ -> ResourceCaller.unmonitored(host)),
        host.wall(),
        host::newSleeper);
  }

  private interface Repetition {
    void run(Pause pause) throws InterruptedException;
  }

  private static void repeat(Repetition checks, ReplicaLifecycle lifecycle) {
    try {
      checks.run(lifecycle::awaitStop);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
