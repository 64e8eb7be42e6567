package io.delayline.loadtest.cost;

import io.delayline.loadtest.deployment.LocalTestbed;
import io.delayline.local.drill.Counters;
import io.delayline.ops.base.terminal.CommandRunner;
import io.delayline.runtime.MeterNames;
import io.delayline.telemetry.BilledUsage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code loadtest/tier-cost}: compares the requests of a template with the capacity model. */
@Command(
    name = "loadtest/tier-cost",
    sortOptions = false,
    usageHelpAutoWidth = true,
    description =
        "Runs a template's load on local replicas, compares their requests with the capacity model,"
            + " and checks their lateness. Keep the machine otherwise idle.%n",
    footer = "%nExit codes: 0 all goals met; 1 a goal was missed; 2 invalid option.")
public final class TierCostCommand implements Callable<Integer> {
  private enum CostScenario {
    SMALL,
    CANCELLED,
    PROD
  }

  @Parameters(
      paramLabel = "SCENARIO",
      arity = "1..*",
      description =
          "small, cancelled (small, with 90 %% cancelled by id) or prod. Each takes 15 to 45"
              + " minutes.")
  private List<CostScenario> scenarios = new ArrayList<>();

  private boolean allGoalsMet = true;

  private TierCostCommand() {}

  public static void main(String[] arguments) {
    System.exit(CommandRunner.create(new TierCostCommand()).execute(arguments));
  }

  @Override
  public Integer call() {
    try (LocalTestbed testbed = LocalTestbed.forLoadTests(Duration.ZERO)) {
      for (CostScenario scenario : scenarios.stream().distinct().toList()) {
        compareTemplate(
            testbed,
            switch (scenario) {
              case SMALL -> TemplateLoad.SMALL;
              case CANCELLED -> TemplateLoad.SMALL_CANCELLED;
              case PROD -> TemplateLoad.PROD;
            });
      }
    }
    return allGoalsMet ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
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
    double late = counters.count(MeterNames.LATE);
    check(late == 0, "records over 2 s late: %,.0f".formatted(late));
  }

  /** Checks that a count is within 10 % of the model. */
  private void checkRow(String name, double counted, double model) {
    check(
        Math.abs(counted / model - 1) <= 0.1,
        "%-16s %10.4f %10.4f %8.2f".formatted(name, counted, model, model / counted));
  }

  private void check(boolean isMet, String result) {
    allGoalsMet &= isMet;
    System.out.printf("%-6s %s%n", isMet ? "met" : "MISSED", result);
  }
}
