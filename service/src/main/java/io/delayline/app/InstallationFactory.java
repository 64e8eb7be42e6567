package io.delayline.app;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.adapter.aws.dynamodb.TableCreationReader;
import io.delayline.adapter.aws.sqs.SqsQueueOwners;
import io.delayline.adapter.kafka.ClusterAdmin;
import io.delayline.adapter.kafka.KafkaClientFactory;
import io.delayline.adapter.kafka.admin.KafkaConsumerGroups;
import io.delayline.config.Config;
import io.delayline.config.RecordedSettings;
import io.delayline.config.SettingsResolver;
import io.delayline.feature.installation.Installation;
import io.delayline.feature.installation.InstallationTable;
import io.delayline.feature.installation.RemovedTopicCheck;
import io.delayline.feature.installation.TopicCheck;
import io.delayline.feature.tier.ObjectStore;
import io.delayline.resilience.ResilientObjectStore;
import io.delayline.resilience.ResourceCaller;
import io.delayline.runtime.Host;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the checks that a replica's resources belong together. */
public final class InstallationFactory {
  private static final Logger log = LoggerFactory.getLogger(InstallationFactory.class);

  private InstallationFactory() {}

  public static Installation create(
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
        ClusterAdmin admin = clients.admin(KafkaAdapters.ADMIN_TIMEOUT)) {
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

  public static SettingsResolver settingsResolver(DynamoStores table) {
    return new SettingsResolver(table.journal(), table.checkpoints(), table.markerStore());
  }

  public static TopicCheck topicCheck(Config config, Installation own, InstantSource wall) {
    return new TopicCheck(
        own,
        values -> RecordedSettings.parse(values).deadLetterTopics(),
        config.service().refusesSharedResources(),
        wall);
  }

  public static RemovedTopicCheck removedTopicCheck(
      Installation own, ObjectStore objects, Host host) {
    return new RemovedTopicCheck(
        own,
        new ResilientObjectStore(objects, _ -> ResourceCaller.unmonitored(host)),
        host.wall(),
        host::newSleeper);
  }
}
