package io.delayline.ops.text;

import io.delayline.ops.backlog.PendingPage;
import io.delayline.ops.client.MessageView;
import java.util.ArrayList;
import java.util.List;

/** Renders a listing of parked messages. */
public final class PendingText {
  private PendingText() {}

  public static List<String> lines(MessageView message, boolean payload) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s  %s  %s%s  written %s"
            .formatted(
                message.due(),
                message.topic(),
                message.id(),
                message.belongsToSeries() ? " (series)" : "",
                message.written()));
    if (payload) {
      lines.addAll(RecordText.payload(message.content(), "  "));
    }
    return lines;
  }

  /**
   * Returns the lines after the messages: the count, how to continue, and what may be missing.
   *
   * @param limit the size of a full page
   * @param hasLater whether messages are due after a range that the user has not chosen
   */
  public static List<String> footer(PendingPage page, int shown, int limit, boolean hasLater) {
    List<String> lines = new ArrayList<>();
    String later = hasLater && page.next() == null ? "; --to shows later ones" : "";
    lines.add("%d shown, due from %s to %s%s".formatted(shown, page.from(), page.to(), later));
    if (page.next() != null) {
      if (shown < limit) {
        lines.add("The search reached its time limit at the due time " + page.searchedTo() + ".");
      }
      lines.add("For more: --after '" + page.next() + "'");
    }
    lines.addAll(page.notes());
    return lines;
  }
}
