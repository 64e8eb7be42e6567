package io.delayline.app;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.adapter.aws.sqs.SqsQueueOwners;
import io.delayline.adapter.kafka.ClusterAdmin;
import io.delayline.adapter.kafka.admin.KafkaConsumerGroups;
import io.delayline.config.Config;
import io.delayline.config.RecordedSettings;
import io.delayline.feature.installation.ChangeCheck;
import io.delayline.feature.installation.ChangeMonitor;
import io.delayline.feature.installation.Findings;
import io.delayline.feature.installation.Installation;
import io.delayline.feature.installation.InstallationTable;
import io.delayline.feature.installation.RemovedTopicCheck;
import io.delayline.feature.installation.ResourceClaim;
import io.delayline.feature.installation.SharingCheck;
import io.delayline.feature.tier.ObjectStore;
import io.delayline.resilience.ResilientObjectStore;
import io.delayline.resilience.ResourceCaller;
import io.delayline.runtime.ConfigurationException;
import io.delayline.runtime.Host;
import io.delayline.runtime.ReplicaLifecycle;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the checks that a replica's resources belong together, and runs them at its start. */
final class InstallationFactory {
  private static final Logger log = LoggerFactory.getLogger(InstallationFactory.class);

  static final String OVERRIDE = " DELAYLINE_SHARED_RESOURCES=warn overrides this check.";

  private InstallationFactory() {}

  static Installation create(
      Config config, String groupId, AwsResources aws, DynamoStores table, ClusterAdmin admin) {
    Map<String, Optional<InstallationTable>> opened = new ConcurrentHashMap<>();
    return new Installation(
        config.installation(),
        groupId,
        table(table),
        new KafkaConsumerGroups(admin, KafkaAdapters.settings(config)),
        new SqsQueueOwners(aws.sqs(), aws.registry()),
        name ->
            opened.computeIfAbsent(
                name,
                _ ->
                    // A denied call on another table must not raise this installation's alarms.
                    DynamoStores.openIfExists(aws.dynamo(), name, new SimpleMeterRegistry())
                        .map(InstallationFactory::table)));
  }

  private static InstallationTable table(DynamoStores table) {
    DynamoStores stores = table.withRetries();
    return new InstallationTable(
        stores.name(),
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
   * Runs the checks before a replica receives or reads anything, and then claims its resources.
   *
   * @return false if a stop was requested meanwhile
   * @throws ConfigurationException if another running installation uses a resource
   */
  static boolean admit(
      Installation own, ObjectStore objects, Config config, ReplicaLifecycle lifecycle, Host host)
      throws InterruptedException {
    var sharing = new SharingCheck(own, SharingCheck.Scope.UNREAD_TOPICS, host.wall());
    Consumer<String> onWait = found -> log.info("The replica has found {}", found);
    Findings shared = sharing.run(onWait, lifecycle::awaitStop);
    while (sharing.isUndecided()
        && config.service().refusesSharedResources()
        && !lifecycle.stopRequested()) {
      shared.problems().forEach(line -> log.error("{} Start-up keeps retrying.{}", line, OVERRIDE));
      shared = sharing.run(onWait, lifecycle::awaitStop);
    }
    if (lifecycle.stopRequested()) {
      return false;
    }
    shared.warnings().forEach(line -> log.warn("{}", line));
    if (!shared.problems().isEmpty() && config.service().refusesSharedResources()) {
      throw new ConfigurationException(String.join("\n", shared.problems()) + OVERRIDE);
    }
    shared.problems().forEach(line -> log.warn("{}", line));
    var changes = new ChangeMonitor(new ChangeCheck(own, host.wall())::run);
    changes.check();
    if (shared.problems().isEmpty()) {
      new ResourceClaim(own, sharing.abandonedTables(), host.wall())
          .run()
          .forEach(line -> log.warn("{}", line));
    }
    lifecycle.addProblemSource(changes::problems);
    host.start("changes", () -> repeat(changes, lifecycle));
    var removed = new ChangeMonitor(removedTopicCheck(own, objects, host)::run);
    lifecycle.addProblemSource(removed::problems);
    host.start(
        "removed-topics",
        () -> {
          removed.check(); // It can make thousands of reads, which must not delay the start.
          repeat(removed, lifecycle);
        });
    return true;
  }

  static RemovedTopicCheck removedTopicCheck(Installation own, ObjectStore objects, Host host) {
    return new RemovedTopicCheck(
        own,
        new ResilientObjectStore(objects, _ -> ResourceCaller.unmonitored(host)),
        host.wall(),
        host::newSleeper);
  }

  private static void repeat(ChangeMonitor changes, ReplicaLifecycle lifecycle) {
    try {
      changes.repeat(lifecycle::awaitStop);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
