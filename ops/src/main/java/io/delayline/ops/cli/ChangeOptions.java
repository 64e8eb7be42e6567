package io.delayline.ops.cli;

import io.delayline.ops.action.change.CancelAndRescheduleService;
import io.delayline.ops.action.change.ChangeResult;
import io.delayline.ops.action.change.ListCancelResult;
import io.delayline.ops.base.TimeArguments;
import io.delayline.ops.base.terminal.ProgressReporter;
import io.delayline.ops.cli.text.ChangeText;
import io.delayline.ops.wiring.ChangeWiring;
import io.delayline.ops.wiring.InstallationPorts;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options and the reporting that {@code cancel} and {@code reschedule} share. */
final class ChangeOptions {
  @Parameters(paramLabel = "TOPIC", description = "The target topic.")
  String topic = "";

  @Option(
      names = "--due",
      paramLabel = "TIME",
      description =
          "Only the message that is due in this second, including any spread. Required without"
              + " DELAYLINE_ID_INDEX.")
  private @Nullable String due;

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      description = "How long to wait for the result. Default: 1m.")
  private Duration timeout = Duration.ofMinutes(1);

  @Mixin QueryResultPrinter output = new QueryResultPrinter();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Nullable Instant due() {
    return due == null ? null : TimeArguments.future(due, Instant.now());
  }

  /** Makes a change, prints its result and returns the exit code. */
  int run(Function<CancelAndRescheduleService, ChangeResult> change) {
    ChangeResult result;
    try (var progress = ProgressReporter.start("Waiting for the result");
        InstallationPorts ports = connection.open()) {
      result = change.apply(ChangeWiring.service(ports, timeout, progress::update));
    }
    output.print(result, ChangeText.lines(result));
    return result.outcome().isSuccess() ? 0 : 1;
  }

  ListCancelResult cancelList(InputStream list, boolean dryRun) {
    try (var progress = ProgressReporter.start(dryRun ? "Checking" : "Cancelling");
        InstallationPorts ports = connection.open()) {
      return ChangeWiring.listCanceller(ports, topic, timeout, progress::update)
          .cancel(list, dryRun);
    }
  }
}
