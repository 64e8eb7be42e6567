package io.delayline.relay.intake;

import io.delayline.model.SourceRecord;
import io.delayline.relay.headers.DecodedRecord;
import java.time.Duration;
import java.util.Optional;

/**
 * A feature's work on one record, which intake finishes before it routes the record. Only one
 * thread at a time uses a step.
 */
public interface IntakeStep {
  IntakeStep NONE = () -> false;

  /**
   * Starts the next piece of work without blocking. That work must end with {@link Context#proceed}
   * or {@link Context#retry}, after which intake calls this method again.
   *
   * @return false if no work remains, which is allowed only for an accepted message
   */
  boolean startNext();

  /** Intake has left the record to its partition's next owner. */
  default void abandon() {}

  /** What a step can do with its record. */
  interface Context {
    /** Returns the record, which has no key, value or headers while its payload is evicted. */
    SourceRecord source();

    DecodedRecord decoded();

    /**
     * Must be called before each piece of work, when its turn has come. Returns false if the
     * partition is being revoked, and the step must then call {@link #retry}.
     */
    default boolean tryBegin() {
      return true;
    }

    /** Keeps the record's offset uncommitted until the returned action has run. */
    default Runnable deferSettlement() {
      return () -> {};
    }

    /**
     * Lets intake evict the payload while the record waits. Intake reads it again when it is
     * needed.
     */
    default void allowEviction() {}

    /** Notes that the record waits for an unavailable table, so that intake reads on behind it. */
    default void markStalled() {}

    /**
     * Continues with what the record has become, or settles it if nothing is left. A step cannot
     * reject a record; only the decoder can.
     */
    void proceed(Optional<DecodedRecord> next);

    /** Starts the step again after a backoff. */
    void retry();

    /** Like {@link #retry}, for a step that knows how long it must wait. */
    default void retryAfter(Duration delay) {
      retry();
    }
  }
}
