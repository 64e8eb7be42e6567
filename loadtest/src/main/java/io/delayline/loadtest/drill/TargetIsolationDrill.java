package io.delayline.loadtest.drill;

import io.delayline.loadtest.deployment.Futures;
import io.delayline.local.KafkaBroker;
import io.delayline.local.drill.Ledger;
import io.delayline.local.drill.Sender;
import io.delayline.local.drill.TargetTopicReader;
import io.delayline.testkit.Sleep;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;

/**
 * Sends some traffic to failing targets: a missing topic, one that rejects large records, and one
 * without a leader. Compares the lateness of healthy traffic with and without them.
 */
final class TargetIsolationDrill implements Drill {
  private static final int PER_SECOND = 200;

  /** For each of the three failing targets; together 5 % of the traffic. */
  private static final int FAILING_PER_SECOND = 3;

  private static final int BYTES = 200;
  private static final int OVERSIZED_BYTES = 12_000;
  private static final int LONGEST_DELAY = 6_000;

  /**
   * The normal p99, below which ratios are noise. Short drills share the machine, so they use the
   * higher limit and detect only blocking.
   */
  private static final int NORMAL_P99_MILLIS = 50;

  private static final int UNBLOCKED_P99_MILLIS = 2_000;

  private static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(150);

  private final Ledger blocked = new Ledger();
  private final Ledger oversized = new Ledger();
  private long controlStartMillis;
  private long faultStartMillis;
  private long faultEndMillis;

  @Override
  public String name() {
    return "isolation";
  }

  @Override
  public String description() {
    return "5 % of the traffic goes to failing targets; the rest must stay on time.";
  }

  @Override
  public int run(DrillContext context) {
    context.startOneOrTwo(Map.of());
    context.awaitFirstPromotion();
    context.send(PER_SECOND, 0, 2_000); // warm-up
    Sleep.forDuration(Duration.ofSeconds(4));
    KafkaBroker first = context.testbed().world().kafka();
    try (KafkaBroker second = first.startBeside(context.testbed().directory().resolve("second"))) {
      String leaderless = context.site().targetOn(second, "leaderless");
      second.stop();
      measure(context, leaderless);
      second.start();
      verifyBlockedRecords(context, leaderless);
    }
    return 0;
  }

  private void measure(DrillContext context, String leaderless) {
    Duration time = context.scale().seconds(10, 60);
    controlStartMillis = System.currentTimeMillis();
    context.underLoad(
        PER_SECOND,
        0,
        LONGEST_DELAY,
        () -> {
          Sleep.forDuration(time);
          faultStartMillis = System.currentTimeMillis();
          sendToFailingTargets(context, leaderless, time);
          faultEndMillis = System.currentTimeMillis();
        });
    Sleep.forDuration(Duration.ofMillis(LONGEST_DELAY));
  }

  private void sendToFailingTargets(DrillContext context, String leaderless, Duration time) {
    String small = context.site().target("small", 1, Map.of("max.message.bytes", "10000"));
    try (Sender others = new Sender(context.site().kafka(), context.site().delayTopic(), blocked);
        Sender large = new Sender(context.site().kafka(), context.site().delayTopic(), oversized)) {
      List<BackgroundTraffic> loads =
          List.of(
              new BackgroundTraffic(
                  others, leaderless, FAILING_PER_SECOND, BYTES, 0, LONGEST_DELAY),
              new BackgroundTraffic(
                  others, missingTopic(context), FAILING_PER_SECOND, BYTES, 0, LONGEST_DELAY),
              new BackgroundTraffic(
                  large, small, FAILING_PER_SECOND, OVERSIZED_BYTES, 0, LONGEST_DELAY));
      Sleep.forDuration(time);
      loads.forEach(BackgroundTraffic::close);
    }
  }

  private static String missingTopic(DrillContext context) {
    return context.site().group() + "-missing";
  }

  private void verifyBlockedRecords(DrillContext context, String leaderless) {
    if (exists(context, missingTopic(context))) {
      context.reportProblem("a metadata request auto-created the missing topic");
    }
    context.site().target("missing", 1);
    try (TargetTopicReader verifier =
        new TargetTopicReader(
            context.site().kafka(), List.of(leaderless, missingTopic(context)), blocked)) {
      verifier.readUntilComplete(DELIVERY_TIMEOUT);
    }
    blocked.verdict().broken().forEach(each -> context.reportProblem("failing targets: " + each));
  }

  private static boolean exists(DrillContext context, String topic) {
    try (Admin admin = context.site().kafka().admin()) {
      return Futures.await(admin.listTopics().names(), "list topics").contains(topic);
    }
  }

  @Override
  public void verify(DrillContext context) {
    long without = p99(context, controlStartMillis, faultStartMillis);
    long with = p99(context, faultStartMillis, faultEndMillis);
    System.out.printf(
        "isolation: p99 %d ms without failing targets, %d ms with them%n", without, with);
    if (with > 2 * without
        && with > context.scale().choose(UNBLOCKED_P99_MILLIS, NORMAL_P99_MILLIS)) {
      context.reportProblem(
          "p99 is %d ms with failing targets and %d ms without".formatted(with, without));
    }
    double rejected = context.counters().sum("delayline_records_rejected_total", "TARGET_REFUSED");
    if (rejected != oversized.promised()) {
      context.reportProblem(
          "%.0f of %d oversized records were dead-lettered"
              .formatted(rejected, oversized.promised()));
    }
  }

  private static long p99(DrillContext context, long from, long to) {
    return context
        .ledger()
        .lateness(promise -> promise.sentMillis() >= from && promise.sentMillis() < to)
        .quantile(0.99);
  }
}
