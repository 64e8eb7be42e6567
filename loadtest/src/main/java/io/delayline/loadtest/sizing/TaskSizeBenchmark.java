package io.delayline.loadtest.sizing;

import io.delayline.loadtest.deployment.AwsLatencyProxies;
import io.delayline.loadtest.deployment.LocalTestbed;
import io.delayline.loadtest.deployment.SystemUnderTest;
import io.delayline.loadtest.deployment.TestDeployment;
import io.delayline.loadtest.workload.Workload;
import io.delayline.local.RelayProcess;
import io.delayline.local.drill.Site;
import io.delayline.ops.base.terminal.CommandRunner;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code loadtest/task-size}: measures one replica of the image under a CPU quota. */
@Command(
    name = "loadtest/task-size",
    sortOptions = false,
    usageHelpAutoWidth = true,
    description =
        "Starts the image with a CPU quota, against local services with 20 ms per AWS call."
            + " Measures its start, its first cancels by id, its first burst, and the steady rates"
            + " that stay within 2 s. Needs Docker on Linux, an idle machine and about five"
            + " minutes.%n",
    footer = {
      "",
      "Exit codes: 0 measured, 1 a record was lost, early or altered, a cancel failed, or the poll"
          + " loop stalled, 2 invalid usage."
    })
public final class TaskSizeBenchmark implements Callable<Integer> {
  static final Map<String, String> BURST_QUEUE = Map.of("DELAYLINE_BURST_QUEUE", "burst");

  @Option(names = "--vcpu", paramLabel = "N", description = "The CPU quota (${DEFAULT-VALUE}).")
  private double vcpu = 1;

  @Option(
      names = "--memory",
      paramLabel = "MIB",
      description = "The memory limit, which sizes the heap. Default: 2048 per vCPU.")
  private int memoryMib;

  @Option(names = "--image", paramLabel = "NAME", description = "Default: ${DEFAULT-VALUE}.")
  private String image = "delayline";

  @Option(
      names = "--rates",
      split = ",",
      paramLabel = "N",
      defaultValue = "500,1000,2000,4000",
      description = "The steps without ids, in records per second and vCPU (${DEFAULT-VALUE}).")
  private List<Integer> rates = List.of();

  @Option(
      names = "--id-rates",
      split = ",",
      paramLabel = "N",
      defaultValue = "250,500,1000,2000",
      description = "The steps with indexed ids (${DEFAULT-VALUE}).")
  private List<Integer> idRates = List.of();

  @Option(
      names = "--seconds",
      paramLabel = "N",
      description = "How long each step sends (${DEFAULT-VALUE}).")
  private int seconds = 12;

  @Option(names = "--first-records-only", description = "Omits the steps and the burst.")
  private boolean firstRecordsOnly;

  @ArgGroup(
      exclusive = false,
      heading =
          "%nInstead, a steady load with 90 %% cancelled by due time. It needs no Docker: the"
              + " replica%nis a process on the first CPU, and only --memory applies.%n")
  private @Nullable CancelOptions cancelled;

  public static void main(String[] arguments) {
    CommandRunner.runAndExit(new TaskSizeBenchmark(), arguments);
  }

  @Override
  public Integer call() {
    if (!(vcpu > 0) || memoryMib < 0 || seconds < 1) {
      throw new IllegalArgumentException("--vcpu, --memory and --seconds must be positive.");
    }
    int memory = memoryMib > 0 ? memoryMib : (int) (2_048 * vcpu);
    if (cancelled != null) {
      if (vcpu != 1) {
        throw new IllegalArgumentException("--cancelled measures one vCPU. Omit --vcpu.");
      }
      return new CancelBenchmark(cancelled, memory).run() ? 0 : 1;
    }
    try (LocalTestbed testbed = LocalTestbed.forLoadTests(AwsLatencyProxies.TYPICAL);
        TestDeployment deployment =
            new TestDeployment(testbed, "size", BURST_QUEUE, List.of("out"));
        RelayContainer container = startAfterFirstTick(testbed, deployment, memory)) {
      Duration start = container.awaitServing(deployment.site());
      System.out.printf(
          "%s vCPU, %d MiB: serving after %.1f s. Log: %s%n",
          vcpu, memory, start.toMillis() / 1e3, testbed.directory());
      SystemUnderTest local = deployment.systemUnderTest();
      var system =
          new SystemUnderTest(
              local.cluster(), local.topics(), List.of(container.monitored()), local.queueDepth());
      boolean correct = measure(new SizingSteps(system, vcpu));
      long stalls = container.log().lines().filter(l -> l.contains("Poll loop stalled")).count();
      System.out.printf("  The poll loop stalled %d times.%n", stalls);
      return correct && stalls == 0 ? 0 : 1;
    }
  }

  /**
   * The first tick of a new table reads 15 minutes of empty partitions, which a new replica of a
   * running installation never does. Another replica therefore makes that tick, and then stops.
   */
  static void makeFirstTick(Site site, RelayProcess first) {
    try (first) {
      site.awaitServing(List.of(first));
      long promoted = Instant.now().plus(Duration.ofMinutes(10)).getEpochSecond();
      Awaitility.await("the first tick")
          .atMost(Duration.ofMinutes(3))
          .until(() -> first.status().findPath("lowest").asLong() > promoted);
      first.stop();
    }
  }

  private RelayContainer startAfterFirstTick(
      LocalTestbed testbed, TestDeployment deployment, int memory) {
    // The table's emulator is slower than a replica with ids.
    Map<String, String> table = testbed.inMemoryTable();
    makeFirstTick(deployment.site(), deployment.site().start(table));
    Map<String, String> settings = settings(testbed, deployment);
    settings.putAll(table);
    return RelayContainer.start(image, vcpu, memory, settings, testbed.directory());
  }

  private boolean measure(SizingSteps steps) {
    steps.firstRecords();
    if (!firstRecordsOnly) {
      steps.burst();
      steps.steady(Workload.IdUsage.UNIQUE, idRates, seconds);
      steps.steady(Workload.IdUsage.NONE, rates, seconds);
    }
    return steps.isCorrect();
  }

  private static Map<String, String> settings(LocalTestbed testbed, TestDeployment deployment) {
    Map<String, String> settings = deployment.site().environment();
    settings.putAll(testbed.awsProxies().environment());
    settings.put("DELAYLINE_BURST_QUEUE", "size-burst");
    settings.put("DELAYLINE_CANCEL", "on");
    settings.put("DELAYLINE_ID_INDEX", "on");
    return settings;
  }
}
