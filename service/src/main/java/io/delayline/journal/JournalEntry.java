package io.delayline.journal;

import java.time.Instant;
import java.util.Map;
import java.util.Set;

/** Something that happened at about the time {@link #at}. */
public sealed interface JournalEntry {
  Instant at();

  /**
   * A replica has started with other settings than the previous one.
   *
   * @param values by variable name; only those that are set, and that describe the installation
   * @param isNewTable whether no replica had used the table before
   */
  record Settings(Instant at, Map<String, String> values, boolean isNewTable)
      implements JournalEntry {}

  /** Intake has read a record with this timestamp, which was more than a minute old. */
  record Lag(Instant at, Instant oldest) implements JournalEntry {}

  /** Records that are due beyond the delay queue's range went to SQS instead of the table. */
  record Overflow(Instant at) implements JournalEntry {}

  /** All records of the mixed slices with these checksums have a new owner. */
  record Regrouped(Instant at, Set<String> checksums) implements JournalEntry {}

  /** A recovery has taken purge rules from a copy, which may lack later purges and undos. */
  record PurgesRestored(Instant at) implements JournalEntry {}
}
