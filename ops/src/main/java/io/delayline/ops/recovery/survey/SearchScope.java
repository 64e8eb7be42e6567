package io.delayline.ops.recovery.survey;

import io.delayline.model.SliceReference;
import io.delayline.ops.recovery.context.SourceReader;
import io.delayline.relay.park.RowKey;
import java.time.Instant;
import java.util.Optional;

/** Decides which rows and records prove that a message is still stored. Thread-safe. */
public sealed interface SearchScope {
  /** Whether promotion reads the row after the damage. */
  boolean holds(RowKey row);

  /** Whether intake reads the record after the damage. */
  boolean holds(SourceReader.TopicRecord record);

  /** The search leaves out the messages that are due later. */
  default Instant dueUntil() {
    return Instant.MAX;
  }

  /** The timestamp from which the search reads the delay topics; empty for all their records. */
  default Optional<Instant> writtenFrom() {
    return Optional.empty();
  }

  /** Whether the search includes all messages of this promoted slice, whenever they are due. */
  default boolean isLost(SliceReference slice) {
    return false;
  }

  /** No replica runs, so the next one continues exactly at the cursors and the offsets. */
  record Stopped(PromotionStart start) implements SearchScope {
    @Override
    public boolean holds(RowKey row) {
      return start.willPromote(row);
    }

    @Override
    public boolean holds(SourceReader.TopicRecord record) {
      return !record.settled();
    }
  }

  /**
   * The scope while replicas run. Cursors and offsets then prove nothing, because a running replica
   * moves them only after its sends.
   */
  record Running(LostQueue loss, Instant dueUntil, Optional<Instant> writtenFrom)
      implements SearchScope {
    @Override
    public boolean holds(RowKey row) {
      return loss.isPromotedAfterLoss(row);
    }

    @Override
    public boolean holds(SourceReader.TopicRecord record) {
      return loss.isReadAfterLoss(record.source());
    }

    @Override
    public boolean isLost(SliceReference slice) {
      return loss.isLost(slice);
    }
  }
}
