package io.delayline.ops.query.pending;

import io.delayline.model.PrintableText;
import io.delayline.model.RowPartitionKey;
import io.delayline.order.RecordPosition;
import java.time.Instant;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The position of a message in a listing, written {@code SECOND:INDEX:PLACE}. Within a due second,
 * positions follow the order of the rows, so that a page need not read all rows of a burst.
 *
 * @param second the due second
 * @param place the row, or a text that sorts after all rows
 * @param index the number of the message in its row
 */
record PendingCursor(long second, String place, int index) implements Comparable<PendingCursor> {

  static final PendingCursor FIRST = before(0);

  /** Gives all shard numbers the same length. */
  private static final int SHARD_BASE = 10_000;

  private static final Comparator<PendingCursor> ORDER =
      Comparator.comparingLong(PendingCursor::second)
          .thenComparing(PendingCursor::place)
          .thenComparingInt(PendingCursor::index);

  private static final Pattern FORM =
      Pattern.compile("(\\d{1,12}):(\\d{1,9}):(.{0,1100})", Pattern.DOTALL);

  static PendingCursor before(long second) {
    return new PendingCursor(second, "", 0);
  }

  static String placeOf(RowPartitionKey key, String sortKey) {
    return key.second() + "#" + (SHARD_BASE + key.shard()) + "/" + sortKey;
  }

  /** Returns the position of a message that was not found in a row. */
  static PendingCursor afterRows(Instant due, RecordPosition record) {
    return new PendingCursor(due.getEpochSecond(), "~" + record.sortKey(), 0);
  }

  static PendingCursor parse(String text) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          PrintableText.quoted(text) + " is not a page token. Use the token of the previous page.");
    }
    return new PendingCursor(
        Long.parseLong(parts.group(1)), parts.group(3), Integer.parseInt(parts.group(2)));
  }

  boolean isBefore(PendingCursor other) {
    return compareTo(other) < 0;
  }

  @Override
  public int compareTo(PendingCursor other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return second + ":" + index + ":" + place;
  }
}
