package io.delayline.ops.action.send;

import io.delayline.feature.requests.index.IndexKey;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** What the id index knows about the ids of an input. A failure throws as the table does. */
public interface IdLookup {
  /** What an id has to replace. */
  enum Waiting {
    NOTHING,
    MESSAGE,
    SERIES,
    /** A replacement would leave only one of them. */
    SEVERAL_MESSAGES,
    /** A replacement could come too late, and both messages would arrive. */
    ALMOST_DUE
  }

  /**
   * What is known about one id.
   *
   * @param isKnown whether the id has had a message or a request
   * @param dueTimes those of its latest messages, whatever has become of them
   * @param waiting {@link Waiting#NOTHING} unless it was asked for
   */
  record Facts(boolean isKnown, Set<Instant> dueTimes, Waiting waiting) {}

  boolean isIndexed(String target);

  /** Returns the facts in the order of the keys. */
  List<Facts> read(List<IndexKey> keys, boolean needsWaiting);
}
