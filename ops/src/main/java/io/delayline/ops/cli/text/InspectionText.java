package io.delayline.ops.cli.text;

import io.delayline.model.ChunkReference;
import io.delayline.model.MessageId;
import io.delayline.model.PrintableText;
import io.delayline.ops.base.MessageView;
import io.delayline.ops.base.RecordView;
import io.delayline.ops.query.inspect.CheckpointReport;
import io.delayline.ops.query.inspect.InspectedItem;
import io.delayline.relay.promote.TickMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Renders decoded items and the checkpoint. */
public final class InspectionText {
  private static final int MAX_LINE = 1_000;

  private InspectionText() {}

  public static List<String> lines(CheckpointReport report) {
    if (report.frontier() == null) {
      return report.problems();
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        "%d shards; frontier at %s (rows due earlier are eligible for promotion)"
            .formatted(report.shards(), report.frontier()));
    for (var cursor : report.cursors()) {
      lines.add(
          "shard %d  promoted up to %s, %d s behind"
              .formatted(cursor.shard(), cursor.promotedBefore(), cursor.lagSeconds()));
    }
    report.problems().forEach(problem -> lines.add("WRONG  " + problem));
    return lines;
  }

  public static List<String> lines(List<InspectedItem> items, boolean payload) {
    List<String> lines = new ArrayList<>();
    for (InspectedItem item : items) {
      if (item.sortKey() != null) {
        lines.add("row %s, %s".formatted(item.partitionKey(), item.sortKey()));
      } else if (item.partitionKey() != null) {
        lines.add(
            "item %s is not a parked row; use 'delayline inspect --control' or 'delayline backlog'"
                .formatted(PrintableText.quoted(item.partitionKey())));
      }
      if (item.bundle() != null) {
        lines.addAll(bundle(item.bundle(), payload));
      } else if (item.tick() != null) {
        lines.add(tick(item.tick()));
      } else if (item.error() != null) {
        lines.add(PrintableText.sanitize(item.error(), MAX_LINE));
      }
    }
    return lines;
  }

  private static String tick(TickMessage message) {
    return switch (message) {
      case TickMessage.Tick(var tick) ->
          "the tick of " + tick + ": the receiver advances the frontier and assigns the shards";
      case TickMessage.Assignment(var tick, int shard) ->
          "the assignment of shard %d at the tick of %s: the receiver promotes that shard"
              .formatted(shard, tick);
    };
  }

  private static List<String> bundle(InspectedItem.InspectedBundle bundle, boolean payload) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "a bundle of version %d: %d bytes, %s"
            .formatted(
                bundle.version(),
                bundle.bytes(),
                bundle.records() == 1 ? "1 record" : bundle.records() + " records"));
    for (var slice : bundle.slices()) {
      lines.add(
          PrintableText.sanitize(
              "  %d in %s, due %s to %s"
                  .formatted(slice.records(), slice.range(), slice.firstDue(), slice.lastDue()),
              MAX_LINE));
    }
    for (MessageView message : bundle.messages()) {
      String partition = message.partition() == null ? "" : ", partition " + message.partition();
      lines.add("  " + new MessageId(message.id(), message.due()));
      lines.add("    to %s%s, due %s".formatted(message.topic(), partition, message.due()));
      lines.add("    from %s, written %s".formatted(message.origin(), message.written()));
      lines.addAll(content(message, payload));
    }
    if (!bundle.slices().isEmpty() && bundle.messages().isEmpty()) {
      lines.add("  S3 was not read; --row reads up to --limit slices");
    } else if (bundle.records() > bundle.messages().size()) {
      lines.add("  … and %d more (--limit)".formatted(bundle.records() - bundle.messages().size()));
    }
    return lines;
  }

  private static List<String> content(MessageView message, boolean payload) {
    ChunkReference chunks = message.chunks();
    if (chunks != null) {
      return List.of(
          "    payload stored in %d chunks, expiring at %s: chunk#%s"
              .formatted(chunks.count(), chunks.expiresAt(), chunks.id()));
    }
    RecordView content = Objects.requireNonNull(message.content());
    List<String> names = content.headers().stream().map(RecordView.HeaderView::name).toList();
    return payload
        ? RecordText.payload(content, "    ")
        : List.of(
            PrintableText.sanitize(
                "    " + RecordText.sizes(content) + ", headers " + names, MAX_LINE));
  }
}
