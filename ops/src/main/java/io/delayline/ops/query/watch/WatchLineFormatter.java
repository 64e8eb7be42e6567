package io.delayline.ops.query.watch;

import io.delayline.ops.base.terminal.TerminalText;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;

/** Formats a record for {@code watch}: one line, or two for a dead letter. */
public record WatchLineFormatter(ZoneId zone) {
  private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");
  private static final int CODE_WIDTH = 60;
  private static final int KEY_WIDTH = 40;
  private static final int VALUE_WIDTH = 80;
  private static final int DETAIL_WIDTH = 200;

  public String format(WatchedRecord arrival) {
    return "%s %9s  %s  %s  key=%s value=%s%s"
        .formatted(
            CLOCK.format(arrival.arrived().atZone(zone)),
            arrival.lateness().map(late -> "%+d ms".formatted(late.toMillis())).orElse("-"),
            arrival.position(),
            arrival.id().map(TerminalText::line).orElse("(no delayed-id)"),
            TerminalText.line(arrival.record().key(), KEY_WIDTH),
            TerminalText.line(arrival.record().value(), VALUE_WIDTH),
            arrival.error().map(WatchLineFormatter::error).orElse(""));
  }

  private static String error(WatchedRecord.ErrorHeaders rejection) {
    return "\n             rejected: %s, %s"
        .formatted(
            TerminalText.line(rejection.code(), CODE_WIDTH),
            TerminalText.line(rejection.detail(), DETAIL_WIDTH));
  }
}
