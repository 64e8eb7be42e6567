package io.delayline.ops.cli;

import io.delayline.config.UserText;
import io.delayline.model.PrintableText;
import io.delayline.model.RowPartitionKey;
import io.delayline.ops.base.terminal.ProgressReporter;
import io.delayline.ops.cli.text.InspectionText;
import io.delayline.ops.fact.stored.StoredMessages;
import io.delayline.ops.query.inspect.CheckpointReport;
import io.delayline.ops.query.inspect.InspectedItem;
import io.delayline.ops.query.inspect.StoredDataInspector;
import io.delayline.ops.wiring.InstallationPorts;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code delayline inspect}: decodes SQS messages, table items and the checkpoint. */
@Command(
    name = "inspect",
    description =
        "Decodes TEXT: a message body from the delay queue or tick queue, or AWS CLI "
            + "output that contains SQS messages or table items. Reads standard input if TEXT "
            + "is omitted.%n",
    footer = {
      "",
      "Examples:",
      "  aws sqs receive-message --queue-url URL | delayline inspect",
      "  delayline inspect --row 1767225600#2",
      "  delayline inspect --control",
      "",
      "Exit codes: 0 success, 1 unreadable input or a checkpoint problem, 2 invalid " + "usage."
    })
public final class InspectCommand implements Callable<Integer> {
  /** More than one answer of ReceiveMessage, Query or Scan takes in Base64. */
  private static final int MAX_INPUT_BYTES = 16 << 20;

  @Parameters(arity = "0..1", paramLabel = "TEXT", description = "The text to decode.")
  private @Nullable String text;

  @Option(
      names = "--row",
      paramLabel = "SECOND#SHARD",
      description = "Decode the rows parked under this partition key.")
  private @Nullable String row;

  @Option(
      names = "--control",
      description = "Show promotion progress and any problem with the frontier or cursors.")
  private boolean showCheckpoint;

  @Option(names = "--payload", description = "Also show keys, values and headers.")
  private boolean payload;

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "20",
      description =
          "Maximum records listed per bundle, and slices read from S3. Default: ${DEFAULT-VALUE}.")
  private int limit;

  @Mixin private QueryResultPrinter output = new QueryResultPrinter();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Override
  public Integer call() throws IOException {
    if ((text == null ? 0 : 1) + (row == null ? 0 : 1) + (showCheckpoint ? 1 : 0) > 1) {
      throw new IllegalArgumentException("TEXT, --row and --control are mutually exclusive.");
    }
    if (showCheckpoint) {
      return printCheckpoint();
    }
    StoredDataInspector inspector = new StoredDataInspector(payload, limit);
    List<InspectedItem> items =
        row != null
            ? inspectRows(parseKey(row), inspector)
            : inspector.inspect(text != null ? text : readStdin());
    output.print(
        Map.of("items", items),
        row != null && items.isEmpty()
            ? List.of("Nothing is parked under " + row + ".")
            : InspectionText.lines(items, payload));
    return items.stream().anyMatch(item -> item.error() != null) ? 1 : 0;
  }

  private static String readStdin() throws IOException {
    try {
      return UserText.read(System.in, MAX_INPUT_BYTES)
          .orElseThrow(() ->
              new IllegalStateException(
                  "The input is larger than 16 MiB. Inspect fewer messages or items at a time."));
    } catch (CharacterCodingException e) {
      throw new IllegalStateException("The input is not text. Give it the AWS CLI's output.", e);
    }
  }

  private static RowPartitionKey parseKey(String text) {
    return RowPartitionKey.parse(text)
        .orElseThrow(() ->
            new IllegalArgumentException(
                PrintableText.quoted(text)
                    + " is not a partition key; use SECOND#SHARD, such as 1767225600#2"));
  }

  private List<InspectedItem> inspectRows(RowPartitionKey key, StoredDataInspector inspector) {
    try (var _ = ProgressReporter.start("Reading rows");
        InstallationPorts ports = connection.open()) {
      return inspector.inspectRows(StoredMessages.of(ports.table()), key);
    }
  }

  private int printCheckpoint() {
    try (var _ = ProgressReporter.start("Reading the checkpoint");
        InstallationPorts ports = connection.open()) {
      CheckpointReport report =
          CheckpointReport.read(ports.table(), ports.own().config(), ports.wall().instant());
      output.print(report, InspectionText.lines(report));
      return report.problems().isEmpty() ? 0 : 1;
    }
  }
}
