package io.delayline.loadtest.sizing;

import io.delayline.loadtest.deployment.LocalTestbed;
import io.delayline.loadtest.deployment.ReplicaCpu;
import io.delayline.loadtest.deployment.TestDeployment;
import io.delayline.loadtest.workload.DelayDistribution;
import io.delayline.loadtest.workload.RecordGenerator;
import io.delayline.loadtest.workload.Workload;
import io.delayline.local.RelayProcess;
import io.delayline.local.Topics;
import io.delayline.local.drill.Site;
import io.delayline.testkit.ScaledTimes;
import io.delayline.testkit.Sleep;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Measures a new replica on one CPU, from intake to delivery. The broker, the in-memory queues and
 * table, and the sender use the other CPUs. So do a replacement for the end of its start, and its
 * predecessor while it stops.
 */
final class NewReplicaRun {
  private static final int EVENT_PARTITIONS = 8;
  private static final int WARM_UP_SECONDS = 60;
  private static final int WARM_FROM_SECOND = 40;

  /** The first replica is delivering by then, so the handover has the whole load. */
  private static final Duration REPLACED_AFTER = Duration.ofSeconds(45);

  private static final Duration CATCH_UP_LIMIT = Duration.ofSeconds(20);

  enum Load {
    /** With the scaled times, these delays are parked, and their cancels are packed. */
    IDS(800, 120, "40s..45s", 90),
    /** The same messages at the manual's planning rate, until those of the handover are due. */
    REPLACEMENT(400, 100, "40s..45s", 90),
    BUNDLES(400, 30, "5s..8s", 0),
    /** For {@link FirstBurstRun}. The delay leaves time for the replica's warm-up. */
    BURST(80_000, 1, "90s", 0);

    private final int defaultRate;
    private final int seconds;
    private final String delays;
    private final int cancelPercent;

    Load(int defaultRate, int seconds, String delays, int cancelPercent) {
      this.defaultRate = defaultRate;
      this.seconds = seconds;
      this.delays = delays;
      this.cancelPercent = cancelPercent;
    }

    int defaultRate() {
      return defaultRate;
    }

    String delays() {
      return delays;
    }
  }

  record Build(Path jar, String jvmOptions) {}

  record Result(Map<String, Long> figures, boolean isCorrect) {}

  private final LocalTestbed testbed;
  private final Load load;
  private final int rate;
  private int deployments;

  NewReplicaRun(LocalTestbed testbed, Load load, int rate) {
    this.testbed = testbed;
    this.load = load;
    this.rate = rate;
  }

  /**
   * Warms up the broker and the emulators, which would otherwise be slower than the real services.
   */
  void warmUpServices() {
    try (TestDeployment deployment = newDeployment()) {
      deployment.scaleUpTo(1);
      try (var traffic = new CancelTraffic(deployment.systemUnderTest(), eventsTopic())) {
        traffic.send(workload(rate, WARM_UP_SECONDS));
      }
    }
  }

  private TestDeployment newDeployment() {
    deployments++;
    testbed
        .world()
        .topics()
        .create(List.of(eventsTopic()), EVENT_PARTITIONS, Topics.LOG_APPEND_TIME);
    Map<String, String> settings = new HashMap<>(ScaledTimes.TWENTY_SECONDS);
    settings.putAll(testbed.inMemoryQueues());
    settings.putAll(testbed.inMemoryTable());
    settings.putAll(TaskSizeBenchmark.BURST_QUEUE);
    settings.putAll(
        load.cancelPercent > 0
            ? Map.of(
                "DELAYLINE_CANCEL",
                "on",
                "DELAYLINE_ID_INDEX",
                "on",
                "DELAYLINE_EVENTS_TOPIC",
                eventsTopic())
            : Map.of("DELAYLINE_BUNDLE_BYTES", "1024"));
    return new TestDeployment(testbed, "new" + deployments, settings, List.of("out"));
  }

  private String eventsTopic() {
    return "events" + deployments;
  }

  private Workload workload(int perSecond, int seconds) {
    return new Workload(
            perSecond * seconds,
            perSecond,
            DelayDistribution.parse(load.delays),
            false,
            RecordGenerator.random(RecordGenerator.KB),
            load.cancelPercent)
        .withIds(Workload.IdUsage.CANCELLED_BY_ID);
  }

  Result measure(Build build) {
    try (TestDeployment deployment = newDeployment()) {
      Optional<RelayProcess> replacement =
          load == Load.REPLACEMENT
              ? Optional.of(startAndPause(deployment, build))
              : Optional.empty();
      RelayProcess first = start(deployment, build);
      cpuOf(first).reserveOneCpu();
      deployment.site().awaitServing(List.of(first));
      try (var traffic = new CancelTraffic(deployment.systemUnderTest(), eventsTopic())) {
        var sending = startSending(traffic, workload(rate, load.seconds));
        Map<String, Long> figures = new LinkedHashMap<>();
        if (load == Load.IDS) {
          measureRates(traffic, cpuOf(first), Instant.now(), figures);
        }
        replacement.ifPresent(paused -> replace(first, paused));
        Duration behind = sending.join();
        boolean isCorrect = awaitAndCheck(traffic);
        if (load.cancelPercent > 0) {
          figures.put("Slowest result, ms", traffic.takeSlowestMillis());
        }
        figures.put("Lateness, ms", traffic.deliveries().latestMillis());
        figures.put("The sender's delay, ms", behind.toMillis());
        System.out.println("  Figures, in the order of the medians below: " + figures.values());
        return new Result(figures, isCorrect);
      }
    }
  }

  /**
   * Pauses a new replica before it joins the group. A whole start during the load would take the
   * CPU of the broker and the emulators, which is an outage rather than a deployment.
   */
  private static RelayProcess startAndPause(TestDeployment deployment, Build build) {
    RelayProcess relay = start(deployment, build);
    Instant deadline = Instant.now().plus(Site.START_LIMIT);
    while (!relay.log().contains("Connected to Kafka")) {
      if (Instant.now().isAfter(deadline)) {
        throw new IllegalStateException("The replacement did not start: " + relay.lastLines());
      }
      Sleep.forDuration(Duration.ofMillis(20));
    }
    relay.pause();
    return relay;
  }

  private static void replace(RelayProcess old, RelayProcess paused) {
    Sleep.forDuration(REPLACED_AFTER);
    paused.resume();
    paused.awaitReady(Site.START_LIMIT);
    cpuOf(paused).reserveOneCpu();
    old.stop();
  }

  private static CompletableFuture<Duration> startSending(
      CancelTraffic traffic, Workload workload) {
    return CompletableFuture.supplyAsync(
        () -> traffic.send(workload), task -> Thread.ofPlatform().daemon().start(task));
  }

  static RelayProcess start(TestDeployment deployment, Build build) {
    return deployment.start(build.jar(), Map.of("_JAVA_OPTIONS", build.jvmOptions()));
  }

  static ReplicaCpu cpuOf(RelayProcess relay) {
    return new ReplicaCpu(ProcessHandle.of(relay.pid()).orElseThrow());
  }

  /** A rate counts the messages whose cancels have a result, and their share of the others. */
  private void measureRates(
      CancelTraffic traffic, ReplicaCpu cpu, Instant start, Map<String, Long> figures) {
    int from = 0;
    long whenWarm = 0;
    for (int to : List.of(10, 20, 30, WARM_FROM_SECOND, 60, 90, load.seconds)) {
      long answered = traffic.answered();
      Duration used = cpu.total();
      Duration usedForWork = cpu.withoutCompilers();
      Sleep.forDuration(Duration.between(Instant.now(), start.plusSeconds(to)));
      long messages = (traffic.answered() - answered) * 100 / load.cancelPercent;
      whenWarm += from >= WARM_FROM_SECOND ? messages : 0;
      String period = "Seconds %d to %d: ".formatted(from, to);
      if (from > 0) { // No cancel is sent in the first period.
        figures.put(period + "messages a second", messages / (to - from));
      }
      figures.put(period + "CPU, %", cpu.total().minus(used).toMillis() / 10 / (to - from));
      figures.put(
          period + "CPU without the compilers, %",
          cpu.withoutCompilers().minus(usedForWork).toMillis() / 10 / (to - from));
      from = to;
    }
    figures.put(
        "From second %d on: messages a second".formatted(WARM_FROM_SECOND),
        whenWarm / (load.seconds - WARM_FROM_SECOND));
  }

  /** Waits for the results, and for the messages that were due while the load ran. */
  private static boolean awaitAndCheck(CancelTraffic traffic) {
    Instant end = Instant.now();
    ExpectedDeliveries deliveries = traffic.deliveries();
    while (traffic.unanswered() + deliveries.missingBefore(end) > 0
        && Instant.now().isBefore(end.plus(CATCH_UP_LIMIT))) {
      Sleep.forDuration(Duration.ofMillis(200));
    }
    long missing = deliveries.missingBefore(end);
    System.out.printf(
        "  %,d messages missing, %,d early or delivered despite the result 'cancelled', %,d"
            + " cancels without that result%n",
        missing, traffic.wrongDeliveries(), traffic.unanswered());
    return missing + deliveries.wrong() + traffic.unanswered() == 0;
  }
}
