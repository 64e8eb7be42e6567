package io.delayline.feature.backlog;

import io.delayline.model.ServiceUnavailableException;
import java.util.List;
import java.util.TreeMap;

/** An in-memory {@link BacklogStore}. */
public final class FakeBacklogStore implements BacklogStore {
  private final TreeMap<Long, BacklogMinute> minutes = new TreeMap<>();
  private boolean unavailable;
  private int writes;

  synchronized void unavailable(boolean value) {
    unavailable = value;
  }

  public synchronized void clear() {
    minutes.clear();
  }

  /** The number of successful writes. */
  synchronized int writes() {
    return writes;
  }

  @Override
  public synchronized void add(List<BacklogMinute> more) {
    check();
    if (more.stream().mapToLong(minute -> BacklogMinute.hour(minute.start())).distinct().count()
        != 1) {
      throw new AssertionError("not the minutes of one hour: " + more);
    }
    writes++;
    more.forEach(minute -> minutes.merge(minute.start(), minute, BacklogMinute::plus));
  }

  @Override
  public synchronized List<BacklogMinute> read(long from, long to) {
    check();
    return minutes.tailMap(BacklogMinute.hour(from)).values().stream()
        .takeWhile(minute -> BacklogMinute.hour(minute.start()) <= to)
        .filter(minute -> minute.records() > 0)
        .toList();
  }

  private void check() {
    if (unavailable) {
      throw new ServiceUnavailableException("the table is unavailable");
    }
  }
}
