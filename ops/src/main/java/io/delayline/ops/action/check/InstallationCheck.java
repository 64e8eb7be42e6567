package io.delayline.ops.action.check;

import io.delayline.adapter.aws.cloudwatch.CloudWatchPublisher;
import io.delayline.adapter.aws.dynamodb.DynamoPermissionChecker;
import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.adapter.aws.s3.BucketValidator;
import io.delayline.adapter.aws.s3.S3ObjectStore;
import io.delayline.adapter.aws.sqs.SqsDelayQueue;
import io.delayline.adapter.aws.sqs.SqsPermissionChecker;
import io.delayline.adapter.aws.sqs.SqsTickQueue;
import io.delayline.adapter.kafka.ClusterAdmin;
import io.delayline.adapter.kafka.KafkaClientFactory;
import io.delayline.adapter.kafka.admin.TopicValidationReport;
import io.delayline.adapter.kafka.admin.TopicValidator;
import io.delayline.app.AwsResources;
import io.delayline.app.ConsumerGroupCheck;
import io.delayline.app.InstallationFactory;
import io.delayline.app.KafkaAdapters;
import io.delayline.config.Config;
import io.delayline.config.SettingsResolver;
import io.delayline.feature.installation.DowntimeCheck;
import io.delayline.feature.installation.Findings;
import io.delayline.feature.installation.Installation;
import io.delayline.feature.installation.OffsetGuard;
import io.delayline.feature.installation.Pause;
import io.delayline.feature.installation.ReplacementCheck;
import io.delayline.feature.installation.StartCheck;
import io.delayline.feature.installation.TopicCheck;
import io.delayline.feature.installation.TopicFault;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.TimeZoneRules;
import io.delayline.ops.action.check.CheckFinding.Kind;
import io.delayline.relay.checkpoint.CheckpointSnapshot;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.checkpoint.InvalidCheckpointException;
import io.delayline.relay.promote.TickPeriod;
import io.delayline.relay.promote.TickPublisher;
import io.delayline.resilience.CallRetrier;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.ConfigurationException;
import io.delayline.runtime.Host;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Verifies every configured resource and permission. */
public final class InstallationCheck {
  private static final String UNUSED = "which no replica has used yet";
  private static final String NO_FRONTIER =
      "whose frontier is missing: a running replica restores it from the cursors";

  private final Config config;
  private final Consumer<CheckFinding> findings;
  private final ClockSkewMonitor clock;
  private final Set<String> problems = new LinkedHashSet<>();

  /** Each is a warning, unless the table shows that it is more. */
  private final List<TopicFault> unsafeTopics = new ArrayList<>();

  private String groupId;

  /** Whether the cluster has answered and has the topics. */
  private boolean hasKafka;

  /** Whether an outage has been reported, which the check of ownership would only wait for. */
  private boolean hasOutage;

  /** Empty unless the delay queue could be opened. */
  private Optional<QueueSizeCheck> queueSize = Optional.empty();

  private InstallationCheck(Config config, Consumer<CheckFinding> findings) {
    this.config = config;
    this.findings = findings;
    this.groupId = config.topics().groupId();
    this.clock = config.newSkewMonitor();
  }

  /**
   * Reports the findings, and returns the features that are off.
   *
   * @throws ConfigurationException if a Kafka client rejects its settings
   */
  public static List<DisabledFeature> run(Config config, Consumer<CheckFinding> findings) {
    KafkaAdapters.validateSettings(config);
    Config effective = resolve(config, findings);
    new InstallationCheck(effective, findings).checkAll();
    return DisabledFeature.of(effective);
  }

  /** Returns the settings as they are if the table cannot be read, which the check then reports. */
  private static Config resolve(Config config, Consumer<CheckFinding> findings) {
    try (var aws =
        AwsResources.create(config.newSkewMonitor(), config, new SimpleMeterRegistry())) {
      SettingsResolver table = InstallationFactory.settingsResolver(aws.table());
      try {
        Config effective = table.resolve(config);
        findings.accept(new CheckFinding(Kind.FOUND, table.describeChange(effective)));
        return effective;
      } catch (ConfigurationException e) {
        findings.accept(new CheckFinding(Kind.PROBLEM, String.valueOf(e.getMessage())));
        return config;
      }
    } catch (ConfigurationException | ServiceUnavailableException _) {
      return config;
    }
  }

  private void checkAll() {
    KafkaAdapters.warnings(config).forEach(this::warning);
    runCheck(this::checkTopics);
    runCheck(() -> groupId = ConsumerGroupCheck.resolveGroupId(config, this::warning));
    hasKafka = problems.isEmpty();
    runCheck(this::checkKafkaPermissions);
    runCheck(this::checkAws);
    unsafeTopics.forEach(fault -> warning(fault.message()));
    runCheck(this::checkCloudWatch);
    found("time zone rules " + TimeZoneRules.VERSION + " in this Java runtime");
    clock.unreadyReason().ifPresent(problems::add);
    problems.forEach(problem -> findings.accept(new CheckFinding(Kind.PROBLEM, problem)));
  }

  /** Records a failure as a problem, so that the remaining checks still run. */
  private void runCheck(Runnable check) {
    try {
      check.run();
    } catch (ServiceUnavailableException | ConfigurationException e) {
      problems.add(String.valueOf(e.getMessage()));
      hasOutage |= e instanceof ServiceUnavailableException;
    }
  }

  private void checkTopics() {
    try (TopicValidator check =
        TopicValidator.open(KafkaAdapters.settings(config), KafkaAdapters.ADMIN_TIMEOUT)) {
      TopicValidationReport report = check.run(KafkaAdapters.ownTopics(config));
      report.found().forEach(this::found);
      new TreeMap<>(config.rules().topicTargets())
          .forEach((topic, targets) -> found("targets of delay topic " + topic + ": " + targets));
      report.warnings().forEach(this::warning);
      KafkaAdapters.createTimeWarnings(config, check).forEach(this::warning);
      for (TopicFault fault : report.faults()) {
        if (fault.kind() == TopicFault.Kind.UNSAFE_DELAY_TOPIC) {
          unsafeTopics.add(fault);
        } else {
          problems.add(fault.message());
        }
      }
    }
  }

  private void judgeUnsafeTopics(AwsResources aws, DynamoStores table) {
    var clients = new KafkaClientFactory(KafkaAdapters.settings(config));
    try (ClusterAdmin admin = clients.admin(KafkaAdapters.ADMIN_TIMEOUT)) {
      Installation own = InstallationFactory.create(config, groupId, aws, table, admin);
      TopicCheck.Verdict verdict =
          InstallationFactory.topicCheck(config, own, InstantSource.system()).run(unsafeTopics);
      problems.addAll(verdict.reasons());
      verdict.problems().forEach(fault -> problems.add(fault.message()));
      unsafeTopics.retainAll(verdict.warnings());
    }
  }

  private void checkKafkaPermissions() {
    var written = new TreeSet<>(config.topics().deadLetterTopics());
    written.addAll(config.auxiliaryTopics());
    var checker = new KafkaPermissionChecker(config.topics().delayTopics(), written, groupId);
    problems.addAll(checker.missing(KafkaAdapters.settings(config), KafkaAdapters.ADMIN_TIMEOUT));
  }

  private void checkAws() {
    try (AwsResources aws = AwsResources.create(clock, config, new SimpleMeterRegistry())) {
      runCheck(() -> {
        String name = config.shortDelay().delayQueue();
        SqsDelayQueue queue = aws.delayQueue();
        queueSize = Optional.of(new QueueSizeCheck(name, queue.limits().messageBytes()));
        checkDelayQueue(aws, name, queue);
      });
      config
          .burst()
          .queue()
          .ifPresent(name -> runCheck(() -> checkDelayQueue(aws, name, aws.burstQueue())));
      runCheck(() -> checkTickQueue(aws, aws.tickQueue()));
      runCheck(() -> checkTable(aws, aws.table()));
      aws.s3().ifPresent(s3 -> runCheck(() -> checkBucket(s3)));
    }
  }

  private void checkBucket(S3ObjectStore s3) {
    String bucket = config.tier().bucket().orElseThrow();
    BucketValidator validator = s3.validator(bucket);
    List<String> missing = validator.missingPermissions();
    problems.addAll(missing);
    if (missing.isEmpty()) {
      found("bucket " + bucket + ", which takes parked and large records");
      validator.checkLifecycle(problems::add, this::warning);
    }
  }

  private void checkCloudWatch() {
    config
        .metrics()
        .cloudwatchNamespace()
        .ifPresent(namespace -> {
          CloudWatchPublisher.check(namespace, clock);
          found("CloudWatch, which takes metrics in the namespace " + namespace);
        });
  }

  private void checkDelayQueue(AwsResources aws, String name, SqsDelayQueue queue) {
    found(
        "queue %s, which takes messages up to %d bytes"
            .formatted(queue.url(), queue.limits().messageBytes()));
    queue.warnings().forEach(this::warning);
    problems.addAll(new SqsPermissionChecker(aws.sqs(), aws.registry()).missing(name, queue.url()));
  }

  private void checkTickQueue(AwsResources aws, SqsTickQueue queue) {
    found("queue %s, which takes ticks".formatted(queue.url()));
    queue.warnings().forEach(this::warning);
    // Sending is tested with the current tick, which the replicas publish anyway.
    var tick = TickPublisher.tick(new TickPeriod(config.parking().tickPeriod()), Instant.now());
    var checker = new SqsPermissionChecker(aws.sqs(), aws.registry());
    problems.addAll(checker.missing(config.parking().tickQueue(), queue.url(), tick));
  }

  private void checkTable(AwsResources aws, DynamoStores table) {
    table.warnings().forEach(this::warning);
    var permissions = new DynamoPermissionChecker(aws.dynamo(), aws.registry());
    List<String> missing = permissions.missing(table.name());
    if (missing.isEmpty()) {
      permissions.warnings(table.name()).forEach(this::warning);
      checkCheckpoint(table);
      DynamoStores stores = table.withRetries();
      queueSize
          .flatMap(check -> check.problem(stores.journal(), stores.idIndex()))
          .ifPresent(problems::add);
      if (!unsafeTopics.isEmpty()) {
        runCheck(() -> judgeUnsafeTopics(aws, table));
      }
      if (hasKafka && !hasOutage) {
        checkOwnership(aws, table);
      }
    }
    problems.addAll(missing);
  }

  private void checkOwnership(AwsResources aws, DynamoStores table) {
    var clients = new KafkaClientFactory(KafkaAdapters.settings(config));
    try (ClusterAdmin admin = clients.admin(KafkaAdapters.ADMIN_TIMEOUT)) {
      Installation own = InstallationFactory.create(config, groupId, aws, table, admin);
      InstantSource wall = InstantSource.system();
      StartCheck.Verdict verdict =
          new StartCheck(own, StartCheck.Caller.COMMAND, wall).run(this::found, Pause.real());
      boolean refuses = config.service().refusesSharedResources();
      if (refuses && !verdict.isDecided()) {
        verdict
            .transientFailures()
            .forEach(
                line -> problems.add("A replica with these settings does not start yet. " + line));
        return;
      }
      report(verdict.ownership(), refuses ? problems::add : this::warning);
      if (refuses && !verdict.ownership().problems().isEmpty()) {
        return; // The other installation's settings are no former settings of this one.
      }
      report(verdict.changes(), problems::add);
      report(new ReplacementCheck(own, wall).checkQueues(), problems::add);
      report(
          InstallationFactory.removedTopicCheck(own, aws.objects(), Host.real()).run(),
          problems::add);
      // Only a start ends this finding, so it must not fail the check before one.
      report(new DowntimeCheck(own, wall).run(), this::warning);
      var offsets = new OffsetGuard(own, StartCheck.Caller.COMMAND, wall, this::warning);
      offsets.start(Pause.real()).forEach(this::warning);
      problems.addAll(offsets.problems());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      problems.add("The check was interrupted.");
    }
  }

  private void report(Findings found, Consumer<String> onProblem) {
    found.warnings().forEach(this::warning);
    found.problems().forEach(onProblem);
  }

  /** Validates the checkpoint and reports the shard count, which the first replica initializes. */
  private void checkCheckpoint(DynamoStores table) {
    CheckpointStore checkpoints =
        config.validating(table.checkpoints(), InstantSource.system(), clock);
    Optional<Frontier> frontier =
        CallRetrier.forCommand(() -> CheckpointSnapshot.frontier(checkpoints));
    String state =
        frontier
            .map(found -> "which has %d shards".formatted(found.shards()))
            .orElseGet(() ->
                CallRetrier.forCommand(checkpoints::cursors).isEmpty() ? UNUSED : NO_FRONTIER);
    found("table %s, %s".formatted(table.name(), state));
    frontier.ifPresent(found ->
        InvalidCheckpointException.throwIfAny(
            CallRetrier.forCommand(() -> CheckpointSnapshot.read(found, checkpoints)).problems()));
  }

  private void found(String resource) {
    findings.accept(new CheckFinding(Kind.FOUND, resource));
  }

  private void warning(String message) {
    findings.accept(new CheckFinding(Kind.WARNING, message));
  }
}
