package io.delayline.sim;

import java.util.Random;

/** Generates records for every delivery path, including boundary delays and invalid targets. */
final class RandomWorkload {
  private final SimEnvironment env;
  private final SimTimeScale scale;
  private final Random random;
  private double lastDue;

  RandomWorkload(SimEnvironment env, SimTimeScale scale, Random random) {
    this.env = env;
    this.scale = scale;
    this.random = random;
    for (String target : new String[] {"t0", "t1", "t2", "refusing"}) {
      env.targetTopics().create(target, 3);
    }
    env.targetFaults().add(0, 1e6, "refusing", TargetFaultSchedule.TargetFault.PERMANENT, 1);
  }

  /** Writes records between two times, in seconds. */
  void records(int count, double start, double end) {
    double[] bursts = new double[3];
    for (int i = 0; i < bursts.length; i++) {
      bursts[i] =
          Math.rint(between(start + scale.shortDelayMax(), end + 2 * scale.shortDelayMax()));
    }
    for (int i = 0; i < count; i++) {
      record(between(start, end), bursts);
    }
  }

  /** Adds light traffic for each target, so that every replica notices a target's recovery. */
  void traffic(double start, double end) {
    for (double at = start; at < end; at += 2) {
      env.produce(at, between(0.5, 6), new String[] {"t0", "t1", "t2"}[random.nextInt(3)]);
    }
  }

  private void record(double created, double[] bursts) {
    double max = scale.shortDelayMax();
    switch (random.nextInt(9)) {
      case 0 -> produceGroup(created, new double[] {-5, 0, between(0, 2.5)}[random.nextInt(3)]);
      case 1 -> produceGroup(created, between(0, max));
      case 2 -> produceGroup(created, max + between(-4, 6));
      case 3, 4 -> produceGroup(created, between(1, 4) * max);
      case 5, 6 ->
          produceGroup(
              created,
              Math.max(0, bursts[random.nextInt(bursts.length)] + random.nextDouble() - created));
      default -> justBeforeATick(created);
    }
  }

  /** Parked just before a tick, into a second that this tick's frontier reaches. */
  private void justBeforeATick(double about) {
    double tick = about - about % scale.tickPeriod() + scale.tickPeriod();
    double created = tick - SimTimeScale.LEAD - between(1.1, 1.9); // rows linger for a second
    produceGroup(created, tick + scale.shortDelayMax() + between(-0.6, 0.1) - created);
  }

  /** Writes one record, or sometimes five that share a poll and a due second. */
  private void produceGroup(double created, double delay) {
    int count = random.nextInt(6) == 0 ? 5 : 1;
    for (int i = 0; i < count; i++) {
      SimLedger.TrackedRecord entry = env.produce(created + between(0, 0.01), delay, target());
      lastDue =
          Math.max(
              lastDue,
              InvariantChecker.seconds(
                  java.time.Duration.between(EventScheduler.START, entry.due)));
    }
  }

  private String target() {
    if (random.nextInt(50) == 0) {
      return "";
    }
    return random.nextDouble() < 0.3
        ? new String[] {"t0", "t0", "t1", "t2", "refusing", "missing"}[random.nextInt(6)]
        : new String[] {"t0", "t1"}[random.nextInt(2)];
  }

  private double between(double from, double to) {
    return from + random.nextDouble() * (to - from);
  }

  /** When the last of the records is due, in seconds. */
  double lastDue() {
    return lastDue;
  }
}
