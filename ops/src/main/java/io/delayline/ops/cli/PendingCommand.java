package io.delayline.ops.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.delayline.ops.base.MessageView;
import io.delayline.ops.base.QueryJson;
import io.delayline.ops.base.TimeArguments;
import io.delayline.ops.base.terminal.ProgressReporter;
import io.delayline.ops.base.terminal.StandardOutput;
import io.delayline.ops.base.terminal.TerminalText;
import io.delayline.ops.cli.text.PendingText;
import io.delayline.ops.query.pending.PendingFilter;
import io.delayline.ops.query.pending.PendingPage;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.ops.wiring.PendingWiring;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code delayline pending}: lists the messages that are due in a time range. */
@Command(
    name = "pending",
    description =
        "Lists pending messages by due second, one page at a time, without cancelled and purged "
            + "ones. A series has only its next occurrence, and any overdue one.%n",
    footer =
        """

        The command queries or scans the table, and reads the end of the delay topics
        for the messages in SQS. If the list can be incomplete, it says why.

        Example: delayline pending --topic orders --key customer-7 --to 30d
        Exit codes: 0 success, 1 incomplete or failure, 2 invalid usage.\
        """)
public final class PendingCommand implements Callable<Integer> {

  private static final String JSON_START = "{\"messages\":[";

  @Option(
      names = "--from",
      paramLabel = "TIME",
      description =
          "Earliest due time: 2026-01-01T00:00:00Z, 2h for two hours from now, or '2h ago'."
              + " Default: now, or earlier if the replicas are stopped or lag.")
  private @Nullable String from;

  @Option(
      names = "--to",
      paramLabel = "TIME",
      description = "End of the range, exclusive. Default: one hour after --from or now.")
  private @Nullable String to;

  @Mixin private PendingFilterOptions selection = new PendingFilterOptions();

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "100",
      description = "Messages per page. Default: ${DEFAULT-VALUE}.")
  private int limit;

  @Option(
      names = "--after",
      paramLabel = "TOKEN",
      description = "Continue from the token printed by the previous page.")
  private @Nullable String after;

  @Option(names = "--payload", description = "Also show keys, values and headers.")
  private boolean showPayload;

  @Mixin private QueryResultPrinter output = new QueryResultPrinter();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  private int shown;

  @Override
  public Integer call() {
    Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    var filter =
        new PendingFilter(
            from == null ? null : TimeArguments.future(from, now),
            to == null ? null : TimeArguments.future(to, now),
            selection.topic(),
            selection.key());
    try (var progress = ProgressReporter.start("Listing pending messages");
        InstallationPorts ports = connection.open()) {

      PendingPage page;
      try (var out = new StandardOutput()) {
        page =
            PendingWiring.query(ports).stream(
                filter, after, limit, showPayload, each -> show(each, now, out), progress::update);
        if (output.isJson()) {
          ObjectNode others = QueryJson.MAPPER.<ObjectNode>valueToTree(page).without("messages");
          out.println((shown == 0 ? JSON_START : "") + "]," + QueryJson.line(others).substring(1));
        }
      }
      if (shown == 0) {
        TopicWarning.printIfMistyped(ports.cluster(), selection.topic());
      }
      if (!output.isJson()) {
        boolean hasLater = to == null && PendingWiring.backlog(ports).hasRecordsAfter(page.to());
        output.printText(PendingText.footer(page, shown, hasLater));
      }
      return page.notes().isEmpty() ? 0 : 1;
    }
  }

  /** Prints the JSON object in parts, because its messages need not fit into the heap. */
  private void show(MessageView message, Instant now, StandardOutput out) {
    if (output.isJson()) {
      ObjectNode entry = QueryJson.MAPPER.valueToTree(message);
      entry.put("overdue", !message.due().isAfter(now));
      out.print((shown == 0 ? JSON_START : ",") + QueryJson.line(entry));
    } else {
      PendingText.lines(message, showPayload, now)
          .forEach(line -> out.println(TerminalText.line(line, Integer.MAX_VALUE)));
    }
    shown++;
  }
}
