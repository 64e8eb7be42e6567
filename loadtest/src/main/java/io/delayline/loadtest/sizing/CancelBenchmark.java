package io.delayline.loadtest.sizing;

import io.delayline.loadtest.deployment.AwsLatencyProxies;
import io.delayline.loadtest.deployment.Futures;
import io.delayline.loadtest.deployment.ImageJvmOptions;
import io.delayline.loadtest.deployment.LocalTestbed;
import io.delayline.loadtest.deployment.ReplicaCpu;
import io.delayline.loadtest.deployment.SystemUnderTest;
import io.delayline.loadtest.deployment.TestDeployment;
import io.delayline.loadtest.run.PeriodicSampler;
import io.delayline.loadtest.workload.Workload;
import io.delayline.local.Ports;
import io.delayline.local.RelayProcess;
import io.delayline.local.drill.AwsProxy;
import io.delayline.local.drill.Counters;
import io.delayline.local.drill.Fault;
import io.delayline.local.process.RelayJar;
import io.delayline.runtime.MeterNames;
import io.delayline.testkit.InMemoryTable;
import io.delayline.testkit.Sleep;
import io.delayline.testkit.TcpProxy;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/**
 * Measures a new replica on one CPU under a steady load whose messages are mostly cancelled by due
 * time. The replica has the features of the {@code prod} template and the image's JVM options, but
 * no AOT cache. The broker, the emulators and the sender use the other CPUs.
 */
final class CancelBenchmark {
  private static final int EVENT_PARTITIONS = 8;
  private static final int WARM_UP_DIVISOR = 20;
  private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(1);
  private static final Duration CATCH_UP_LIMIT = Duration.ofMinutes(2);

  private final CancelOptions options;
  private final Workload workload;
  private final int memoryMib;
  private final CancelCallCounter table;
  private final LagHistory history = new LagHistory();

  CancelBenchmark(CancelOptions options, int memoryMib) {
    this.options = options;
    this.workload = options.workload();
    this.memoryMib = memoryMib;
    Fault emulator =
        (call, api) -> {
          Thread.sleep(AwsLatencyProxies.TYPICAL);
          return api.answer(call);
        };
    this.table =
        new CancelCallCounter(
            options.inMemoryTable ? new InMemoryTable(AwsLatencyProxies.TYPICAL) : emulator);
  }

  /** Prints the figures. Returns whether every message was stored and every cancel took effect. */
  boolean run() {
    try (LocalTestbed testbed = LocalTestbed.forLoadTests(AwsLatencyProxies.TYPICAL);
        AwsProxy dynamo = AwsProxy.ofDynamo(testbed.world().dynamo().endpoint());
        TcpProxy s3 = TcpProxy.forPort(testbed.world().s3().endpoint().getPort());
        TestDeployment deployment =
            new TestDeployment(testbed, "size", TaskSizeBenchmark.BURST_QUEUE, List.of("out"))) {
      dynamo.fault(table);
      s3.slow(AwsLatencyProxies.TYPICAL);
      String events = deployment.site().target("events", EVENT_PARTITIONS);
      Map<String, String> settings = new HashMap<>(testbed.world().s3().createBucket("size"));
      settings.put("AWS_ENDPOINT_URL_S3", "http://" + Ports.HOST + ":" + s3.port());
      settings.putAll(dynamo.environment());
      settings.put("DELAYLINE_CANCEL", "on");
      settings.put("DELAYLINE_ID_INDEX", options.indexed ? "on" : "another-target");
      settings.put("DELAYLINE_EVENTS_TOPIC", events);
      RelayProcess first = deployment.start(RelayJar.find(), settings);
      deployment.site().awaitServing(List.of(first));
      warmUpServices(deployment.systemUnderTest(), events);
      TaskSizeBenchmark.makeFirstTick(deployment.site(), first);
      settings.put("_JAVA_OPTIONS", jvmOptions());
      ReplicaCpu cpu = startOnOneCpu(deployment, settings);
      System.out.printf("%s. Log: %s%n", workload, testbed.directory());
      return measure(deployment.systemUnderTest(), events, cpu);
    }
  }

  /**
   * Warms up the broker and the emulators, which would otherwise be slower than the real services.
   */
  private void warmUpServices(SystemUnderTest system, String events) {
    try (Admin admin = system.cluster().admin();
        CancelTraffic traffic = new CancelTraffic(system, events)) {
      traffic.send(
          new Workload(
              workload.records() / WARM_UP_DIVISOR,
              Math.ceilDiv(workload.perSecond(), 2),
              workload.delays(),
              false,
              workload.generator(),
              workload.cancelPercent()));
      if (!awaitCatchUp(traffic, () -> committed(admin, system.topics().group()))) {
        throw new IllegalStateException("The warm-up did not finish. Keep the machine idle.");
      }
    }
  }

  private static boolean awaitCatchUp(CancelTraffic traffic, LongSupplier committed) {
    Instant limit = Instant.now().plus(CATCH_UP_LIMIT);
    while (committed.getAsLong() < traffic.sent() || traffic.unanswered() > 0) {
      if (Instant.now().isAfter(limit)) {
        return false;
      }
      Sleep.forDuration(SAMPLE_INTERVAL);
    }
    return true;
  }

  private String jvmOptions() {
    String jvm =
        ImageJvmOptions.OPTIMIZING_COMPILER
            + " -XX:ActiveProcessorCount=1 "
            + ImageJvmOptions.ofThisBuild().forTask(memoryMib)
            + " "
            + ImageJvmOptions.ofThisBuild().forCompilers();
    return options.profile == null
        ? jvm
        : "%s -XX:+DebugNonSafepoints '-XX:StartFlightRecording=settings=profile,filename=%s'"
            .formatted(jvm, options.profile.toAbsolutePath());
  }

  private static ReplicaCpu startOnOneCpu(TestDeployment deployment, Map<String, String> settings) {
    RelayProcess relay = deployment.start(RelayJar.find(), settings);
    var cpu = new ReplicaCpu(ProcessHandle.of(relay.pid()).orElseThrow());
    cpu.pinToOneCpu();
    deployment.site().awaitServing(List.of(relay));
    cpu.reserveOneCpu();
    return cpu;
  }

  private boolean measure(SystemUnderTest system, String events, ReplicaCpu cpu) {
    try (Admin admin = system.cluster().admin();
        CancelTraffic traffic = new CancelTraffic(system, events)) {
      long earlier = committed(admin, system.topics().group());
      LongSupplier committed = () -> committed(admin, system.topics().group()) - earlier;
      Usage before = usage(system, cpu);
      Duration behind = sendAndSample(traffic, committed, cpu);
      history.lines().forEach(System.out::println);
      boolean caughtUp = awaitCatchUp(traffic, committed);
      Usage used = usage(system, cpu).since(before);
      printRates(traffic, behind);
      printUsage(used, traffic.sent());
      long uncommitted = traffic.sent() - committed.getAsLong();
      long rejected = workload.records() - (long) used.counters().count(MeterNames.ACCEPTED);
      boolean correct = caughtUp && rejected == 0;
      if (!correct) {
        System.out.printf(
            "  FAILED: %,d records uncommitted, %,d messages not accepted, %,d cancels without the"
                + " result 'cancelled'. The figures per message and per cancel are too low.%n",
            uncommitted, rejected, traffic.unanswered());
      }
      return correct;
    }
  }

  private Duration sendAndSample(CancelTraffic traffic, LongSupplier committed, ReplicaCpu cpu) {
    long startNanos = System.nanoTime();
    Runnable sample =
        () -> {
          long offsets = committed.getAsLong();
          double second = (System.nanoTime() - startNanos) / 1e9;
          history.add(
              new LagHistory.Sample(
                  second, traffic.sent(), offsets, cpu.total(), traffic.takeSlowestMillis()));
        };
    try (var _ = PeriodicSampler.every(SAMPLE_INTERVAL, sample)) {
      return traffic.send(workload);
    }
  }

  /** The delay topic has no transactions, so its offsets count its records. */
  private static long committed(Admin admin, String group) {
    var offsets = admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata();
    return Futures.await(offsets, "read the committed offsets").values().stream()
        .mapToLong(OffsetAndMetadata::offset)
        .sum();
  }

  private void printRates(CancelTraffic traffic, Duration behind) {
    System.out.printf(
        "  Rate: %,.0f messages/s with their cancels in the second half. The sender was at most"
            + " %,d ms behind.%n",
        history.sustainedShare() * workload.perSecond(), behind.toMillis());
    System.out.printf(
        "  Lag: %s, %+,.1f records/s in the second half.%n",
        history.isGrowing() ? "GROWING" : "not growing", history.growthPerSecond());
    System.out.printf(
        "  Results of cancels: median %,d ms, p99 %,d ms, max %,d ms.%n",
        traffic.latencyMillis(50), traffic.latencyMillis(99), traffic.latencyMillis(100));
  }

  private void printUsage(Usage used, long records) {
    double messages = workload.records();
    double cancels = messages - workload.expected();
    System.out.printf(
        "  CPU per message with its cancel: %,.0f µs, and %,.0f µs in the second half.%n",
        used.cpu().toNanos() / 1e3 / messages,
        history.lateCpuPerRecord().toNanos() / 1e3 * records / messages);
    System.out.printf(
        "  DynamoDB per cancel: %.3f calls and %.3f write units, without the work near the due"
            + " time.%n",
        used.cancelCalls() / cancels, used.cancelWriteUnits() / cancels);
    System.out.printf(
        "  With the storage of the messages, by the replica's metrics: %.3f calls and %.3f write"
            + " units per cancel.%n",
        used.counters().dynamoCalls() / cancels,
        used.counters().sum("delayline_dynamodb_write_units_total") / cancels);
    System.out.printf(
        "  %.0f %% of the messages were parked, with %,.0f S3 calls. %,.0f AWS calls failed.%n",
        100 * used.counters().parked() / messages,
        used.counters().count(MeterNames.S3_CALLS),
        used.counters().count(MeterNames.S3_FAILURES)
            + used.counters().count(MeterNames.DYNAMODB_FAILURES)
            + used.counters().count(MeterNames.SQS_FAILURES));
  }

  private Usage usage(SystemUnderTest system, ReplicaCpu cpu) {
    return new Usage(system.counters(), cpu.total(), table.calls(), table.writeUnits());
  }

  private record Usage(Counters counters, Duration cpu, long cancelCalls, double cancelWriteUnits) {
    Usage since(Usage before) {
      return new Usage(
          counters.since(before.counters),
          cpu.minus(before.cpu),
          cancelCalls - before.cancelCalls,
          cancelWriteUnits - before.cancelWriteUnits);
    }
  }
}
