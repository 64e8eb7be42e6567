package io.delayline.sim;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.backlog.BacklogStore;
import io.delayline.cancel.MarkerStore;
import io.delayline.checkpoint.CheckpointStore;
import io.delayline.config.Config;
import io.delayline.model.ObjectRange;
import io.delayline.ops.recovery.Recovery;
import io.delayline.ops.recovery.RecoveryContext;
import io.delayline.ops.recovery.RecoveryPlan;
import io.delayline.ops.recovery.RecoveryTable;
import io.delayline.park.ParkedStore;
import io.delayline.payload.ChunkStore;
import io.delayline.purge.PurgeStore;
import io.delayline.runtime.CallPurpose;
import io.delayline.runtime.Host;
import io.delayline.runtime.Sleeper;
import io.delayline.series.SeriesStore;
import io.delayline.tier.ObjectStore;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Damages a simulated installation, and then follows the manual: stops the replicas, recovers, and
 * starts them again. All times are in seconds.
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

  final SimRecoveryKafka kafka;
  final Set<Damage> damages;
  final double damagedAt;
  Copy copy = Copy.NONE;
  double copiedAt;
  double stoppedAt;
  double recoveredAt;
  double restartedAt;
  double overflowFrom = Double.MAX_VALUE;
  boolean killsReplicas;
  int interruptions;

  /** What happens after the replicas have stopped, such as the deletion of old records. */
  Runnable beforeRecovery = () -> {};

  private final Scenario scenario;
  private final SimEnvironment env;
  private final Config config;
  private final SimTableMaintenance table;
  private final SimTableMaintenance restored;
  private boolean tableExists = true;
  private int callsUntilInterruption;

  Incident(Scenario scenario, ScenarioConfig setup, double damagedAt, Set<Damage> damages) {
    this.scenario = scenario;
    this.env = scenario.env();
    this.config = setup.scale().config(setup.variables());
    this.kafka = new SimRecoveryKafka(env);
    this.damages = damages;
    this.damagedAt = damagedAt;
    this.stoppedAt = damagedAt + 60;
    this.recoveredAt = damagedAt + 200;
    this.restartedAt = damagedAt + 260;
    this.table = new SimTableMaintenance(env.table(), scenario.random());
    this.restored = new SimTableMaintenance(new SimDynamoTable(env.scheduler()), scenario.random());
  }

  Incident withCopy(Copy kind, double at) {
    copy = kind;
    copiedAt = at;
    return this;
  }

  /** Runs the simulation until the recovery is complete, and returns its first plan. */
  RecoveryPlan run() {
    runUntilRecovery();
    RecoveryPlan plan = plan().plan();
    for (int i = 0; i < interruptions; i++) {
      recoverUntilInterrupted(scenario.random().nextInt(1 << scenario.random().nextInt(12)));
    }
    recoverUntilInterrupted(-1);
    if (plan.unrecoverable().stream()
        .anyMatch(limit -> limit.contains("repeat those purges and undos"))) {
      env.table().purges().set(env.purges().rulesAt(env.scheduler().instant()));
    }
    return plan;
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
    env.at(stoppedAt, this::stopReplicas);
    env.at(restartedAt, env.fleet()::startAll);
    scenario.run(recoveredAt);
    if (copy == Copy.IN_PLACE) {
      table.deleteAll();
      restored.copyTo(env.table());
      tableExists = true;
    }
    if (damages.contains(Damage.OFFSETS_EXPIRED)) {
      kafka.expireOffsets(SimEnvironment.instant(damagedAt));
    }
    beforeRecovery.run();
  }

  private void damage(Damage damage) {
    Random random = scenario.random();
    switch (damage) {
      case TABLE_DELETED, TABLE_EMPTIED -> {
        table.deleteAll();
        tableExists = damage == Damage.TABLE_EMPTIED;
      }
      case ITEMS_DELETED ->
          Arrays.stream(SimTableMaintenance.ItemKind.values())
              .filter(_ -> random.nextBoolean())
              .forEach(kind -> table.delete(kind, random.nextDouble()));
      case QUEUES_PURGED -> {
        env.queue().purge();
        env.burstQueue().purge();
      }
      case OBJECTS_DELETED -> {
        double share = 0.3 + random.nextDouble();
        env.bucket().objects().keySet().removeIf(_ -> random.nextDouble() < share);
      }
      case OFFSETS_EXPIRED -> {}
    }
  }

  private void stopReplicas() {
    for (String name : env.fleet().names()) {
      if (killsReplicas) {
        env.fleet().kill(name, 1e6);
      } else {
        env.fleet().stop(name, 1e6);
      }
    }
  }

  Recovery plan() {
    var context =
        new RecoveryContext(
            config,
            SimEnvironment.instant(damagedAt),
            env.scheduler().instant(),
            copy == Copy.UNDER_ANOTHER_NAME
                ? Optional.of(restored.open("restored"))
                : Optional.empty(),
            copy == Copy.IN_PLACE,
            kafka,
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
            host());
    return new Recovery(
        context, tableExists ? Optional.of(table.open("delayline")) : Optional.empty());
  }

  RecoveryTable table() {
    return table.open("delayline");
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
              case "newSleeper" -> Sleeper.real();
              default -> throw new UnsupportedOperationException(method.getName());
            });
  }

  /**
   * @param calls the number of table calls that succeed; negative for all
   */
  void recoverUntilInterrupted(int calls) {
    Recovery recovery = plan();
    tableExists = true;
    callsUntilInterruption = calls;
    DynamoStores stores = table().stores();
    var interruptible =
        new DynamoStores(
            stores.name(),
            interruptible(ParkedStore.class, stores.parkedStore(), 50),
            interruptible(ChunkStore.class, stores.chunkStore(), 1),
            interruptible(MarkerStore.class, stores.markerStore(), 1),
            interruptible(SeriesStore.class, stores.idIndex(), 1),
            interruptible(CheckpointStore.class, stores.checkpoints(), 1),
            interruptible(BacklogStore.class, stores.backlog(), 1),
            interruptible(PurgeStore.class, stores.purges(), 1),
            stores.journal(),
            List.of());
    try {
      recovery.run(new RecoveryTable(interruptible, table));
    } catch (Interruption _) {
      // The next run continues.
    } catch (IllegalStateException e) {
      if (!(e.getCause() instanceof Interruption)) {
        throw e;
      }
    }
  }

  /**
   * @param weight makes an interruption at the port's few calls more likely
   */
  private <T> T interruptible(Class<T> port, T store, int weight) {
    return proxy(
        port,
        (method, arguments) -> {
          if (callsUntilInterruption == 0) {
            throw new Interruption();
          }
          callsUntilInterruption =
              callsUntilInterruption < 0 ? -1 : Math.max(0, callsUntilInterruption - weight);
          return method.invoke(store, arguments);
        });
  }

  private interface Handler {
    Object call(Method method, Object[] arguments) throws ReflectiveOperationException;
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
    return "%s at %.0f, copy %s of %.0f, %s at %.0f, recovered at %.0f after %d interruptions, restarted at %.0f"
        .formatted(
            damages,
            damagedAt,
            copy,
            copiedAt,
            killsReplicas ? "killed" : "stopped",
            stoppedAt,
            recoveredAt,
            interruptions,
            restartedAt);
  }
}
