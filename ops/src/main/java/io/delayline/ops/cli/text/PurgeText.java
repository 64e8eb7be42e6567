package io.delayline.ops.cli.text;

import io.delayline.ops.action.purge.PurgeEditor;
import io.delayline.ops.action.purge.PurgePreview;
import io.delayline.ops.action.purge.PurgeView;
import io.delayline.ops.action.purge.ReplicaConfirmation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Renders the results of {@code delayline purge}. */
public final class PurgeText {
  private static final int SHOWN_SERIES = 20;

  private PurgeText() {}

  public static List<String> preview(PurgePreview preview) {
    String bound = preview.complete() ? "" : "at least ";
    List<String> lines = new ArrayList<>();
    lines.add(
        "Messages for %s, written from %s to %s:"
            .formatted(preview.topic(), preview.writtenFrom(), preview.writtenTo()));
    lines.add("  %s%,d not yet due, which the purge drops".formatted(bound, preview.pending()));
    if (preview.pending() > 0) {
      lines.add("    due from %s to %s, such as:".formatted(preview.firstDue(), preview.lastDue()));
      preview
          .examples()
          .forEach(message ->
              lines.add("    " + PendingText.lines(message, false, Instant.now()).getFirst()));
    }
    if (preview.alreadyDue() > 0) {
      lines.add(
          "  %s%,d already due, which it drops only if they still wait"
              .formatted(bound, preview.alreadyDue()));
    }
    if (preview.series() > 0) {
      String unless = preview.complete() ? "" : " unless they were defined again later";
      lines.add("  %s%,d series, which it ends%s:".formatted(bound, preview.series(), unless));
      preview.seriesIds().stream().limit(SHOWN_SERIES).forEach(id -> lines.add("    " + id));
    }
    if (preview.series() > SHOWN_SERIES) {
      lines.add("    and %,d more, which --json lists".formatted(preview.series() - SHOWN_SERIES));
    }
    lines.addAll(preview.notes());
    return lines;
  }

  public static List<String> stored(PurgeView purge) {
    return List.of(
        "Purge %s is stored and takes effect at %s. Messages that are due earlier may be delivered."
            .formatted(purge.id(), purge.effectiveAt()),
        "To undo it: delayline purge undo " + purge.id());
  }

  public static List<String> confirmation(ReplicaConfirmation replicas) {
    List<String> lines = new ArrayList<>(replicas.warnings());
    for (String address : replicas.missing()) {
      lines.add(
          "Replica %s does not have the purge, so it delivers these messages. Its /api/status says why it cannot read the table."
              .formatted(address));
    }
    if (!replicas.missing().isEmpty()) {
      return lines;
    }
    int confirmed = replicas.confirmed().size();
    if (confirmed > 0 && replicas.warnings().isEmpty()) {
      lines.add("The purge is in effect. Replicas that confirmed it: " + confirmed + ".");
    } else {
      lines.add(
          "The purge is stored but not confirmed. Replicas that confirmed it: " + confirmed + ".");
      lines.add(
          "To check, look for the purge's id in each replica's latest log line 'The purge rules are"
              + " now'.");
    }
    return lines;
  }

  public static List<String> list(PurgeEditor.PurgeList list) {
    return list.purges().isEmpty()
        ? List.of("There are no purges.")
        : list.purges().stream().map(PurgeText::line).toList();
  }

  private static String line(PurgeView purge) {
    return "%s  %s  written from %s to %s  in effect from %s until %s"
        .formatted(
            purge.id(),
            purge.topic(),
            purge.writtenFrom(),
            purge.writtenTo(),
            purge.effectiveAt(),
            purge.expiresAt());
  }

  public static List<String> undone(PurgeEditor.UndoResult result) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "Purge %s is undone. Its messages that are due after %s are delivered; those that it has dropped are not."
            .formatted(result.purge().id(), result.undoneAt()));
    lines.add("To restart a series that the purge has ended, send its definition again.");
    if (!result.overlapping().isEmpty()) {
      lines.add("These purges still cover a part of its range:");
      result.overlapping().forEach(purge -> lines.add("  " + line(purge)));
    }
    return lines;
  }
}
