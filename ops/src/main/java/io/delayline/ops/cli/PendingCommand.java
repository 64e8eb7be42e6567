package io.delayline.ops.cli;

import io.delayline.ops.backlog.BacklogQuery;
import io.delayline.ops.backlog.PendingFilter;
import io.delayline.ops.backlog.PendingPage;
import io.delayline.ops.backlog.PendingQuery;
import io.delayline.ops.client.Deadline;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.client.MessageView;
import io.delayline.ops.client.TimeArguments;
import io.delayline.ops.terminal.ProgressReporter;
import io.delayline.ops.text.PendingText;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code delayline pending}: lists the messages parked for a time range. */
@Command(
    name = "pending",
    description =
        "Lists parked messages by due time, one page at a time, without cancelled and purged "
            + "ones. A series has only its next occurrence. Messages in S3 are not in strict "
            + "order.%n",
    footer =
        """

        Messages due within about 15 minutes (20 from S3) are in SQS, which cannot be
        listed. So are later ones while DynamoDB is slow. For a range over two minutes,
        it reads only the due times in the backlog counts, which lag by seconds, or by
        up to an hour under load, and which a crash can lose. A page ends after 5 s
        without a match. A series' next occurrence is in SQS for its first 15 minutes.
        Example: delayline pending --topic orders --to 7d

        Exit codes: 0 success, 1 failure, 2 invalid usage.\
        """)
public final class PendingCommand implements Callable<Integer> {
  private static final Duration MAX_TIME_WITHOUT_MATCH = Duration.ofSeconds(5);

  @Option(
      names = "--from",
      paramLabel = "TIME",
      description =
          "Earliest due time: 2026-01-01T00:00:00Z, or 2h for two hours from now. Default: "
              + "the first second not yet promoted.")
  private @Nullable String from;

  @Option(
      names = "--to",
      paramLabel = "TIME",
      description = "End of the range, exclusive. Default: one hour after --from.")
  private @Nullable String to;

  @Option(
      names = "--topic",
      paramLabel = "TOPIC",
      description = "Only list messages for this target topic.")
  private @Nullable String topic;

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

  @Option(
      names = "--thorough",
      description = "Read every second, at about 90,000 queries a minute.")
  private boolean isThorough;

  @Option(names = "--payload", description = "Also show keys, values and headers.")
  private boolean showPayload;

  @Mixin private QueryResultPrinter output = new QueryResultPrinter();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  private final List<MessageView> jsonMessages = new ArrayList<>();
  private int shown;
  private @Nullable Deadline nextMatch;

  @Override
  public Integer call() {
    Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    var filter =
        new PendingFilter(
            from == null ? null : TimeArguments.future(from, now),
            to == null ? null : TimeArguments.future(to, now),
            topic,
            isThorough,
            showPayload);
    try (var progress = ProgressReporter.start("Listing parked messages");
        DeploymentClient client = connection.createClient()) {
      PendingPage page =
          new PendingQuery(client)
              .stream(filter, after, limit, this::show, reached -> proceed(reached, progress));
      boolean hasLater =
          to == null && !output.isJson() && new BacklogQuery(client).hasRecordsAfter(page.to());
      output.print(
          page.withMessages(jsonMessages), PendingText.footer(page, shown, limit, hasLater));
      return 0;
    }
  }

  private void show(MessageView message) {
    if (output.isJson()) {
      jsonMessages.add(message);
    } else {
      output.printText(PendingText.lines(message, showPayload));
    }
    shown++;
    nextMatch = null;
  }

  private boolean proceed(Instant reached, ProgressReporter progress) {
    progress.update(shown + " found, due up to " + reached);
    if (nextMatch == null) {
      nextMatch = Deadline.after(MAX_TIME_WITHOUT_MATCH);
    }
    return isThorough || !nextMatch.hasPassed();
  }
}
