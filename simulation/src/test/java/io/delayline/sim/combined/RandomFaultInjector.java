package io.delayline.sim.combined;

import static io.delayline.Fuzz.pick;

import io.delayline.model.SourcePartition;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.SimFleet;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.CallPhase;
import io.delayline.sim.harness.fault.Disruption;
import io.delayline.sim.harness.fault.Disruption.Cause;
import io.delayline.sim.harness.fault.HangingService;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.fault.RemoteOperation.RemoteService;
import io.delayline.sim.harness.fault.TargetFaultSchedule;
import io.delayline.sim.harness.fault.TargetFaultSchedule.TargetFault;
import io.delayline.sim.harness.oracle.Guarantees;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** Draws the faults of a {@link CombinedRun}, so that they overlap. All times are in seconds. */
public final class RandomFaultInjector {
  enum FaultKind {
    CRASH,
    CRASH_IN_A_CALL,
    CRASH_BETWEEN_STEPS,
    ALL_CRASH,
    FREEZE,
    CLOCK_JUMP,
    RESTART,
    JOIN,
    LEAVE,
    REBALANCE,
    SERVICE_OUTAGE,
    FAILING_SERVICE,
    FAILING_CALL,
    FAILING_BATCH_ENTRIES,
    FAILING_TARGET,
    KAFKA_QUOTA,
    LOST_RESPONSES,
    LIGHT_THROTTLING,
    HANGING_BURST_QUEUE,
    EARLY_REDELIVERY,
    LOST_SUCCESSORS
  }

  static final String FAILING_TARGET = "t2";

  private static final List<FaultKind> FREQUENT_KINDS =
      List.of(FaultKind.SERVICE_OUTAGE, FaultKind.FAILING_CALL, FaultKind.RESTART);

  private final Scenario scenario;
  private final SimEnvironment env;
  private final SimFleet fleet;
  private final CombinedSettings settings;
  private final Random random;
  private final Set<FaultKind> kinds = EnumSet.noneOf(FaultKind.class);
  private final List<String> descriptions = new ArrayList<>();
  private boolean hasIncident;
  private double end;

  public RandomFaultInjector(Scenario scenario, CombinedSettings settings, Random random) {
    this.scenario = scenario;
    this.env = scenario.env();
    this.fleet = env.fleet();
    this.settings = settings;
    this.random = random;
  }

  /** No fault then lasts over 1,000 s, or loses messages beside the incident. */
  public RandomFaultInjector forIncident() {
    hasIncident = true;
    return this;
  }

  /** Injects mostly two or three faults. Each starts during the first, or just after its end. */
  public void injectFrom(double start) {
    injectDuring(start, start + duration());
  }

  /** Keeps a transaction open in one partition, during or just after the other faults. */
  void injectOpenTransaction(double earliest) {
    double from = scenario.between(earliest, end + 2);
    double to = from + scenario.between(5, 120);
    var partition =
        new SourcePartition(
            SimEnvironment.DELAY_TOPIC, random.nextInt(settings.config().partitions()));
    descriptions.add("open transaction in %s from %.1f to %.1f".formatted(partition, from, to));
    env.stalls().transaction(List.of(partition), from, to);
    end = Math.max(end, to);
  }

  /** Takes one partition offline until it is stuck, during or long after the other faults. */
  void injectOfflinePartition() {
    double from = scenario.between(6, end + 60);
    double to = from + scenario.between(40, 200);
    var partition =
        new SourcePartition(
            SimEnvironment.DELAY_TOPIC, random.nextInt(settings.config().partitions()));
    descriptions.add("offline %s from %.1f to %.1f".formatted(partition, from, to));
    env.stalls().offline(List.of(partition), from, to);
    end = Math.max(end, to);
  }

  /** Fails the writes of the delay topic's log, from the first start of the replicas on. */
  void holdBackTheLog() {
    double to = scenario.between(5, 70);
    descriptions.add("FAILING_CALL until %.1f".formatted(to));
    failCalls(EnumSet.of(RemoteOperation.PUT_TOPIC_LOG), 0, to);
  }

  /** Fails the dead-letter topic, which may delay only dead letters, and writes invalid records. */
  void failDeadLetterTopic(double earliest) {
    double from = scenario.between(Math.max(0.5, earliest - 20), earliest);
    double to = from + scenario.between(20, 100);
    var mode = pick(random, TargetFault.RETRIABLE, TargetFault.DENIED, TargetFault.PERMANENT);
    descriptions.add("%s dead-letter topic from %.1f to %.1f".formatted(mode, from, to));
    env.targetFaults().add(from, to, SimEnvironment.DEAD_LETTER_TOPIC, mode, 1);
    for (int i = 0; i < 10; i++) {
      env.produce(scenario.between(from, to), 0, "");
    }
    end = Math.max(end, to);
  }

  /** Like {@link #injectFrom}, with a given end of the first fault. */
  public void injectDuring(double start, double firstEnd) {
    end = start;
    for (int i = 0, count = pick(random, 0, 1, 2, 2, 2, 2, 3, 3, 3, 3); i < count; i++) {
      double from = i == 0 ? start : scenario.between(start, Math.min(firstEnd, end + 8) + 2);
      FaultKind kind =
          random.nextInt(3) == 0 ? any(FREQUENT_KINDS) : pick(random, FaultKind.values());
      kind = hasIncident && kind == FaultKind.LOST_SUCCESSORS ? FaultKind.CRASH : kind;
      kinds.add(kind);
      end = Math.max(end, from);
      descriptions.add("%s at %.1f".formatted(kind, from));
      inject(kind, from, i == 0 ? firstEnd : from + duration());
    }
  }

  /**
   * Fails one kind of call, or all calls of its service, so the busiest service fails most often.
   */
  public void injectFailingCalls(double from, double to) {
    RemoteOperation operation = pick(random, RemoteOperation.values());
    descriptions.add("FAILING_CALL from %.1f to %.1f".formatted(from, to));
    failCalls(
        random.nextInt(3) == 0 ? EnumSet.of(operation) : operation.service().operations(),
        from,
        to);
  }

  /**
   * A few faults outlast the five minutes for which a lease is kept, or even the relay's longest
   * period, the hour for which the sweep trusts an empty list.
   */
  private double duration() {
    int draw = random.nextInt(300);
    if (draw < 12) {
      return draw == 0 && !hasIncident ? 3_700 : scenario.between(320, 1_000);
    }
    if (draw >= 270 && !hasIncident && settings.has(CombinedSettings.Feature.CANCELLATION)) {
      return scenario.between(45, 150); // longer than the delays of the cancelled timeouts
    }
    return draw < 70 ? scenario.between(20, 90) : scenario.between(1, 20);
  }

  private void inject(FaultKind kind, double from, double to) {
    String name = any(fleet.names());
    double downtime = pick(random, 0.1, 1.0, 5.0, 30.0);
    switch (kind) {
      case CRASH -> env.at(from, () -> fleet.kill(name, downtime));
      case CRASH_IN_A_CALL -> {
        for (int i = 0; i < 3; i++) {
          scenario.on(
              from,
              pick(random, RemoteOperation.values()),
              pick(random, CallPhase.values()),
              1,
              process -> env.now() < from + 20 && fleet.kill(process, downtime));
        }
      }
      case CRASH_BETWEEN_STEPS ->
          env.at(from, () -> fleet.killBefore(fleet.steps() + random.nextInt(1, 1_000)));
      case ALL_CRASH -> during(from, to, () -> fleet.outage(to - from), () -> {});
      case FREEZE -> during(from, to, () -> fleet.pause(name, to - from), () -> {});
      case CLOCK_JUMP -> {
        double jump = pick(random, 1, -1) * pick(random, 2.5, 4.0, 30.0, 600.0, 7_200.0);
        describe("%s by %.1f", name, jump);
        during(from, to, () -> fleet.skew(name, jump), () -> fleet.skew(name, 0));
      }
      case RESTART -> env.at(from, () -> fleet.stop(name, downtime));
      case JOIN -> env.at(from, this::join);
      // Replica a stays, so that the work gets done.
      case LEAVE -> env.at(from, () -> fleet.stop(name, name.equals("a") ? downtime : 1e6));
      case REBALANCE -> rebalance(from, from + scenario.between(0.05, 1));
      case SERVICE_OUTAGE -> outage(from, to);
      case FAILING_SERVICE ->
          failCalls(pick(random, RemoteService.values()).operations(), from, to);
      case FAILING_CALL -> failCalls(EnumSet.of(pick(random, RemoteOperation.values())), from, to);
      case FAILING_BATCH_ENTRIES -> failBatchEntries(from, to);
      case FAILING_TARGET -> failTarget(from, to);
      case KAFKA_QUOTA -> {
        env.targetFaults().add(from, to, TargetFaultSchedule.ALL, TargetFault.THROTTLED, 1);
        disrupt(Cause.BROKER_OUTAGE, from, to);
      }
      case LOST_RESPONSES -> {
        env.faults()
            .add(from, from + 0.3, sqsOrDynamo().operations(), CallFault.LOST_RESPONSE, 0.5);
        disrupt(Cause.LOST_RESPONSE, from, from + 0.3);
      }
      case LIGHT_THROTTLING ->
          env.faults()
              .add(
                  from,
                  to,
                  sqsOrDynamo().operations(),
                  CallFault.THROTTLE,
                  Guarantees.HARMLESS_THROTTLING);
      case HANGING_BURST_QUEUE -> env.at(from, env::hangBurstQueue);
      case EARLY_REDELIVERY ->
          during(
              from, to, () -> env.redeliveryProbability(0.1), () -> env.redeliveryProbability(0));
      case LOST_SUCCESSORS -> env.at(from, env.series()::loseSuccessors);
    }
  }

  private void join() {
    String name = "j" + fleet.names().size();
    fleet.add(name, settings.replicaConfig(), 0);
    fleet.start(name);
  }

  private void rebalance(double from, double to) {
    var partition =
        new SourcePartition(
            SimEnvironment.DELAY_TOPIC, random.nextInt(settings.config().partitions()));
    during(from, to, () -> env.topics().withhold(partition), () -> env.topics().offer(partition));
    during(from, to + 0.001, env::wakeAllPolls, env::wakeAllPolls);
    disrupt(Cause.HANDOVER, from, to);
  }

  private void outage(double from, double to) {
    var service =
        pick(
            random,
            Map.entry(HangingService.TABLE, Cause.TABLE_OUTAGE),
            Map.entry(HangingService.BUCKET, Cause.BUCKET_OUTAGE),
            Map.entry(HangingService.QUEUE, Cause.QUEUE_OUTAGE),
            Map.entry(HangingService.BROKER, Cause.BROKER_OUTAGE));
    if (random.nextInt(3) == 0) {
      describe("%s refuses", service.getKey());
      service.getKey().refuse(scenario, from, to, FAILING_TARGET);
    } else {
      describe("%s hangs", service.getKey());
      service.getKey().hang(scenario, from, to, FAILING_TARGET);
    }
    disrupt(service.getValue(), from, to);
  }

  private void failCalls(Set<RemoteOperation> operations, double from, double to) {
    CallFault mode = any(EnumSet.complementOf(EnumSet.of(CallFault.NONE)));
    double share = pick(random, 0.3, 0.7, 1.0, 1.0);
    RemoteService service = operations.iterator().next().service();
    describe("%s of %.1f of %s", mode, share, operations.size() == 1 ? operations : service);
    env.faults().add(from, to, operations, mode, share);
    boolean isLost = mode == CallFault.LOST_REQUEST || mode == CallFault.LOST_RESPONSE;
    if (operations.equals(Set.of(RemoteOperation.POLL)) && isLost && share == 1) {
      env.stalls().noteLostPolls(from, to);
    }
    disrupt(Cause.outageOf(service), from, to);
  }

  private void failBatchEntries(double from, double to) {
    RemoteService service = sqsOrDynamo();
    env.faults().addPartial(from, to, service.operations(), 0.6);
    disrupt(Cause.outageOf(service), from, to);
  }

  private void failTarget(double from, double to) {
    var mode =
        pick(
            random,
            TargetFault.RETRIABLE,
            TargetFault.LOST_REQUEST,
            TargetFault.LOST_RESPONSE,
            TargetFault.DENIED);
    double share = pick(random, 0.3, 1.0, 1.0);
    describe("%s of %.1f", mode, share);
    env.targetFaults().add(from, to, FAILING_TARGET, mode, share);
    disrupt(Cause.TARGET_OUTAGE, from, to);
  }

  private RemoteService sqsOrDynamo() {
    RemoteService service =
        pick(random, RemoteService.QUEUE, RemoteService.TICKS, RemoteService.TABLE);
    describe("%s", service);
    return service;
  }

  private void during(double from, double to, Runnable begin, Runnable finish) {
    env.at(from, begin);
    env.at(to, finish);
    end = Math.max(end, to);
  }

  private void disrupt(Cause cause, double from, double to) {
    env.disruptions().add(new Disruption(cause, from, to));
    end = Math.max(end, to);
  }

  private void describe(String format, Object... values) {
    descriptions.add(descriptions.removeLast() + " (" + format.formatted(values) + ")");
  }

  private <T> T any(Collection<T> choices) {
    return List.copyOf(choices).get(random.nextInt(choices.size()));
  }

  Set<FaultKind> kinds() {
    return kinds;
  }

  /** The end of the last fault. A replica can return up to a minute later. */
  public double end() {
    return end;
  }

  @Override
  public String toString() {
    return descriptions.toString();
  }
}
