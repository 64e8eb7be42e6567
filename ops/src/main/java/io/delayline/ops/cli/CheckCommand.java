package io.delayline.ops.cli;

import io.delayline.config.Config;
import io.delayline.ops.action.check.CheckFinding;
import io.delayline.ops.action.check.DisabledFeature;
import io.delayline.ops.action.check.InstallationCheck;
import io.delayline.ops.base.EmulatorWarnings;
import io.delayline.ops.base.terminal.ProgressReporter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code delayline check}: verifies resources and permissions. */
@Command(
    name = "check",
    description =
        "Verifies the configured topics, queues, table and permissions, and lists the features that"
            + " are off.%n",
    footer =
        """

        It does not test writing to target topics or to the delay queue; 'smoke' does.
        Warnings and features that are off do not affect the exit code.

        Example: delayline check --config production.env

        Exit codes: 0 no problems, 1 problems, 2 invalid usage.\
        """)
final class CheckCommand implements Callable<Integer> {
  @Mixin private QueryResultPrinter output = new QueryResultPrinter();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Override
  public Integer call() {
    try (var _ = ProgressReporter.start("Checking Kafka and AWS")) {
      Config config = connection.readRelayConfig();
      boolean emulators = connection.usesEmulators();
      List<CheckFinding> findings = new ArrayList<>();
      List<DisabledFeature> off = InstallationCheck.run(config, findings::add);
      findings.removeIf(finding -> emulators && isAboutEmulators(finding));
      long problems =
          findings.stream().filter(finding -> finding.kind() == CheckFinding.Kind.PROBLEM).count();
      boolean passed = problems == 0;
      List<String> lines = new ArrayList<>(findings.stream().map(CheckFinding::line).toList());
      off.forEach(feature -> lines.add(feature.line()));
      lines.add(CheckFinding.summary(findings));
      output.print(
          new CheckReport(passed, findings, off), lines.stream().flatMap(String::lines).toList());
      return passed ? 0 : 1;
    }
  }

  private static boolean isAboutEmulators(CheckFinding finding) {
    return finding.kind() == CheckFinding.Kind.WARNING && EmulatorWarnings.matches(finding.line());
  }

  record CheckReport(
      boolean passed, List<CheckFinding> findings, List<DisabledFeature> featuresOff) {}
}
