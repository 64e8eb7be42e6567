package io.delayline.ops.recovery;

import io.delayline.adapter.aws.AwsClientFactory;
import io.delayline.ops.action.setup.AwsSetup;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.ops.recovery.context.FormerOffsets;
import io.delayline.ops.recovery.context.RecoveryBucket;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.recovery.context.RecoveryOffsets;
import io.delayline.ops.recovery.context.RecoveryOptions;
import io.delayline.ops.recovery.plan.RecoveryPlan;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.table.Table;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.runtime.ConfigurationException;
import io.delayline.runtime.Host;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Leads an operator through one {@link Recovery}: checks the permissions, shows the plan, creates
 * the missing resources, and restores.
 */
public final class RecoveryRun {
  private static final Duration KAFKA_TIMEOUT = Duration.ofSeconds(15);

  /** What the operator has allowed. */
  public enum Mode {
    DRY_RUN,
    ASK,
    CONFIRMED
  }

  /** Follows the run. */
  public interface Operator {
    void warn(String problem);

    void tell(String line);

    void surveyed();

    /** Shows the plan, and the missing queues, table and bucket. */
    void planned(RecoveryPlan plan, List<String> creates);

    boolean confirms();

    void requestsRestored(RecoveryPlan plan);

    void searchedFurther(RecoveryPlan first, RecoveryPlan plan);

    /** Says that the recovery has changed something, and must be repeated. */
    void failed(boolean needsStoppedReplicas);
  }

  /**
   * The installation, as the settings of the recovery name it.
   *
   * @param table may not exist until the plan is confirmed, like the queue
   */
  public record Resources(Cluster cluster, Table table, Supplier<DelayQueue> queue, Host host) {}

  /**
   * How a run has ended.
   *
   * @param creates the queues, table and bucket that were missing
   * @param hasRestored false after a dry run or a refusal
   */
  public record Result(RecoveryPlan plan, List<String> creates, boolean hasRestored) {}

  private final SettingsTimeline settings;
  private final RecoveryTables tables;
  private final Resources resources;
  private final RecoveryOptions options;
  private final Mode mode;
  private final Operator operator;
  private final Cluster cluster;
  private final RecoveredInstallation installation;
  private final List<String> missing;
  private boolean hasCreated;

  /** Looks for missing resources. */
  public RecoveryRun(
      SettingsTimeline settings,
      RecoveryTables tables,
      Resources resources,
      RecoveryOptions options,
      Mode mode,
      Operator operator) {
    this.settings = settings;
    this.tables = tables;
    this.resources = resources;
    this.options = options;
    this.mode = mode;
    this.operator = operator;
    this.cluster = resources.cluster().withTimeout(KAFKA_TIMEOUT);
    this.installation = new RecoveredInstallation(settings.config());
    this.missing = AwsSetup.missing(settings.config());
  }

  /**
   * Plans and runs the recovery. If it is confirmed and has a copy of the table, the plan is shown
   * only after the requests are restored, which saves one read of the copy.
   */
  public Result run() throws InterruptedException {
    RecoveryOffsets offsets = checkPermissions();
    if (mode != Mode.DRY_RUN && !cluster.members().addresses().isEmpty()) {
      prepareQueues();
    }
    Recovery recovery = Recovery.survey(context(offsets), tables.own(), mode == Mode.DRY_RUN);
    operator.surveyed();
    boolean plansFirst = mode != Mode.CONFIRMED || tables.copy().isEmpty();
    if (plansFirst) {
      operator.planned(recovery.plan(), hasCreated ? List.of() : missing);
    }
    if (mode == Mode.DRY_RUN) {
      searchFurther(recovery);
      return new Result(recovery.plan(), missing, false);
    }
    recovery.requireChoice();
    if (mode == Mode.ASK && !operator.confirms()) {
      return new Result(recovery.plan(), missing, false);
    }
    try {
      carryOut(recovery, plansFirst);
      return new Result(recovery.plan(), missing, true);
    } catch (RuntimeException e) {
      operator.failed(recovery instanceof FullComparison);
      throw e;
    }
  }

  /** A dry run only warns that it may not set offsets, because a read-only operator may make it. */
  private RecoveryOffsets checkPermissions() {
    Set<String> topics = settings.config().topics().delayTopics();
    RecoveryPermissions.requireReads(cluster, topics);
    Map<String, FormerOffsets> former =
        tables.own().isEmpty() ? Map.of() : installation.formerOffsets();
    var offsets = new RecoveryOffsets(cluster, topics, options.damagedAt(), former);
    offsets.read();
    Optional<String> problem =
        offsets.haveExpired() ? RecoveryPermissions.commitProblem(cluster) : Optional.empty();
    if (problem.isPresent() && mode != Mode.DRY_RUN) {
      throw new ConfigurationException(problem.get());
    }
    problem.ifPresent(operator::warn);
    return offsets;
  }

  /**
   * Creates missing queues if the operator has confirmed, and waits for a queue purge to end. The
   * queues are created before the plan is made, because running replicas deliver nothing without
   * them.
   */
  private void prepareQueues() throws InterruptedException {
    if (mode == Mode.CONFIRMED && missing.stream().allMatch(each -> each.startsWith("queue "))) {
      createMissing();
    }
    Optional<Instant> end = PurgeWait.end(options, AwsClientFactory.customEndpoint("Sqs"), now());
    if (end.isPresent()
        && !missing.contains("queue " + settings.config().shortDelay().delayQueue())) {
      operator.tell(
          "Waiting until %s, because SQS needs a minute for a purge.".formatted(end.get()));
      resources.host().newSleeper().sleep(Duration.between(now(), end.get()));
    }
  }

  private void createMissing() {
    if (!hasCreated && !missing.isEmpty()) {
      AwsSetup.restore(settings.config(), tables.journals(), operator::tell);
      hasCreated = true;
    }
  }

  private RecoveryContext context(RecoveryOffsets offsets) {
    Optional<String> deletedBucket =
        settings.config().tier().bucket().filter(bucket -> missing.contains("bucket " + bucket));
    return new RecoveryContext(
        settings,
        options,
        now(),
        tables.copy(),
        tables.ownIsCopy(),
        cluster,
        offsets,
        new RecoveryBucket(resources.table().outlastingOutages().objects(), deletedBucket),
        resources.queue(),
        resources.host());
  }

  private void carryOut(Recovery recovery, boolean wasPlanShown) {
    createMissing();
    Table table = RecoveryTables.open(resources.table());
    recovery.restoreRequests(table);
    installation.acceptTableAfter(recovery);
    RecoveryPlan plan = recovery.plan();
    if (!wasPlanShown) {
      operator.planned(plan, missing);
    }
    operator.requestsRestored(plan);
    recovery.restoreMessages(table);
    if (plan.searchesFurther()) {
      operator.tell("Restored %d messages.".formatted(plan.messages()));
      searchFurther(recovery);
      recovery.restoreMessages(table);
    }
    installation.acceptQueues(options.damagedAt());
  }

  private void searchFurther(Recovery recovery) {
    RecoveryPlan first = recovery.plan();
    if (first.searchesFurther()) {
      operator.tell("Searching the whole table and delay topic. Leave this command running.");
      recovery.searchFurther();
      operator.searchedFurther(first, recovery.plan());
    }
  }

  private Instant now() {
    return resources.host().wall().instant();
  }
}
