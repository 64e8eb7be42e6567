package io.delayline.ops.action.send;

import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.ops.action.send.IdLookup.Facts;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides about the further lines of an id, such as the skips of a series in an export. The first
 * line makes the id known, so they follow that line. After an interrupted import, the index has the
 * first line's message, and lacks those of the lines that are still to be sent.
 */
final class FurtherLines {
  /** The three lowest bits of a number. The others are a due time in milliseconds. */
  private static final int SENT = 1;

  private static final int CANCEL = 2;
  private static final long SERIES = 4;

  /** The first line of an id. */
  record First(long signature, boolean wasSent) {}

  private final IdLookup lookup;
  private final InstantSource wall;

  /** The number of a line is its {@link #signature}, plus {@link #SENT}. */
  private final FirstLines firstLines = new FirstLines(Runtime.getRuntime().maxMemory() / 4);

  private final FirstLines beforeFromLine = new FirstLines(Runtime.getRuntime().maxMemory() / 8);

  FurtherLines(IdLookup lookup, InstantSource wall) {
    this.lookup = lookup;
    this.wall = wall;
  }

  /** Notes a line that {@code --from-line} passes over. Returns false if the heap has no room. */
  boolean noteEarlier(OutgoingRecord record) {
    if (!beforeFromLine.hasRoom()) {
      return false;
    }
    record
        .indexKey()
        .ifPresent(
            key -> signature(record).ifPresent(each -> beforeFromLine.add(key.toString(), each)));
    return true;
  }

  /**
   * Returns the first line of the id, or else notes this one.
   *
   * @param isSent whether the line is sent if it is the first
   */
  Optional<First> add(OutgoingRecord record, long line, boolean isSent) {
    Optional<Long> signature = signature(record);
    if (signature.isEmpty()) {
      return Optional.empty();
    } else if (!firstLines.hasRoom()) {
      throw RepeatedIds.heapIsFull(line);
    }
    String key = record.indexKey().orElseThrow().toString();
    return beforeFromLine
        .find(key)
        .or(() -> firstLines.add(key, signature.get() | (isSent ? SENT : 0)))
        .map(number -> new First(number & ~SENT, (number & SENT) != 0));
  }

  /** Returns whether this command has sent the first line, and no cancel by id has followed. */
  static boolean follows(First first, Facts facts) {
    return first.wasSent()
        && facts.entries().stream()
            .noneMatch(
                each -> each.kind() == IndexEntry.EntryKind.REQUEST && each.scheduled().isEmpty());
  }

  /** Returns whether an earlier import has sent the first line, which still holds, but not this. */
  boolean isMissing(OutgoingRecord record, First first, Facts facts) {
    Predicate<IndexEntry> isThis = entry -> isEntryOf(record, entry);
    if (facts.entries().stream().anyMatch(isThis)) {
      return false;
    }
    List<IndexEntry> entries =
        (facts.isPartial() ? lookup.readAll(record.indexKey().orElseThrow()) : facts).entries();
    return entries.stream().noneMatch(isThis)
        && entries.stream()
            .filter(entry -> has(entry, first.signature()))
            .anyMatch(entry -> !lookup.hasRequestAfter(entries, entry.position()));
  }

  /** An export prints an overdue occurrence as a message. */
  private boolean isEntryOf(OutgoingRecord record, IndexEntry entry) {
    Instant due = record.fixedDue().orElseThrow();
    return has(entry, signature(due, record.isCancel()))
        || (entry.isSeries() && !entry.due().isAfter(due) && due.isBefore(wall.instant()));
  }

  private static boolean has(IndexEntry entry, long signature) {
    return entry.isDefinition()
        ? signature == SERIES
        : entry.scheduled().filter(id -> signature(id.due(), false) == signature).isPresent()
            || entry.movedFrom().filter(due -> signature(due, true) == signature).isPresent();
  }

  /** An even number by which the line's entry can be recognized; empty for a relative time. */
  private static Optional<Long> signature(OutgoingRecord record) {
    return record.isSeries()
        ? Optional.of(SERIES)
        : record.fixedDue().map(due -> signature(due, record.isCancel()));
  }

  private static long signature(Instant due, boolean isCancel) {
    return due.toEpochMilli() << 3 | (isCancel ? CANCEL : 0);
  }
}
