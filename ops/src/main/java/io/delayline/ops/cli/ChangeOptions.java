package io.delayline.ops.cli;

import io.delayline.ops.action.change.CancelAndRescheduleService;
import io.delayline.ops.action.change.ChangeResult;
import io.delayline.ops.base.TimeArguments;
import io.delayline.ops.base.terminal.ProgressReporter;
import io.delayline.ops.cli.text.ChangeText;
import io.delayline.ops.client.DeploymentClient;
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
    ChangeResult result = apply("Waiting for the result", change);
    output.print(result, ChangeText.lines(result));
    return result.outcome().isSuccess() ? 0 : 1;
  }

  /** Makes a change, and reports its progress under the name of the task. */
  <T> T apply(String task, Function<CancelAndRescheduleService, T> change) {
    try (var progress = ProgressReporter.start(task);
        DeploymentClient client = connection.createClient()) {
      return CancelAndRescheduleService.run(client, timeout, progress::update, change);
    }
  }
}
