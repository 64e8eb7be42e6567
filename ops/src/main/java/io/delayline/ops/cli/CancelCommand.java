package io.delayline.ops.cli;

import io.delayline.ops.action.change.ListCancelResult;
import io.delayline.ops.cli.text.ListCancelText;
import io.delayline.runtime.ConfigurationException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code delayline cancel}: cancels messages by id and prints the result. */
@Command(
    name = "cancel",
    description =
        "Cancels the pending messages with an id, including their retries, and waits for the"
            + " result. It also stops a series with that id; with --due, it skips one"
            + " occurrence.%n",
    footer =
        """

        It needs cancellation to be on, and permission to describe the group.
        By default, a cancel that is sent 30 s before the due time is in time even if
        the replicas lag and this command times out. Without lag, it is in time until
        DELAYLINE_CANCEL_WINDOW (10 s) before the due time.

        A list has up to 100,000 ids in one column, in UTF-8, or in UTF-16 with a byte
        order mark. Blank lines and repeated ids are skipped. So are a header such as
        order_id, and quotes and spaces around an id, unless a message has that very id.
        If a line is bad, nothing is cancelled. After Ctrl-C, run the command again.
        With a list, --timeout limits the wait for the next result.

        Examples:
          delayline cancel orders --id reminder-7
          delayline cancel reports --id daily --due 2030-01-02T08:00:00Z
          delayline cancel orders --file ids.txt --dry-run

        Exit codes: 0 cancelled or stopped, 1 any other result, 2 invalid usage.
        With a list: 0 if every id is cancelled, stopped or already cancelled.\
        """)
public final class CancelCommand implements Callable<Integer> {
  private static final String INCOMPLETE =
      "The list was not finished. Requests that are already written still take effect. Run the same"
          + " command again to cancel the rest.";

  @Option(names = "--id", paramLabel = "ID", description = "The message's delay-id.")
  private @Nullable String id;

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description =
          "Cancel a list with one id on each line. - is standard input. Needs DELAYLINE_ID_INDEX.")
  private @Nullable Path file;

  @Option(
      names = "--dry-run",
      description = "With --file, check the list and predict the results, but cancel nothing.")
  private boolean dryRun;

  @Mixin private ChangeOptions options = new ChangeOptions();

  @Override
  public Integer call() throws IOException {
    String single = id;
    if (single != null && file == null) {
      if (dryRun) {
        throw new IllegalArgumentException(
            "--dry-run needs --file. For one id, use 'delayline find'.");
      }
      return options.run(changer -> changer.cancel(options.topic, single, options.due()));
    }
    if (single != null || file == null) {
      throw new IllegalArgumentException("Give either --id or --file.");
    }
    if (options.due() != null) {
      throw new IllegalArgumentException(
          "--due selects a message of one id. Remove it, or use --id instead of --file.");
    }
    try (InputStream in = file.toString().equals("-") ? System.in : RecordValueOptions.open(file)) {
      ListCancelResult result = dryRun ? options.cancelList(in, true) : cancelList(in);
      result.warnings().forEach(warning -> System.err.println("warning  " + warning));
      options.output.print(
          result, options.output.isJson() ? List.of() : ListCancelText.lines(result));
      return result.results().stream().allMatch(ListCancelResult.IdResult::succeeded) ? 0 : 1;
    }
  }

  private ListCancelResult cancelList(InputStream in) {
    var isRunning = new AtomicBoolean(true);
    Runnable reportIncomplete =
        () -> {
          if (isRunning.getAndSet(false)) {
            System.err.println(INCOMPLETE);
          }
        };
    Runtime.getRuntime().addShutdownHook(new Thread(reportIncomplete, "interrupted-list"));
    try {
      return options.cancelList(in, false);
    } catch (IllegalArgumentException | ConfigurationException e) {
      throw e;
    } catch (RuntimeException e) {
      reportIncomplete.run();
      throw e;
    } finally {
      isRunning.set(false);
    }
  }
}
