package io.delayline.loadtest.drill;

import com.fasterxml.jackson.databind.JsonNode;
import io.delayline.loadtest.deployment.LocalTestbed;
import io.delayline.loadtest.deployment.OperatorShell;
import io.delayline.local.drill.Arrival;
import io.delayline.local.drill.AwsProxy;
import io.delayline.local.drill.Counters;
import io.delayline.local.drill.Ledger;
import io.delayline.local.drill.Sender;
import io.delayline.local.drill.Site;
import io.delayline.local.drill.StorageDamage;
import io.delayline.local.process.RelayJar;
import io.delayline.runtime.MeterNames;
import io.delayline.testkit.Sleep;
import io.delayline.testkit.WrittenRecordCounter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;

/**
 * Gives a drill control of a {@link Site}: sends traffic, stops or kills replicas, and collects
 * failures. A part of the traffic has ids, and a part of that is cancelled in time.
 */
final class DrillContext implements AutoCloseable {
  private static final Duration SHUTDOWN_BUDGET = Duration.ofSeconds(25);

  /** Long enough for an in-flight call to complete and appear in the counters. */
  private static final Duration CALL_COMPLETION_TIME = Duration.ofMillis(300);

  private static final int BYTES = 200;
  private static final int LARGE_BYTES = 450_000;
  private static final int TARGET_PARTITIONS = 4;

  /** The longest delay of {@link #fillTier}. */
  private static final int TIER_DELAY_MILLIS = 30_000;

  private final LocalTestbed testbed;
  private final Site site;
  private final DrillScale scale;
  private final Ledger ledger = new Ledger();
  private final String target;
  private final Sender sender;
  private final RequestSender requests;
  private final Random random = new Random(21);
  private final List<ProxiedReplica> replicas = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();
  private final List<String> timingProblems = new ArrayList<>();
  private final DuplicateAccounting accounting = new DuplicateAccounting();
  private Map<String, String> tierSettings = Map.of();

  DrillContext(LocalTestbed testbed, String name, DrillScale scale) {
    this.testbed = testbed;
    this.scale = scale;
    this.site = Site.in(testbed.world(), name);
    this.target = site.target("target", TARGET_PARTITIONS);
    this.sender = new Sender(site.kafka(), site.delayTopic(), ledger, Sender.Ids.SOME_WITH_CANCELS);
    this.requests = new RequestSender(site);
  }

  LocalTestbed testbed() {
    return testbed;
  }

  Site site() {
    return site;
  }

  DrillScale scale() {
    return scale;
  }

  Ledger ledger() {
    return ledger;
  }

  String target() {
    return target;
  }

  Sender sender() {
    return sender;
  }

  RequestSender requests() {
    return requests;
  }

  /**
   * Creates the events topic, and returns the setting that reports the results of cancels there.
   */
  Map<String, String> enableEvents() {
    testbed.world().topics().create(List.of(eventsTopic()), 1, Map.of());
    return Map.of("DELAYLINE_EVENTS_TOPIC", eventsTopic());
  }

  private String eventsTopic() {
    return target + "-events";
  }

  /** The events so far. */
  List<JsonNode> events() {
    return new TopicHistory(site.kafka(), eventsTopic()).events();
  }

  /** The deliveries so far to a target that the ledger does not cover. */
  List<Arrival> arrivals(String topic) {
    return new TopicHistory(site.kafka(), topic).arrivals();
  }

  StorageDamage damage() {
    return new StorageDamage(testbed.world(), site);
  }

  /** A shell whose commands know the installation's resources, and these further variables. */
  OperatorShell shell(Map<String, String> variables) {
    Map<String, String> environment = site.environment();
    environment.putAll(tierSettings);
    environment.putAll(variables);
    return new OperatorShell(environment, testbed.directory());
  }

  /** The running replicas, oldest first. */
  List<ProxiedReplica> replicas() {
    return List.copyOf(replicas);
  }

  /** Gives a bucket to the replicas that start from now on. */
  void enableTier() {
    tierSettings = testbed.world().s3().createBucket("drills");
  }

  Map<String, String> tierSettings() {
    return tierSettings;
  }

  boolean hasTier() {
    return !tierSettings.isEmpty();
  }

  /** Returns the counter {@value MeterNames#TIER_RECORDS} of all replicas. */
  long tierRecords(String kind) {
    return (long) counters().count(MeterNames.TIER_RECORDS, "kind", kind);
  }

  /**
   * With the S3 tier, sends records until slices and a large record are stored there. One attempt
   * may not suffice, because a replica uses the table for a while after S3 fails.
   */
  void fillTier() {
    if (hasTier()) {
      sendUntilCounted("stored", 300, BYTES);
      sendUntilCounted("large", 1, LARGE_BYTES);
    }
  }

  private void sendUntilCounted(String kind, int records, int bytes) {
    long before = tierRecords(kind);
    await(
        "the S3 tier counts records of the kind " + kind,
        Duration.ofSeconds(60),
        () -> {
          sender.sendSpread(
              target, records, bytes, TIER_DELAY_MILLIS / 2, TIER_DELAY_MILLIS, random);
          Sleep.forDuration(Duration.ofSeconds(2));
          return tierRecords(kind) > before;
        });
  }

  /** Starts a replica without waiting for it. */
  ProxiedReplica start(Map<String, String> settings) {
    return start(RelayJar.find(), settings);
  }

  /** Starts a replica from the given jar without waiting for it. */
  ProxiedReplica start(Path jar, Map<String, String> settings) {
    AwsProxy sqs = site.sqsProxy();
    AwsProxy dynamo = site.dynamoProxy();
    Map<String, String> environment = new HashMap<>(sqs.environment());
    environment.putAll(dynamo.environment());
    environment.putAll(tierSettings);
    environment.putAll(settings);
    ProxiedReplica replica = new ProxiedReplica(site.start(jar, environment), sqs, dynamo);
    replicas.add(replica);
    return replica;
  }

  /** Starts two replicas and waits until both own partitions. */
  void startTwo(Map<String, String> settings) {
    start(settings);
    start(settings);
    awaitServing();
  }

  /** Like {@link #startTwo}, but a short drill starts only one replica. */
  void startOneOrTwo(Map<String, String> settings) {
    for (int i = 0; i < scale.choose(1, 2); i++) {
      start(settings);
    }
    awaitServing();
  }

  /** Waits until every replica is ready and owns partitions. */
  void awaitServing() {
    site.awaitServing(replicas.stream().map(ProxiedReplica::process).toList());
  }

  /**
   * Waits until the first tick has read its 3,600 empty keys. They saturate the DynamoDB emulator,
   * which would delay the records with ids, and the commits behind them.
   */
  void awaitFirstPromotion() {
    await(
        "the first tick is promoted",
        Site.START_LIMIT,
        () -> {
          long frontier = site.rows().frontier();
          return frontier > Instant.now().getEpochSecond()
              && Collections.min(site.rows().cursors()) >= frontier;
        });
  }

  /**
   * Kills a replica. Permits duplicates of its in-flight records, and of those it sent or wrote
   * after its counters were read.
   */
  void kill(ProxiedReplica victim) {
    WrittenRecordCounter sent = new WrittenRecordCounter();
    victim.injectFault(sent);
    kill(victim, sent);
  }

  /**
   * Kills a replica whose calls already pass through the counter, and leaves its faults in place.
   */
  void kill(ProxiedReplica victim, WrittenRecordCounter sent) {
    Sleep.forDuration(CALL_COMPLETION_TIME);
    long read = System.nanoTime() - CALL_COMPLETION_TIME.toNanos() / 2;
    Counters last = victim.counters();
    victim.process().kill();
    accounting.recordKill(last, sent.since(read));
    retire(victim);
  }

  /** Permits one duplicate of each record that the replica has in flight. */
  void allowDuplicates(ProxiedReplica replica) {
    accounting.allowDuplicates(replica.counters());
  }

  /** Stops the oldest replica with SIGTERM. It must exit with code 0 within the shutdown budget. */
  void stopOldest() {
    ProxiedReplica oldest = replicas.getFirst();
    accounting.recordStop(oldest.counters());
    Instant requestedAt = Instant.now();
    int exit = oldest.process().stop();
    Duration took = Duration.between(requestedAt, Instant.now());
    if (exit != 0) {
      reportProblem("%s exited with code %d after %s".formatted(oldest.name(), exit, took));
    } else if (took.compareTo(SHUTDOWN_BUDGET) > 0) {
      reportTimingProblem(
          "%s exited after %s, above the limit of %s"
              .formatted(oldest.name(), took, SHUTDOWN_BUDGET));
    }
    retire(oldest);
  }

  private void retire(ProxiedReplica replica) {
    problems.addAll(replica.sqs().violations());
    replicas.remove(replica);
    replica.close();
  }

  /** Sends records with random delays in the given range. */
  void send(int records, int fromMillis, int toMillis) {
    sender.sendSpread(target, records, BYTES, fromMillis, toMillis, random);
  }

  /**
   * Runs the action while sending records at a fixed rate, with random delays in the given range.
   */
  void underLoad(int perSecond, int fromMillis, int toMillis, Runnable action) {
    BackgroundTraffic load =
        new BackgroundTraffic(sender, target, perSecond, BYTES, fromMillis, toMillis);
    try {
      action.run();
    } finally {
      load.close();
    }
  }

  /** Marks the drill as failed without stopping it. */
  void reportProblem(String message) {
    problems.add(message);
  }

  /** Reports a problem that a busy machine can cause, such as lateness or a duplicate. */
  void reportTimingProblem(String message) {
    timingProblems.add(message);
  }

  /** Reports a timing problem if a figure exceeds its limit. */
  void checkAtMost(String figure, long value, long limit) {
    if (value > limit) {
      reportTimingProblem("%s is %d, above the limit of %d".formatted(figure, value, limit));
    }
  }

  List<String> problems() {
    return List.copyOf(problems);
  }

  List<String> timingProblems() {
    return List.copyOf(timingProblems);
  }

  /** The counters of all replicas, including stopped ones. */
  Counters counters() {
    return accounting.totalWith(runningCounters());
  }

  private Counters runningCounters() {
    return Counters.of(replicas.stream().map(ProxiedReplica::process).toList());
  }

  /** The duplicates explained by records in flight during faults. */
  DuplicateAccounting.DuplicateAllowance duplicateAllowance() {
    return accounting.allowance(runningCounters());
  }

  /** Requests that real SQS would have rejected. */
  List<String> violations() {
    return replicas.stream().flatMap(each -> each.sqs().violations().stream()).toList();
  }

  /**
   * Whether no records are waiting. Promoted rows are kept, so only those ahead of the cursors
   * count. They are read before the queue, to which they move.
   */
  boolean isDrained() {
    return site.rows().waiting().isEmpty()
        && site.queue().messages() == 0
        && counters().sum("delayline_uncommitted") <= accounting.leftUncommitted();
  }

  /** Waits until every sent record is accepted and its offset committed. */
  void awaitAccepted() {
    await(
        "all records are accepted and committed",
        Duration.ofSeconds(60),
        () -> {
          Counters counters = counters();
          return counters.sum("delayline_records_accepted_total")
                  >= ledger.promised() + ledger.cancels()
              && counters.sum("delayline_uncommitted") == 0;
        });
  }

  static void await(String description, Duration timeout, BooleanSupplier condition) {
    Awaitility.await(description)
        .atMost(timeout)
        .pollInterval(250, TimeUnit.MILLISECONDS)
        .ignoreExceptions()
        .until(condition::getAsBoolean);
  }

  @Override
  public void close() {
    try (sender;
        requests) {
      site.close();
    } finally {
      replicas().forEach(this::retire);
    }
  }
}
