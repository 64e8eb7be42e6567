package io.delayline.sim.harness;

import io.delayline.config.Config;
import io.delayline.feature.journal.SettingsRecorder;
import io.delayline.model.SourcePartition;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.checkpoint.ShardExpander;
import io.delayline.relay.promote.TickQueue.OutgoingTick;
import io.delayline.sim.harness.engine.EventScheduler;
import io.delayline.sim.harness.engine.SimProcess;
import io.delayline.sim.harness.engine.SimulationRunner;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.CallPhase;
import io.delayline.sim.harness.fault.Disruption;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.DeliveryDeadlines;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.InvariantChecker;
import io.delayline.sim.harness.oracle.PermittedTargets;
import io.delayline.sim.harness.oracle.ScriptedBounds;
import io.delayline.sim.harness.oracle.SimLedger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Builds, runs and checks a scripted simulation. All times are in seconds. */
public final class Scenario {
  /** The time from producing a record to writing its row, mostly the one-second linger. */
  private static final double PARK_LATENCY = 1.03;

  private final ScenarioConfig setup;
  private final Random random;
  private final SimEnvironment env;
  private double recovered;
  private double catchUp = Guarantees.AFTER_OUTAGE;
  private double allowedLateness = Guarantees.ON_TIME;
  private double allowedEarly;
  private boolean started;

  public Scenario(long seed, ScenarioConfig setup) {
    this.setup = setup;
    this.random = new Random(seed * 131 + 5);
    Integer traced = Integer.getInteger("simulation.record");
    this.env =
        new SimEnvironment(
            seed,
            setup.partitions(),
            traced == null ? Set.of() : Set.of(traced),
            setup.variables().getOrDefault("TOPIC", SimEnvironment.DELAY_TOPIC).split(","));
    env.permittedTargets(new PermittedTargets(setup.variables().getOrDefault("TOPIC_TARGETS", "")));
    this.allowedEarly =
        Math.min(setup.skews().stream().reduce(0.0, Math::max), Guarantees.CLOCK_SKEW);
    for (String target : List.of("t0", "t1", "t2")) {
      env.targetTopics().create(target, 3);
    }
    long second = EventScheduler.START.getEpochSecond();
    for (int shard = 0; shard < setup.shards(); shard++) {
      env.table().checkpoints().createCursor(shard, Cursor.at(second));
    }
    if (setup.shards() > 0) {
      env.table().checkpoints().createFrontier(new Frontier(second, setup.shards()));
      Config config = setup.scale().config(setup.variables());
      new SettingsRecorder(env.table().journal(), env.scheduler()::instant)
          .restore(config.withCancellation(config.cancellation().mode(), config).recordedValues());
    }
    env.table().pageRows(setup.pageRows());
    for (int i = 0; i < setup.skews().size(); i++) {
      String name = String.valueOf((char) ('a' + i));
      env.fleet().add(name, setup.scale().config(setup.variables()), setup.skews().get(i));
    }
  }

  public SimEnvironment env() {
    return env;
  }

  public Random random() {
    return random;
  }

  public double between(double from, double to) {
    return from + random.nextDouble() * (to - from);
  }

  public void produce(int partition, double created, double delay) {
    env.produce(new SourcePartition(SimEnvironment.DELAY_TOPIC, partition), created, delay, "t0");
  }

  /** Produces records at a fixed interval. */
  public void stream(int count, double start, double every, DoubleSupplier delay) {
    stream("t0", count, start, every, delay);
  }

  public void stream(String target, int count, double start, double every, DoubleSupplier delay) {
    for (int i = 0; i < count; i++) {
      env.produce(start + i * every, delay.getAsDouble(), target);
    }
  }

  /** Produces records that are parked just before a tick, in the last second that it promotes. */
  public void produceAtFrontier(int count, double start, double end) {
    double period = setup.scale().tickPeriod();
    for (int i = 0; i < count; i++) {
      double tick = between(start, end);
      tick += period - tick % period;
      double written = tick - SimTimeScale.LEAD - between(0.02, 0.3);
      double due =
          setup.scale().shortDelayMax() + between(written + SimTimeScale.LEAD + 0.01, tick);
      env.produce(written - PARK_LATENCY, due - (written - PARK_LATENCY), "t0");
    }
  }

  public void failCalls(
      double from, double to, RemoteOperation operation, CallFault mode, double p) {
    env.faults().add(from, to, EnumSet.of(operation), mode, p);
  }

  public void at(double seconds, Runnable action) {
    env.at(seconds, action);
  }

  /** Starts as a running installation does, without the reads of a new table's first tick. */
  public void skipFirstPromotion() {
    long second = EventScheduler.START.getEpochSecond() + (long) setup.scale().shortDelayMax();
    for (int shard = 0; shard < setup.shards(); shard++) {
      env.table().editor().put(shard, Cursor.at(second));
    }
    env.table().editor().put(new Frontier(second, setup.shards()));
  }

  /** Raises the shard count as the operator's command does. */
  public void raiseShards(int shards) {
    if (env.isDisabled(Safeguard.CURSORS_BEFORE_SHARDS)) {
      env.table().checkpoints().raiseShards(shards);
    } else {
      new ShardExpander(env.table().checkpoints()).raise(shards);
    }
  }

  /** Runs an action at a phase of an operation, at most {@code times} times after a given time. */
  public void on(
      double after,
      RemoteOperation operation,
      CallPhase phase,
      int times,
      Predicate<SimProcess> action) {
    env.hooks().on(operation, phase, times, process -> env.now() >= after && action.test(process));
  }

  /** Like {@link #on}, killing the caller with probability {@code p}. */
  public void killOn(
      double after, RemoteOperation operation, CallPhase phase, int times, double p) {
    on(
        after,
        operation,
        phase,
        times,
        process -> {
          boolean now = random.nextDouble() < p;
          if (now) {
            env.fleet().kill(process, between(0.1, 5));
          }
          return now;
        });
  }

  /**
   * Removes the rare slow calls, empty receives and missed deletes of healthy services. Only for a
   * test of an exact count or time that the manual does not promise.
   */
  public Scenario withSteadyServices() {
    env.faults().withoutLatencyTail();
    env.behavior().withoutEmptyReceives();
    env.behavior().withoutMissedDeletes();
    return this;
  }

  /** Allows the lateness that the manual states for an outage that ends at this time. */
  public Scenario outageEndsAt(double seconds) {
    return recoveredAt(seconds + Guarantees.AFTER_OUTAGE - Guarantees.ON_TIME)
        .catchUpWithin(Guarantees.ON_TIME);
  }

  /** Call this after a run in which {@link #killOn} can crash a replica after the outage. */
  public void allowForLaterCrashes() {
    env.disruptions().stream()
        .filter(disruption -> disruption.cause() == Disruption.Cause.CRASH)
        .forEach(crash -> recovered = Math.max(recovered, crash.to() + Guarantees.FAILOVER));
  }

  /** Sets the time by which the replicas have recovered from all faults. */
  public Scenario recoveredAt(double seconds) {
    recovered = seconds;
    return this;
  }

  /** Sets the time allowed after the recovery for delivering overdue records. */
  Scenario catchUpWithin(double seconds) {
    catchUp = seconds;
    return this;
  }

  /** Sets the maximum lateness of records produced after the recovery. */
  public Scenario allowedLateness(double seconds) {
    allowedLateness = seconds;
    return this;
  }

  public Scenario allowEarly(double seconds) {
    allowedEarly = seconds;
    return this;
  }

  public double lastDue() {
    return env.ledger().entries().stream()
        .mapToDouble(entry -> seconds(entry, SimLedger.TrackedRecord::due))
        .max()
        .orElse(0);
  }

  private static double seconds(
      SimLedger.TrackedRecord entry,
      java.util.function.Function<SimLedger.TrackedRecord, java.time.Instant> time) {
    return SimEnvironment.seconds(Duration.between(EventScheduler.START, time.apply(entry)));
  }

  /** Runs long enough for all work to complete. */
  public Scenario run() {
    double rest = Math.max(lastDue(), recovered) + 2 * setup.scale().tickVisibility() + 100;
    return run(rest);
  }

  public Scenario run(double until) {
    return SimulationRunner.run(
        env.scheduler(),
        () -> {
          if (!started) {
            env.fleet().startAll();
            started = true;
          }
          env.run(until);
          env.ledger().trace().forEach(System.out::println);
          env.ledger().trace().clear();
          return this;
        });
  }

  /** Checks all invariants. */
  public List<String> violations() {
    List<String> violations = violationsExceptLateness();
    violations.addAll(
        DeliveryDeadlines.late(env, new ScriptedBounds(recovered, catchUp, allowedLateness)));
    return violations;
  }

  /** Like {@link #violations}, but allows the lateness that the manual states for each fault. */
  public List<String> violationsOfTheManual() {
    List<String> violations = violationsExceptLateness();
    List<Disruption> disruptions =
        Stream.of(env.disruptions().stream(), env.faults().outages(), env.targetFaults().outages())
            .flatMap(each -> each)
            .toList();
    violations.addAll(new DeliveryDeadlines(env, setup, disruptions, _ -> 0).late());
    return violations;
  }

  public List<String> violationsExceptLateness() {
    List<String> violations = safetyViolations();
    violations.addAll(new InvariantChecker(env).duplicates());
    return violations;
  }

  public List<String> safetyViolations() {
    InvariantChecker invariants = new InvariantChecker(env);
    List<String> violations = new ArrayList<>(invariants.lost());
    violations.addAll(invariants.early(Duration.ofNanos(SimEnvironment.nanos(allowedEarly))));
    violations.addAll(invariants.unfinishedWork());
    violations.addAll(invariants.altered());
    violations.addAll(invariants.orphanedChunks(false));
    violations.addAll(env.cancelResults().violations());
    violations.addAll(env.purges().violations());
    return violations;
  }

  /** The highest lateness in seconds. An undelivered record counts as infinitely late. */
  public static double maxLateness(List<SimLedger.TrackedRecord> entries) {
    return latenessQuantile(entries, 1);
  }

  public static double latenessQuantile(List<SimLedger.TrackedRecord> entries, double share) {
    ToDoubleFunction<SimLedger.TrackedRecord> lateness =
        entry -> entry.delivered() ? SimEnvironment.seconds(entry.lateness()) : Double.MAX_VALUE;
    double[] sorted = entries.stream().mapToDouble(lateness).sorted().toArray();
    return sorted[Math.max(0, (int) Math.ceil(sorted.length * share) - 1)];
  }

  /**
   * Deliveries beyond the first of each record, except those of messages that SQS returned after
   * their delete.
   */
  public int duplicateCount() {
    return env.ledger().entries().stream()
        .mapToInt(entry -> Math.max(0, entry.appends.size() - 1 - entry.sqsDuplicates))
        .sum();
  }

  /** Posts to the tick queue from outside the fleet. */
  public void injectTick(OutgoingTick posting) {
    env.ticks().send(posting);
    env.tickPolls().wakeAt(env.scheduler().now() + 1);
  }

  /** Sums a counter over all replica processes, including those that have ended. */
  public double counterSum(String meter, String... tags) {
    return env.fleet().all().stream()
        .flatMap(member -> member.registry().find(meter).tags(tags).counters().stream())
        .mapToDouble(io.micrometer.core.instrument.Counter::count)
        .sum();
  }
}
