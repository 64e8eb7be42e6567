package io.delayline.sim.harness;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.app.ReplicaFixture;
import io.delayline.config.Config;
import io.delayline.config.SettingsResolver;
import io.delayline.feature.backlog.BacklogStore;
import io.delayline.feature.events.EventSink;
import io.delayline.feature.journal.JournalStore;
import io.delayline.feature.purge.PurgeStore;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.feature.tier.ObjectStore;
import io.delayline.relay.intake.FakeRecordReader;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.sim.harness.engine.SimHost;
import io.delayline.sim.harness.engine.SimProcess;
import io.delayline.sim.harness.fake.RemoteCallSimulator;
import io.delayline.sim.harness.fake.SimDelayQueue;
import io.delayline.sim.harness.fake.SimDynamoClient;
import io.delayline.sim.harness.fake.SimKafkaProducer;
import io.delayline.sim.harness.fake.SimMessageSource;
import io.delayline.sim.harness.fake.SimObjectStore;
import io.delayline.sim.harness.fake.SimTickQueue;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.CrashExposureTracker;
import io.delayline.sim.harness.oracle.ObservedCounts;
import io.delayline.sim.harness.oracle.ObservedPromotionStores;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/** Wires the production code of one replica process to simulated ports and a simulated host. */
public final class SimReplica {
  private final SimProcess process;
  private final SimHost host;
  private final CrashExposureTracker inFlight;
  private final SimMessageSource source;
  private final RemoteCallSimulator calls;
  private final SimTickQueue ticks;
  private final ObservedCounts observed = new ObservedCounts();
  private final ReplicaFixture replica;
  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final Config config;
  private final ObservedPurgeStore purges;
  private boolean hasStarted;

  SimReplica(SimEnvironment env, SimProcess process, Config configured) {
    this.process = process;
    this.host = new SimHost(env.scheduler(), process, env.fleet()::step);
    // Like the other calls of a real start, these come before the replica is built.
    this.config =
        env.fleet().hasFeatures()
            ? new SettingsResolver(
                    env.table().journal(), env.table().checkpoints(), env.table().markers())
                .resolveAndRecord(configured, host.wall())
            : configured;

    this.inFlight = new CrashExposureTracker(env.catalog());
    this.source =
        new SimMessageSource(
            env, process, inFlight, observed, config.cancellation().mode().honoursMarkers());
    InstantSource watched =
        env.isDisabled(Safeguard.CLOCK_SKEW_MONITOR) ? env.scheduler()::instant : host.wall();
    ClockSkewMonitor monitor =
        new ClockSkewMonitor(watched, host.nanos(), config.service().maxClockSkew());
    this.calls = new RemoteCallSimulator(env, process, monitor);
    SimKafkaProducer kafka =
        new SimKafkaProducer(calls, host, config.kafka().deliveryTimeout(), observed, inFlight);
    var reader = new FakeRecordReader(env.topics());
    this.ticks = new SimTickQueue(calls);
    DynamoStores stores =
        DynamoStores.of(
            new SimDynamoClient(calls), TestTable.NAME, host, new SimpleMeterRegistry());
    var table =
        new ObservedPromotionStores(
            stores.parkedStore(), stores.checkpoints(), env, process, inFlight);
    this.purges = new ObservedPurgeStore(stores.purges(), env);
    var services =
        new ReplicaFixture.FixturePorts(
            source,
            origin -> calls.call(RemoteOperation.REREAD_RECORD, () -> reader.read(origin)),
            new SimDelayQueue(calls, inFlight, env.queue(), env.queuePolls()),
            featurePort(
                env,
                DelayQueue.class,
                new SimDelayQueue(calls, inFlight, env.burstQueue(), env.burstPolls())),
            kafka,
            kafka,
            kafka,
            table,
            env.table().withChunkSize(stores.chunkStore()),
            featurePort(env, ObjectStore.class, new SimObjectStore(calls)),
            featurePort(env, MarkerStore.class, stores.markerStore()),
            featurePort(env, SeriesStore.class, stores.idIndex()),
            featurePort(env, EventSink.class, kafka::publishEvent),
            table,
            featurePort(env, BacklogStore.class, stores.backlog()),
            featurePort(env, PurgeStore.class, purges),
            featurePort(env, JournalStore.class, stores.journal()),
            ticks,
            monitor,
            kafka::flush);
    this.replica =
        env.fleet().hasFeatures()
            ? new ReplicaFixture(config, services, host, registry)
            : ReplicaFixture.withoutFeatures(config, services, host, registry);
  }

  /** Returns the port, or for a replica without features a substitute that fails the run. */
  private static <T> T featurePort(SimEnvironment env, Class<T> type, T port) {
    if (env.fleet().hasFeatures()) {
      return port;
    }
    InvocationHandler failRun =
        (_, method, _) -> {
          var failure = new AssertionError("a replica without features called " + method);
          env.scheduler().fail(failure); // The replica may catch what is thrown.
          throw failure;
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, failRun));
  }

  /** Like a real replica, first calls SQS to learn the server time. */
  void start() {
    host.thread(() -> {
      if (calls.tryCall(RemoteOperation.PROBE_QUEUE, () -> true).outcomeUnknown()) {
        start();
      } else {
        hasStarted = true;
        replica.start();
      }
    });
  }

  /** SIGTERM. */
  void stop(Runnable then) {
    process.stop();
    Duration budget = config.service().shutdownBudget();
    host.thread(() -> {
      replica.stop(budget);
      then.run();
    });
  }

  /** Whether a call that stores or acknowledges records still waits for its response. */
  boolean hasUnfinishedWrites() {
    return calls.hasUnfinishedWrites();
  }

  /** The records of pages whose cursor the replica may no longer move. */
  List<Integer> pagesWithExpiredLeases() {
    return ticks.shardsWithExpiredLeases().flatMap(shard -> inFlight.page(shard).stream()).toList();
  }

  public SimProcess process() {
    return process;
  }

  CrashExposureTracker inFlight() {
    return inFlight;
  }

  public SimMessageSource source() {
    return source;
  }

  /** A real replica has no worker loops until SQS has answered. */
  boolean hasStarted() {
    return hasStarted;
  }

  ObservedPurgeStore purges() {
    return purges;
  }

  public ReplicaFixture replica() {
    return replica;
  }

  public ObservedCounts observed() {
    return observed;
  }

  public MeterRegistry registry() {
    return registry;
  }
}
