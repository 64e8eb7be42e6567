package io.delayline.ops.cli;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code delayline cancel}: cancels messages by id and prints the result. */
@Command(
    name = "cancel",
    description =
        "Cancels the pending messages with an id, including their retries, and waits for the"
            + " result. It also stops a series with that id; with --due, it skips one"
            + " occurrence.%n",
    footer =
        """

        It needs DELAYLINE_CANCEL=on or packed, and permission to describe the group.
        By default, a cancel that is sent 30 s before the due time is in time even if
        the replicas lag and this command times out. Without lag, it is in time until
        DELAYLINE_CANCEL_WINDOW (10 s) before the due time.

        Examples:
          delayline cancel orders --id reminder-7
          delayline cancel reports --id daily --due 2030-01-02T08:00:00Z

        Exit codes: 0 cancelled or stopped, 1 any other result, 2 invalid usage.\
        """)
public final class CancelCommand implements Callable<Integer> {
  @Mixin private ChangeOptions options = new ChangeOptions();

  @Override
  public Integer call() {
    return options.run(changer -> changer.cancel(options.topic, options.id, options.due()));
  }
}
