package io.delayline.ops.cli;

import io.delayline.ops.base.NewDueTime;
import io.delayline.ops.base.terminal.CommandRunner;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code delayline reschedule}: moves a message to another due time and prints the result. */
@Command(
    name = "reschedule",
    description =
        "Moves a pending message to another time, with its key, value and headers, and waits for"
            + " the result. If several have the id, choose one with --due. Equal messages with one"
            + " due time become one message.%n",
    footer =
        """

        It needs what 'cancel' needs. The partition and the expiry stay the same. The
        new time is exact, without spread, and a retry keeps its attempt number.
        It refuses while a newer request for the message is unprocessed, and does not
        cancel a newer message. It also refuses a message that is overdue or due within
        DELAYLINE_CANCEL_WINDOW, because both it and its copy could arrive.

        Example: delayline reschedule orders --id reminder-7 --for 2h

        Exit codes: 0 moved, 1 any other result, 2 invalid usage.\
        """)
public final class RescheduleCommand implements Callable<Integer> {
  @Option(
      names = "--id",
      required = true,
      paramLabel = "ID",
      description = "The message's delay-id.")
  private String id = "";

  @Option(
      names = "--for",
      paramLabel = "DURATION",
      converter = DelayConverter.class,
      description = "The new delay, from now.")
  private @Nullable Duration delay;

  @Option(names = "--until", paramLabel = "TIME", description = "The new due time.")
  private @Nullable String until;

  @Option(
      names = "--deliver-now",
      description =
          "Accept a new time that is over a minute past, and so deliver at once. Without a time,"
              + " the same as --for 0s.")
  private boolean deliverNow;

  @Mixin private ChangeOptions options = new ChangeOptions();

  @Override
  public Integer call() {
    Instant newDue = newDue(Instant.now()).confirmed(deliverNow, "add --deliver-now");
    return options.run(changer -> changer.reschedule(options.topic, id, options.due(), newDue));
  }

  private NewDueTime newDue(Instant now) {
    if (delay != null && until == null) {
      return new NewDueTime(now.plus(delay), now);
    }
    if (until != null && delay == null) {
      return NewDueTime.parse(until, options.due(), now);
    }
    if (deliverNow && delay == null) {
      return new NewDueTime(now, now);
    }
    throw new IllegalArgumentException("Give the new time with either --for or --until.");
  }

  /**
   * The usual advice for {@code +2h}, to write {@code 2h}, could move the message the wrong way.
   */
  static final class DelayConverter implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      try {
        NewDueTime.refuseSign(text, null);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(String.valueOf(e.getMessage()));
      }
      return CommandRunner.duration(text);
    }
  }
}
