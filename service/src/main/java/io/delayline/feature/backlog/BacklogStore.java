package io.delayline.feature.backlog;

import java.util.List;

/**
 * The port for the counts of accepted records by due minute, shared by all replicas. Counts are
 * never decremented: due records are delivered, so the future minutes are the backlog.
 */
public interface BacklogStore {
  /**
   * Adds to the counts of one or more distinct minutes of the same hour.
   *
   * @throws io.delayline.model.ServiceUnavailableException if the write fails; it may still have
   *     been applied
   */
  void add(List<BacklogMinute> minutes);

  /**
   * Returns the counts in order, for the whole hours from one epoch second to another, inclusive. A
   * minute without records is left out. The read is eventually consistent and may miss the last
   * second's writes.
   *
   * @throws io.delayline.model.ServiceUnavailableException if the read fails
   */
  List<BacklogMinute> read(long from, long to);
}
