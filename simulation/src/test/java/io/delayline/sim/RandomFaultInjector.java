package io.delayline.sim;

import io.delayline.sim.CallFaultSchedule.CallFault;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** Schedules faults of a given kind at random times of a run. */
final class RandomFaultInjector {
  private final SimEnvironment env;
  private final SimTimeScale scale;
  private final Random random;
  private final double span;
  private double faultsEnd;

  RandomFaultInjector(SimEnvironment env, SimTimeScale scale, Random random, double span) {
    this.env = env;
    this.scale = scale;
    this.random = random;
    this.span = span;
    this.faultsEnd = span;
  }

  /** The end of the last fault, in seconds. */
  double faultsEnd() {
    return faultsEnd;
  }

  void inject(FaultKind kind) {
    switch (kind) {
      case KILL -> repeatUpTo(6, () -> env.at(randomTime(), this::kill));
      case KILL_BY_STEP -> repeatUpTo(8, this::killByStep);
      case STOP -> repeatUpTo(4, this::stop);
      case PAUSE -> repeatUpTo(4, this::pause);
      case REBALANCE -> repeatUpTo(6, this::rebalance);
      case LOST -> {
        failCalls(CallFault.LOST_RESPONSE, oneOf(0.02, 0.1, 0.5));
        failCalls(CallFault.LOST_REQUEST, oneOf(0.02, 0.2));
      }
      case THROTTLE -> failCalls(CallFault.THROTTLE, oneOf(0.1, 0.7, 1));
      case PARTIAL -> failBatchEntries();
      case SLOW -> failCalls(CallFault.SLOW, oneOf(0.05, 0.5));
      case TARGET -> {
        failTarget(TargetFaultSchedule.TargetFault.RETRIABLE);
        failTarget(TargetFaultSchedule.TargetFault.LOST_RESPONSE);
        failTarget(TargetFaultSchedule.TargetFault.DENIED);
      }
      case BROKER -> {
        double[] window = window(0.3);
        env.targetFaults()
            .add(
                window[0],
                window[1],
                TargetFaultSchedule.ALL,
                TargetFaultSchedule.TargetFault.LOST_REQUEST,
                1);
      }
      case DUPLICATE -> env.redeliveryProbability(oneOf(0.01, 0.1));
      case SKEW -> {} // applied when the fleet is created
      case CLOCK -> repeatUpTo(2, this::jumpClock);
      case OUTAGE -> outage();
    }
  }

  private void repeatUpTo(int max, Runnable make) {
    int count = 1 + random.nextInt(max);
    for (int i = 0; i < count; i++) {
      make.run();
    }
  }

  private void kill() {
    env.fleet().kill(randomReplica(), oneOf(0.1, 1, 5, 30));
  }

  /** Uniform over the gaps between any two steps of any replica. */
  private void killByStep() {
    env.fleet().killBefore(50 + random.nextInt(scale.equals(SimTimeScale.SCALED) ? 8_000 : 60_000));
  }

  private void stop() {
    String name = randomReplica();
    double restart = between(0, 40);
    env.at(randomTime(), () -> env.fleet().stop(name, restart));
  }

  private void pause() {
    String name = randomReplica();
    double start = randomTime();
    double seconds = oneOf(1, 8, 15, 25, 70, 400);
    faultsEnd = Math.max(faultsEnd, start + seconds);
    env.at(start, () -> env.fleet().pause(name, seconds));
  }

  private void rebalance() {
    double start = randomTime();
    List<io.delayline.intake.SourcePartition> all =
        env.topics().partitions().stream()
            .sorted(java.util.Comparator.comparingInt(p -> p.partition()))
            .toList();
    var partition = all.get(random.nextInt(all.size()));
    env.at(start, () -> env.topics().withhold(partition));
    double offered = start + between(0.05, 5);
    env.at(
        offered,
        () -> {
          env.topics().offer(partition);
          env.wakeAllPolls();
        });
    faultsEnd = Math.max(faultsEnd, offered);
  }

  private void failCalls(CallFault mode, double p) {
    repeatUpTo(
        3,
        () -> {
          RemoteOperation.RemoteService[] services =
              EnumSet.complementOf(EnumSet.of(RemoteOperation.RemoteService.BUCKET))
                  .toArray(RemoteOperation.RemoteService[]::new);
          Set<RemoteOperation> operations = services[random.nextInt(services.length)].operations();
          double[] window = window(0.4);
          env.faults().add(window[0], window[1], operations, mode, p);
        });
  }

  private void failBatchEntries() {
    double[] window = window(0.4);
    Set<RemoteOperation> operations = EnumSet.of(RemoteOperation.SEND, RemoteOperation.PUT_ROWS);
    env.faults().addPartial(window[0], window[1], operations, oneOf(0.1, 0.6));
  }

  private void failTarget(TargetFaultSchedule.TargetFault mode) {
    double[] window = window(0.4);
    env.targetFaults().add(window[0], window[1], "t1", mode, oneOf(0.3, 0.5, 1));
  }

  /** A clock jumps beyond the limit, and back later. */
  private void jumpClock() {
    String name = randomReplica();
    double start = randomTime();
    double jump = (random.nextBoolean() ? 1 : -1) * oneOf(4, 30, 600, 7200);
    env.at(start, () -> env.fleet().skew(name, jump));
    double back = Math.min(span, start + oneOf(1.5, 20, 200));
    env.at(back, () -> env.fleet().skew(name, 0));
  }

  private void outage() {
    double start = between(0.2, 1) * span;
    double seconds = oneOf(0.2, 1, 3) * scale.shortDelayMax();
    env.at(start, () -> env.fleet().outage(seconds));
    faultsEnd = Math.max(faultsEnd, start + seconds + 10);
  }

  private double[] window(double longest) {
    double start = between(0, span * 0.9);
    return new double[] {start, Math.min(span, start + between(0.01, longest) * span)};
  }

  private double randomTime() {
    return between(0, span);
  }

  private String randomReplica() {
    List<String> names = List.copyOf(env.fleet().names());
    return names.get(random.nextInt(names.size()));
  }

  private double oneOf(double... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private double between(double from, double to) {
    return from + random.nextDouble() * (to - from);
  }
}
