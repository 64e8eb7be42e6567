package io.delayline.ops.cli;

import io.delayline.model.RecordOrigin;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.base.TimeArguments;
import io.delayline.ops.base.terminal.ProgressReporter;
import io.delayline.ops.cli.text.FindText;
import io.delayline.ops.query.find.FindOptions;
import io.delayline.ops.query.find.FindResult;
import io.delayline.ops.query.find.MessageFinder;
import io.delayline.ops.wiring.FindWiring;
import io.delayline.ops.wiring.InstallationPorts;
import java.time.Instant;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code delayline find}: prints the state and location of one message. */
@Command(
    name = "find",
    customSynopsis = {
      "delayline find TOPIC --id ID [--due TIME] [OPTION...]",
      "       delayline find HANDLE [OPTION...]",
      "       delayline find DELAY_TOPIC-PARTITION-OFFSET [OPTION...]"
    },
    description =
        "Shows where a message waits, or whether it was delivered, cancelled, moved, purged or"
            + " rejected. Without --due, it shows the last ten messages of the id, and its"
            + " series. A delay under 5 s may be shown only with --since.%n",
    footer =
        """

        It reads the table, S3 and Kafka, and reports any source that it cannot check.
        It cannot search SQS. For a message that is overdue or due within seconds, it
        needs permission to describe the consumer group, and access to the replicas'
        HTTP port. If they set client.id, give that port as DELAYLINE_HTTP_PORT.

        Without the id index and --due, it searches the delay topics and the events
        for the id, each for at most a minute.

        Examples:
          delayline find orders --id order-42
          delayline find v1/orders/order-42/customer-7/2030-01-01T09:00:00Z
          delayline find delay-3-1781 --history

        Exit codes: 0 found, 1 not found, 2 invalid usage.\
        """)
public final class FindCommand implements Callable<Integer> {
  @Parameters(
      paramLabel = "TOPIC|HANDLE|POSITION",
      description = "The target topic, a handle, or the record's position in a delay topic.")
  private String topicOrPosition = "";

  @Option(
      names = "--id",
      paramLabel = "ID",
      description = "The delay-id. If no message has it, a retry's id or a delayed-id.")
  private @Nullable String id;

  @Option(names = "--due", paramLabel = "TIME", description = "The due time, to the second.")
  private @Nullable String due;

  @Option(
      names = "--history",
      description =
          "Also list the message's lifecycle events: all with DELAYLINE_HISTORY=on, "
              + "otherwise only cancellations.")
  private boolean showHistory;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description =
          "Start of the --history scan, and of a full search for short delays, duplicates and dead"
              + " letters: 2026-01-01T00:00:00Z, or 2h for two hours ago. Default: when the message"
              + " was written if known, otherwise the beginning of the topic.")
  private @Nullable String since;

  @Option(names = "--payload", description = "Also show the key, value and headers.")
  private boolean showPayload;

  @Mixin private QueryResultPrinter output = new QueryResultPrinter();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  private final Instant now = Instant.now();

  @Override
  public Integer call() {
    var options =
        new FindOptions(
            showPayload || output.isJson(),
            showPayload,
            showHistory,
            since == null ? null : TimeArguments.past(since, now),
            Deadline.UNLIMITED);
    try (var _ = ProgressReporter.start("Searching");
        InstallationPorts ports = connection.open()) {
      FindResult result = find(FindWiring.finder(ports, options));
      output.print(result, FindText.lines(result, id != null && due == null, showPayload));
      return result.found() ? 0 : 1;
    }
  }

  private FindResult find(MessageFinder finder) {
    if (id != null) {
      return finder.findById(
          topicOrPosition, id, due == null ? null : TimeArguments.future(due, now));
    }
    if (due == null && MessageFinder.isHandle(topicOrPosition)) {
      return finder.findByHandle(topicOrPosition);
    }
    return RecordOrigin.parse(topicOrPosition)
        .filter(_ -> due == null)
        .map(finder::findByOrigin)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "Give --id, a handle, or a delay topic position such as delay-3-1781"));
  }
}
