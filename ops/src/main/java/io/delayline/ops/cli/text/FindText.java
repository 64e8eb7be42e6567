package io.delayline.ops.cli.text;

import io.delayline.ops.fact.id.HistoryEvent;
import io.delayline.ops.query.find.FindResult;
import io.delayline.ops.query.find.MessageStatus;
import io.delayline.ops.query.find.MessageStatusText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the result of a search. */
public final class FindText {
  private FindText() {}

  /**
   * Explains each message; {@code showDue} adds its id and due time, for a search that had none.
   */
  public static List<String> lines(FindResult result, boolean showDue, boolean payload) {
    List<String> lines = new ArrayList<>();
    if (result.series() != null) {
      lines.addAll(SeriesText.details(result.series()));
    }
    for (MessageStatus status : result.messages()) {
      if (!lines.isEmpty()) {
        lines.add("");
      }
      lines.addAll(MessageStatusText.lines(status));
      if ((showDue || result.messages().size() > 1) && status.due() != null) {
        lines.add("id " + status.id() + ", due " + status.due());
      }
      if (payload && status.message() != null) {
        lines.addAll(RecordText.payload(status.message().content(), "  "));
      }
    }
    lines.addAll(result.warnings());
    result.history().forEach(event -> lines.add(line(event)));
    return lines;
  }

  public static String line(HistoryEvent event) {
    String details =
        Stream.of(event.origin(), event.detail())
            .filter(part -> part != null && !part.isEmpty())
            .collect(Collectors.joining(event.event().equals("rejected") ? ": " : ", "));
    return "%s  %-9s  %s".formatted(event.at(), event.event(), details).strip();
  }
}
