package io.delayline.loadtest.cost;

import io.delayline.loadtest.capacity.S3TierCostPrediction;
import io.delayline.loadtest.deployment.LocalTestbed;
import io.delayline.loadtest.deployment.TestDeployment;
import io.delayline.loadtest.result.ResultFormatter;
import io.delayline.loadtest.result.RunResult;
import io.delayline.loadtest.run.WorkloadRunner;
import io.delayline.loadtest.run.WorkloadRunner.WorkloadResult;
import io.delayline.loadtest.workload.DelayDistribution;
import io.delayline.loadtest.workload.RecordGenerator;
import io.delayline.loadtest.workload.Workload;
import io.delayline.local.drill.Counters;
import io.delayline.ops.base.terminal.CommandRunner;
import io.delayline.runtime.AwsPrices;
import io.delayline.runtime.MeterNames;
import io.delayline.telemetry.BilledUsage;
import io.delayline.telemetry.CostCalculator;
import io.delayline.testkit.ScaledTimes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code loadtest/tier-cost}: counts the requests of the S3 tier from intake to delivery. */
@Command(
    name = "loadtest/tier-cost",
    sortOptions = false,
    usageHelpAutoWidth = true,
    description =
        "Runs local replicas with the S3 tier, and checks their requests,"
            + " lateness and memory. Keep the machine otherwise idle.%n",
    footer = "%nExit codes: 0 all goals met; 1 a goal was missed; 2 invalid option.")
public final class TierCostCommand implements Callable<Integer> {
  private static final AwsPrices PRICES = AwsPrices.US_EAST_1;
  private static final int PER_SECOND = 600;
  private static final int RECORD_BYTES = 1_000;
  private static final int KEY_BYTES = 16;

  /** A third of the delay queue's range in {@link ScaledTimes#EIGHT_SECONDS}. */
  private static final int WINDOW_SECONDS = 2;

  /** A regrouping finds 22 records per window, as it does for a week of delays at real times. */
  private static final String SCATTERED_DELAYS = "22s..132s";

  private static final String FIXED_DELAY = "16s";

  /** A cold replica stalls, and then flushes seconds of records at once. These stay parked. */
  private static final Workload WARM_UP =
      new Workload(
              2 * PER_SECOND,
              PER_SECOND,
              DelayDistribution.parse("1h"),
              false,
              RecordGenerator.random(RECORD_BYTES))
          .awaiting(Duration.ZERO);

  private enum CostScenario {
    SCATTERED,
    FIXED,
    LARGE,
    SHORT,
    SMALL,
    CANCELLED,
    PROD
  }

  @Parameters(
      paramLabel = "SCENARIO",
      arity = "1..*",
      description =
          "scattered (3 min) or fixed (1 min): 600 records/s, compared with the capacity model."
              + " large (1 min): 1 MiB records, compared with a replica without the tier."
              + " short (2 min): the receives and deletes of the capacity model's default load."
              + " small, cancelled or prod (15 to 45 min each): a template's load, with the real"
              + " periods instead of scaled ones.")
  private List<CostScenario> scenarios = new ArrayList<>();

  @Option(
      names = "--seconds",
      paramLabel = "N",
      description = "Sends for N seconds, or N large records. Default: ${DEFAULT-VALUE}.")
  private int seconds = 25;

  private boolean allGoalsMet = true;

  private TierCostCommand() {}

  public static void main(String[] arguments) {
    System.exit(CommandRunner.create(new TierCostCommand()).execute(arguments));
  }

  @Override
  public Integer call() {
    if (seconds < 1) {
      throw new IllegalArgumentException("--seconds is " + seconds + "; it must be at least 1");
    }
    try (LocalTestbed testbed = LocalTestbed.forLoadTests(Duration.ZERO)) {
      for (CostScenario scenario : scenarios.stream().distinct().toList()) {
        switch (scenario) {
          case SCATTERED -> compareWithModel(testbed, "scattered", SCATTERED_DELAYS, 0.1);
          case FIXED -> compareWithModel(testbed, "fixed", FIXED_DELAY, 0.05);
          case LARGE -> compareWithChunks(testbed);
          case SMALL -> compareTemplate(testbed, TemplateLoad.SMALL);
          case CANCELLED -> compareTemplate(testbed, TemplateLoad.SMALL_CANCELLED);
          case PROD -> compareTemplate(testbed, TemplateLoad.PROD);
          case SHORT ->
              checkGoal(
                  "USD per month before network", ShortDelayCost.measure(testbed, seconds), 600);
        }
      }
    }
    return allGoalsMet ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
  }

  private void compareWithModel(
      LocalTestbed testbed, String name, String delays, double maxWriteUnits) {
    var workload =
        new Workload(
            seconds * PER_SECOND,
            PER_SECOND,
            DelayDistribution.parse(delays),
            false,
            RecordGenerator.random(RECORD_BYTES - KEY_BYTES));
    BilledUsage counted = measure(testbed, name, workload, testbed.world().s3().createBucket(name));
    BilledUsage predicted = S3TierCostPrediction.perRecord(workload, RECORD_BYTES, WINDOW_SECONDS);
    printComparison(counted, "model", predicted);
    checkGoal("write units per record", counted.writeUnits(), maxWriteUnits);
    checkGoal(
        "error of the modelled cost, %",
        100 * Math.abs(predicted.perMillion(PRICES) / counted.perMillion(PRICES) - 1), 15);
  }

  private void compareTemplate(LocalTestbed testbed, TemplateLoad load) {
    Counters counters = TemplateRun.count(testbed, load);
    BilledUsage model = load.prediction().perSecond();
    double seconds = (double) load.period().toSeconds();
    double delivered = load.perSecond() * (100 - load.cancelledPercent()) / 100;
    System.out.printf(
        "%s%n%n%-23s %10s %10s %8s%n",
        counters.report(), "per second", "counted", "model", "ratio");
    checkRow("parked", counters.parked() / seconds, load.perSecond());
    checkRow("delivered", counters.delivered() / seconds, delivered);
    checkRow(
        "write units",
        counters.count(MeterNames.DYNAMODB_WRITE_UNITS) / seconds,
        model.writeUnits());
    checkRow(
        "read units", counters.count(MeterNames.DYNAMODB_READ_UNITS) / seconds, model.readUnits());
    checkRow("SQS requests", counters.count(MeterNames.SQS_UNITS) / seconds, model.sqsUnits());
    checkRow(
        "S3 PUTs",
        counters.count(MeterNames.S3_CALLS, "action", "PutObject") / seconds,
        model.s3Puts());
    checkRow(
        "S3 GETs",
        counters.count(MeterNames.S3_CALLS, "action", "GetObject") / seconds,
        model.s3Gets());
    if (!counters.has(MeterNames.LATE)) {
      throw new IllegalStateException("The replicas did not report " + MeterNames.LATE + ".");
    }
    checkGoal("records over 2 s late", counters.count(MeterNames.LATE), 0);
  }

  /** Checks that a count is within 10 % of the model. */
  private void checkRow(String name, double counted, double model) {
    boolean isMet = Math.abs(counted / model - 1) <= 0.1;
    allGoalsMet &= isMet;
    System.out.printf("%-6s ", isMet ? "met" : "MISSED");
    printRow(name, counted, model);
  }

  private void compareWithChunks(LocalTestbed testbed) {
    var workload =
        new Workload(
            seconds,
            5,
            DelayDistribution.parse(FIXED_DELAY),
            false,
            RecordGenerator.random(1 << 20));
    BilledUsage chunks = measure(testbed, "large-table", workload, Map.of());
    BilledUsage objects =
        measure(testbed, "large-s3", workload, testbed.world().s3().createBucket("large"));
    printComparison(objects, "no tier", chunks);
    checkGoal(
        "cost relative to no tier",
        objects.perMillion(PRICES) / chunks.perMillion(PRICES),
        1.0 / 50);
  }

  /** Returns the usage per record of the parked path. */
  private BilledUsage measure(
      LocalTestbed testbed, String name, Workload workload, Map<String, String> bucket) {
    Map<String, String> settings = new HashMap<>(ScaledTimes.EIGHT_SECONDS);
    settings.putAll(bucket);
    WorkloadResult result;
    try (var deployment = new TestDeployment(testbed, name, settings, List.of("target"))) {
      deployment.scaleUpTo(1);
      var runner =
          new WorkloadRunner(deployment.systemUnderTest(), PRICES, WorkloadRunner.DEFAULT_TIMEOUT);
      runner.run("warm-up", WARM_UP);
      result = runner.run(name, workload);
    }
    RunResult run = result.run();
    System.out.printf("%n%s: %s", name, ResultFormatter.run(run));
    result.notes().forEach(System.out::println);
    System.out.printf(
        "Not counted: %.4f write units per record for ticks, which run 60 times as often as by"
            + " default.%n%n",
        result.counters().count(MeterNames.DYNAMODB_WRITE_UNITS, "purpose", "ticks")
            / workload.records());
    checkGoal(
        "lost, early or altered",
        (double) run.outcome().lost() + run.outcome().early() + run.outcome().altered(),
        0);
    checkGoal("maximum lateness, ms", run.tiers().getLast().max(), 2_000);
    checkGoal("resident memory, MiB", ResultFormatter.peakResidentMib(run.samples()), 512);
    BilledUsage usage =
        new CostCalculator(result.counters()::count, PRICES)
            .cost(Duration.ZERO)
            .longPath()
            .perMessage();
    if (usage == null) {
      throw new IllegalStateException(
          "No parked record was delivered. See the relay's log in " + testbed.directory());
    }
    return usage;
  }

  private static void printComparison(BilledUsage counted, String title, BilledUsage other) {
    System.out.printf("%n%-16s %10s %10s %8s%n", "per record", "counted", title, "ratio");
    printRow("write units", counted.writeUnits(), other.writeUnits());
    printRow("read units", counted.readUnits(), other.readUnits());
    printRow("SQS requests", counted.sqsUnits(), other.sqsUnits());
    printRow("S3 PUTs", counted.s3Puts(), other.s3Puts());
    printRow("S3 GETs", counted.s3Gets(), other.s3Gets());
    printRow("USD per million", counted.perMillion(PRICES), other.perMillion(PRICES));
    System.out.println();
  }

  private static void printRow(String name, double counted, double other) {
    System.out.printf("%-16s %10.4f %10.4f %8.2f%n", name, counted, other, other / counted);
  }

  private void checkGoal(String name, double value, double limit) {
    boolean isMet = value <= limit;
    allGoalsMet &= isMet;
    System.out.printf(
        "%-6s %s: %s (at most %s)%n",
        isMet ? "met" : "MISSED",
        name,
        ResultFormatter.number(value),
        ResultFormatter.number(limit));
  }
}
