package io.delayline.relay.checkpoint;

import java.util.Comparator;

/**
 * The promotion progress of one shard: every row before it has been sent to the delay queue.
 *
 * @param second epoch seconds
 * @param after the sort key of the last promoted row of that second; empty if there is none
 */
public record Cursor(long second, String after) implements Comparable<Cursor> {
  private static final Comparator<Cursor> ORDER =
      Comparator.comparingLong(Cursor::second).thenComparing(Cursor::after);

  /** The position before the first row of a second. */
  public static Cursor at(long second) {
    return new Cursor(second, "");
  }

  @Override
  public int compareTo(Cursor other) {
    return ORDER.compare(this, other);
  }
}
