package io.delayline.sim.recovery;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.adapter.aws.dynamodb.ItemKind;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.feature.backlog.BacklogStore;
import io.delayline.feature.journal.JournalStore;
import io.delayline.feature.purge.PurgeStore;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.feature.tier.ObjectStore;
import io.delayline.model.CallRefusedException;
import io.delayline.model.ObjectRange;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourcePartition;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.ops.recovery.Recovery;
import io.delayline.ops.recovery.RecoveryTables;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.recovery.context.RecoveryOffsets;
import io.delayline.ops.recovery.context.RecoveryOptions;
import io.delayline.ops.recovery.plan.RecoveryPlan;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.InMemoryCluster;
import io.delayline.ops.source.PartitionRange;
import io.delayline.ops.source.table.BulkCaller;
import io.delayline.ops.source.table.BulkRetrier;
import io.delayline.ops.source.table.InMemoryTable;
import io.delayline.ops.source.table.Table;
import io.delayline.ops.source.table.TableMaintenance;
import io.delayline.order.RecordPosition;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.payload.ChunkStore;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.runtime.CallPurpose;
import io.delayline.runtime.Host;
import io.delayline.runtime.Sleeper;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimCluster;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.SimTimeScale;
import io.delayline.sim.harness.fault.CallFaultSchedule;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.SimLedger;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.harness.workload.SeriesWorkload;
import io.delayline.testkit.table.TableItems;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Damages a simulated installation, and then follows the manual: stops the replicas, recovers, and
 * starts them again. For a lost queue, they can go on running. All times are in seconds.
 */
final class Incident {

  enum Damage {
    /** Every call to the table fails until the replicas stop. */
    TABLE_DELETED,
    /** The replicas go on with an empty table. */
    TABLE_EMPTIED,
    ITEMS_DELETED,
    QUEUES_PURGED,
    OBJECTS_DELETED,
    OFFSETS_EXPIRED
  }

  enum Copy {
    NONE,
    UNDER_ANOTHER_NAME,
    IN_PLACE
  }

  /** Stands for Ctrl-C. No code of a recovery catches it. */
  private static final class Interruption extends Error {}

  /** ECS then kills a replica that is frozen. */
  private static final double STOP_TIMEOUT = 45;

  private static final SourcePartition LAGGING = new SourcePartition(SimEnvironment.DELAY_TOPIC, 0);

  static final String EVENTS_TOPIC = "events";

  final SimCluster kafka;
  final Set<Damage> damages;
  final double damagedAt;

  /** The last time at which deliveries were punctual, which the operator passes to the command. */
  double punctualAt;

  /** The end of any other faults. */
  double faultsEndAt;

  /** Until then, no replica reads the first partition of the delay topic. */
  double lagEndsAt;

  private double lagBeginsAt = Double.MAX_VALUE;

  /** The numbers of the records that were in the delay queue when it was purged. */
  final Set<Integer> queuedAtDamage = new HashSet<>();

  Copy copy = Copy.NONE;
  double copiedAt;
  double stoppedAt;
  double recoveredAt;
  double restartedAt;

  boolean killsReplicas;
  int interruptions;
  boolean stopsReplicas = true;
  double damagedUntil = Double.MAX_VALUE;
  Optional<RecoveryOptions.Unverified> unverified = Optional.empty();
  long heapBytes = Long.MAX_VALUE;

  /** The settings of the operator's shell, without their prefix. */
  Map<String, String> shell;

  /** What happens between the restored requests and the messages, such as the replicas' start. */
  Runnable beforeMessages = () -> {};

  Runnable beforeFurtherSearch = () -> {};

  /** The last plan of each run that may have changed something. */
  final List<RecoveryPlan> plans = new ArrayList<>();

  /** Sees the name of each call that a recovery makes to a table, before it takes effect. */
  Consumer<String> onCall = _ -> {};

  /** What happens after the replicas have stopped, such as the deletion of old records. */
  Runnable beforeRecovery = () -> {};

  /** Lets the oracle look at the table as the recovery will find it. */
  Runnable onFinalTable = () -> {};

  /** The time before which the delay topic has deleted its records. */
  Optional<Instant> retainedFrom = Optional.empty();

  private final Scenario scenario;
  private final SimEnvironment env;
  private final SimTimeScale scale;
  private final SimTableMaintenance table;
  private final SimTableMaintenance restored;
  private boolean tableExists = true;
  private boolean repeatsPurges;

  Incident(Scenario scenario, ScenarioConfig setup, double damagedAt, Set<Damage> damages) {
    this.scenario = scenario;
    this.env = scenario.env();
    this.scale = setup.scale();
    this.shell = setup.variables();
    this.kafka = env.cluster();
    this.damages = damages;
    this.damagedAt = damagedAt;
    this.punctualAt = damagedAt;
    this.stoppedAt = damagedAt + 60;
    this.recoveredAt = damagedAt + 200;
    this.restartedAt = damagedAt + 260;
    this.table = new SimTableMaintenance(env.table(), scenario.random());
    this.restored =
        new SimTableMaintenance(new TestTable(new TableItems("restored")), scenario.random());
  }

  Incident withCopy(Copy kind, double at) {
    copy = kind;
    copiedAt = at;
    return this;
  }

  /** Keeps the first partition of the delay topic from the replicas. */
  void lag(double from, double to) {
    scenario.at(from, () -> env.topics().withhold(LAGGING));
    scenario.at(to, () -> env.topics().offer(LAGGING));
    lagBeginsAt = from;
    lagEndsAt = to;
  }

  /** Keeps all partitions from the replicas, so that messages that can be cancelled wait. */
  void stallIntake(double from, double to) {
    scenario.at(from, () -> env.topics().partitions().forEach(env.topics()::withhold));
    scenario.at(to, () -> env.topics().partitions().forEach(env.topics()::offer));
    faultsEndAt = Math.max(faultsEndAt, to);
    // A partition without new records would count as being read.
    var ids = new IdIndexWorkload(env);
    env.topics()
        .partitions()
        .forEach(each ->
            ids.messageWithoutId(IdIndexWorkload.Placement.on(each.partition(), from + 1), 1));
  }

  /**
   * Whether the replicas may have stopped waiting for this record, because its partition is stuck.
   */
  boolean isStuck(SimLedger.TrackedRecord record) {
    double written = SeriesWorkload.seconds(record.written);
    return record.partition.equals(LAGGING)
        && written > Math.min(lagBeginsAt, punctualAt) - Guarantees.TIMELY_REQUEST
        && lagEndsAt > 0
        && written < Math.max(lagEndsAt, faultsEndAt);
  }

  boolean damagesTable() {
    return damages.contains(Damage.TABLE_DELETED)
        || damages.contains(Damage.TABLE_EMPTIED)
        || damages.contains(Damage.ITEMS_DELETED);
  }

  /** Recovers at this time, while the replicas run. */
  Incident whileRunning(double at) {
    stopsReplicas = false;
    stoppedAt = at;
    recoveredAt = at;
    restartedAt = at;
    return this;
  }

  /** Replaces the replicas with ones that have these settings, and gives them to the shell. */
  void deploy(double at, ScenarioConfig setup) {
    shell = setup.variables();
    env.at(
        at,
        () ->
            env.fleet()
                .names()
                .forEach(name -> {
                  env.fleet().configure(name, scale.config(setup.variables()));
                  env.fleet().stop(name, 1);
                }));
  }

  /** Runs the simulation until the recovery is complete, and returns its first plan. */
  RecoveryPlan run() {
    runUntilRecovery();
    repeatsPurges = true;
    RecoveryPlan plan = dryRun();
    for (int i = 0; i < interruptions; i++) {
      recoverUntilInterrupted(scenario.random().nextInt(1 << scenario.random().nextInt(12)));
    }
    recoverUntilInterrupted(-1);
    return plan;
  }

  /** Returns the earlier {@code --damaged-at} with which the last run asks to be repeated. */
  Optional<Instant> advisedTime() {
    return plans.getLast().gaps().stream()
        .flatMap(gap -> Pattern.compile("--damaged-at (\\S+Z)").matcher(gap).results())
        .map(advice -> Instant.parse(advice.group(1)))
        .min(Comparator.naturalOrder());
  }

  RecoveryPlan dryRun() {
    Recovery recovery = plan();
    recovery.searchFurther();
    return recovery.plan();
  }

  void runUntilRecovery() {
    if (copy != Copy.NONE) {
      env.at(copiedAt, () -> table.copyTo(restored.table()));
    }
    if (damages.contains(Damage.TABLE_DELETED)) {
      env.faults()
          .add(
              damagedAt - 0.1,
              stoppedAt + 90,
              RemoteOperation.RemoteService.TABLE.operations(),
              CallFaultSchedule.CallFault.THROTTLE,
              1);
    }
    env.at(damagedAt, () -> damages.forEach(this::damage));
    if (stopsReplicas) {
      env.at(stoppedAt, this::stopReplicas);
      env.at(stoppedAt, () -> env.fleet().postponeStarts(restartedAt - stoppedAt));
      env.at(
          stoppedAt + STOP_TIMEOUT,
          () -> env.fleet().names().forEach(name -> env.fleet().kill(name, 1e6)));
      env.at(restartedAt, env.fleet()::startAll);
    }
    scenario.run(recoveredAt);
    if (!tableExists) {
      table.deleteAll(); // A deleted table keeps no write that was in progress.
    }
    if (copy == Copy.IN_PLACE) {
      table.deleteAll();
      restored.copyTo(env.table());
      tableExists = true;
    }
    if (damages.contains(Damage.OFFSETS_EXPIRED)) {
      // A fault can prolong the lag until the replicas stop. The manual then asks for its start.
      if (lagsBehind(SimEnvironment.instant(punctualAt - RecoveryWorkload.MARGIN))) {
        punctualAt = Math.min(punctualAt, lagBeginsAt);
      }
      kafka.expireOffsets();
    }
    beforeRecovery.run();
    onFinalTable.run();
  }

  /** Whether the lagging partition's committed offset has not passed a record from before then. */
  private boolean lagsBehind(Instant time) {
    return env.topics().read(LAGGING, env.topics().committed(LAGGING), Integer.MAX_VALUE).stream()
        .anyMatch(record -> record.timestamp().isBefore(time));
  }

  /** Whether the topic may be read, is not compacted, and has deleted no record. */
  boolean showsAllRecordsOf(String topic) {
    InMemoryCluster cluster = kafka.kafka();
    try {
      return !"compact".equals(cluster.configs(topic).get("cleanup.policy"))
          && cluster.ranges(List.of(topic)).stream().allMatch(range -> range.begin() == 0);
    } catch (CallRefusedException _) {
      return false;
    }
  }

  /** Deletes the delay topic's records that were written earlier, as retention does. */
  void retainFrom(Instant time) {
    retainedFrom = Optional.of(time);
    kafka.retainFrom(SimEnvironment.DELAY_TOPIC, time);
  }

  /**
   * Shows the delay topic's deletions as a busy topic would, although a scenario has few records or
   * none: each partition has lost a record, and its oldest is from the time of the cut.
   */
  private Cluster busyCluster() {
    InMemoryCluster cluster = kafka.kafka();
    return proxy(
        Cluster.class,
        (method, arguments) -> {
          Object answer = invoke(method, cluster, arguments);
          if (retainedFrom.isEmpty()) {
            return answer;
          }
          return switch (method.getName()) {
            case "ranges" ->
                ((List<?>) answer)
                    .stream().map(each -> withDeletion((PartitionRange) each)).toList();
            case "firstSince" -> {
              Map<Object, Object> oldest = new HashMap<>((Map<?, ?>) answer);
              for (SourcePartition each : env.topics().partitions()) {
                var origin = new RecordOrigin(each.topic(), each.partition(), 1);
                oldest.put(each, new RecordPosition(retainedFrom.get(), origin));
              }
              yield oldest;
            }
            default -> answer;
          };
        });
  }

  private static PartitionRange withDeletion(PartitionRange range) {
    return range.partition().topic().equals(SimEnvironment.DELAY_TOPIC)
        ? new PartitionRange(
            range.partition(), Math.max(1, range.begin()), range.stableEnd(), range.end())
        : range;
  }

  private static Object invoke(Method method, Object target, Object[] arguments) throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private void damage(Damage damage) {
    if (damage == Damage.QUEUES_PURGED) {
      env.queue()
          .bodies()
          .forEach(body -> queuedAtDamage.addAll(env.catalog().recordsInBody(body)));
    }
    Random random = scenario.random();
    switch (damage) {
      case TABLE_DELETED, TABLE_EMPTIED -> {
        table.deleteAll();
        tableExists = damage == Damage.TABLE_EMPTIED;
      }
      case ITEMS_DELETED ->
          Arrays.stream(ItemKind.values())
              .filter(_ -> random.nextBoolean())
              .forEach(kind -> table.delete(kind, random.nextDouble()));
      case QUEUES_PURGED -> {
        env.queue().purge();
        env.burstQueue().purge();
      }
      case OBJECTS_DELETED -> {
        double share = 0.3 + random.nextDouble();
        env.bucket().objects().keySet().removeIf(_ -> random.nextDouble() < share);
        env.ledger().noteLostContent();
      }
      case OFFSETS_EXPIRED -> {}
    }
  }

  void stopReplicas() {
    for (String name : env.fleet().names()) {
      if (killsReplicas) {
        env.fleet().kill(name, 1e6);
      } else {
        env.fleet().stop(name, 1e6);
      }
    }
  }

  Recovery plan() {
    Optional<Table> own = Optional.of(table()).filter(_ -> tableExists);
    Optional<Table> other =
        Optional.of(observed("copy", restored.open())).filter(_ -> copy == Copy.UNDER_ANOTHER_NAME);
    Instant damage = SimEnvironment.instant(punctualAt);
    var settings =
        SettingsTimeline.forRecovery(
            new RecoveryTables(own, other, copy == Copy.IN_PLACE).readSettings(damage),
            scale.config(shell).recordedValues(),
            values ->
                scale.config(
                    values.entrySet().stream()
                        .collect(
                            Collectors.toMap(
                                each -> each.getKey().substring("DELAYLINE_".length()),
                                Map.Entry::getValue))));
    var context =
        new RecoveryContext(
            settings,
            new RecoveryOptions(
                damage,
                SimEnvironment.instant(Math.min(damagedUntil, env.now())),
                unverified,
                heapBytes),
            env.scheduler().instant(),
            other,
            copy == Copy.IN_PLACE,
            busyCluster(),
            new RecoveryOffsets(
                kafka.kafka(), List.of(SimEnvironment.DELAY_TOPIC), damage, Map.of()),
            new ObjectStore() {
              @Override
              public void put(String bucket, String key, byte[] bytes, CallPurpose purpose) {
                env.catalog().intactObjects().put(bucket, key, bytes, purpose);
                env.bucket().put(bucket, key, bytes, purpose);
              }

              @Override
              public Optional<byte[]> read(ObjectRange range, CallPurpose purpose) {
                return env.bucket().read(range, purpose);
              }
            },
            this::queue,
            host());
    return Recovery.survey(context, own, false);
  }

  /** The delay queue, whose long polls notice what a recovery sends. */
  private DelayQueue queue() {
    return proxy(
        DelayQueue.class,
        (method, arguments) -> {
          if (method.getName().equals("send")) {
            for (Object entry : (List<?>) arguments[0]) {
              int delay = ((DelayQueue.OutgoingBundle) entry).delaySeconds();
              env.queuePolls().wakeAt(env.scheduler().now() + SimEnvironment.nanos(delay) + 1);
            }
          }
          return method.invoke(env.queue(), arguments);
        });
  }

  Table table() {
    return observed("table", table.open());
  }

  private Table observed(String name, Table real) {
    DynamoStores stores = real.stores();
    return new InMemoryTable(
        new DynamoStores(
                stores.name(),
                observed(name + " rows", ParkedStore.class, stores.parkedStore()),
                observed(name + " chunks", ChunkStore.class, stores.chunkStore()),
                observed(name + " markers", MarkerStore.class, stores.markerStore()),
                observed(name + " index", SeriesStore.class, stores.idIndex()),
                observed(name + " checkpoint", CheckpointStore.class, stores.checkpoints()),
                observed(name + " backlog", BacklogStore.class, stores.backlog()),
                observed(name + " purges", PurgeStore.class, stores.purges()),
                observed(name + " journal", JournalStore.class, stores.journal()),
                List.of())
            .through(() -> new BulkCaller(BulkRetrier.SHARED)),
        observed(name, TableMaintenance.class, real.maintenance()),
        real.objects());
  }

  private <T> T observed(String name, Class<T> port, T store) {
    return proxy(
        port,
        (method, arguments) -> {
          onCall.accept(name + " " + method.getName());
          return invoke(method, store, arguments);
        });
  }

  /** Runs every task at once on the calling thread, so that a seed replays. */
  private Host host() {
    return proxy(
        Host.class,
        (method, arguments) ->
            switch (method.getName()) {
              case "wall" -> (InstantSource) env.scheduler()::instant;
              case "nanos" -> (LongSupplier) env.scheduler()::now;
              case "threads" -> (Executor) Runnable::run;
              case "random" -> scenario.random();
              case "newSleeper" ->
                  proxy(
                      Sleeper.class,
                      (call, duration) ->
                          call.getName().equals("wake")
                              ? scenario // The tasks have run on this thread, so nothing sleeps.
                              : scenario.run(
                                  env.now() + ((Duration) duration[0]).toMillis() / 1e3));
              default -> throw new UnsupportedOperationException(method.getName());
            });
  }

  /**
   * @param calls the number of table calls that succeed; negative for all
   */
  void recoverUntilInterrupted(int calls) {
    Recovery recovery = plan();
    tableExists = true;
    var remaining = new AtomicInteger(calls);
    Consumer<String> observer = onCall;
    onCall =
        observer.andThen(call -> {
          // The weight makes an interruption at the few calls for rows more likely.
          if (calls >= 0 && remaining.getAndAdd(call.endsWith("rows put") ? -50 : -1) <= 0) {
            throw new Interruption();
          }
        });
    try {

      recovery.restoreRequests(table());
      if (calls < 0) {
        repeatPurgesIfAsked(recovery.plan());
        beforeMessages.run();
      }
      recovery.restoreMessages(table());
      if (recovery.plan().searchesFurther()) {
        beforeFurtherSearch.run();
        recovery.searchFurther();
        recovery.restoreMessages(table());
      }
    } catch (Interruption _) {
      // The next run continues.
    } catch (IllegalStateException e) {
      if (!(e.getCause() instanceof Interruption)) {
        throw e;
      }
    } finally {
      onCall = observer;
    }
    plans.add(recovery.plan());
  }

  private void repeatPurgesIfAsked(RecoveryPlan plan) {
    if (repeatsPurges
        && plan.unrecoverable().stream()
            .anyMatch(limit -> limit.contains("repeat those purges and undos"))) {
      env.purges().repeat();
    }
  }

  private interface Handler {
    Object call(Method method, Object[] arguments) throws Throwable;
  }

  private static <T> T proxy(Class<T> type, Handler handler) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) ->
                method.getName().equals("withBreaker") ? proxy : handler.call(method, arguments)));
  }

  @Override
  public String toString() {
    return "%s at %.0f, copy %s of %.0f, %s at %.0f, recovered at %.0f after %d interruptions, restarted at %.0f%s"
        .formatted(
            damages,
            damagedAt,
            copy,
            copiedAt,
            stopsReplicas ? (killsReplicas ? "killed" : "stopped") : "running",
            stoppedAt,
            recoveredAt,
            interruptions,
            restartedAt,
            showsAllRecordsOf("t0") ? "" : ", with an unreadable or compacted target");
  }
}
