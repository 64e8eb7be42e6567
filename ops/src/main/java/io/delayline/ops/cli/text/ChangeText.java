package io.delayline.ops.cli.text;

import io.delayline.ops.action.change.ChangeOutcome;
import io.delayline.ops.action.change.ChangeResult;
import io.delayline.ops.base.NewDueTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Renders the result of a cancel or a reschedule. */
public final class ChangeText {
  private ChangeText() {}

  /** Returns the outcome, then one line per message with the name of its result event. */
  public static List<String> lines(ChangeResult result) {
    List<String> lines = new ArrayList<>();
    lines.add(result.label().replace('_', ' ') + ": " + result.detail());
    for (var message : result.messages()) {
      String event = message.outcome().name().toLowerCase(Locale.ROOT).replace('_', '-');
      String label = message.outcome() == ChangeOutcome.MOVED ? "was due" : "due";
      lines.add("  %-9s  %s  %s %s".formatted(event, message.id(), label, message.due()));
    }
    Instant movedTo = result.movedTo();
    if (movedTo != null && result.outcome() == ChangeOutcome.MOVED) {
      List<Instant> before =
          result.messages().stream()
              .filter(message -> message.outcome() == ChangeOutcome.MOVED)
              .map(ChangeResult.AffectedMessage::due)
              .distinct()
              .toList();
      String change =
          new NewDueTime(movedTo, Instant.now())
              .describe(before.size() == 1 ? before.getFirst() : null);
      lines.add("The new time is " + change + ".");
    }
    return lines;
  }
}
