package io.delayline.feature.requests.index;

import io.delayline.model.RecordOrigin;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The requests that were applied ahead of unread messages of their partition, and have no result
 * yet. Such a request does not report "not found", because its message may be among the unread
 * ones. The result is reported when that message is indexed. Thread-safe.
 */
public final class UnansweredRequests {
  /**
   * The maximum number of tracked requests, at about 400 bytes each. A further request gets no
   * event if it finds no message.
   */
  private static final int MAX_ENTRIES = 20_000;

  /** A request that intake reads again takes about 100 bytes. */
  private static final int MAX_DEFERRED = 100_000;

  private static final Comparator<RecordOrigin> BY_OFFSET =
      Comparator.comparing(RecordOrigin::topic)
          .thenComparingInt(RecordOrigin::partition)
          .thenComparingLong(RecordOrigin::offset);

  private final NavigableSet<RecordOrigin> deferred = new TreeSet<>(BY_OFFSET);
  private final NavigableMap<RecordOrigin, IndexEntry> readAhead = new TreeMap<>(BY_OFFSET);
  private final NavigableMap<RecordOrigin, Runnable> postponed = new TreeMap<>(BY_OFFSET);
  private final Consumer<IndexEntry> reportNotFound;

  UnansweredRequests(Consumer<IndexEntry> reportNotFound) {
    this.reportNotFound = reportNotFound;
  }

  /**
   * Adds a request that intake will read again. Call it before the request starts. The caller
   * limits the number of such requests with {@link #hasRoom}.
   */
  public synchronized void addDeferred(IndexOperation request) {
    request.withholdNotFound();
    deferred.add(request.entry().position().origin());
  }

  public synchronized boolean hasRoom() {
    return deferred.size() < MAX_DEFERRED;
  }

  /** Adds a request that intake will not read again. Call it before the request starts. */
  public synchronized void addReadAhead(IndexOperation request) {
    request.withholdNotFound();
    if (readAhead.size() < MAX_ENTRIES) {
      readAhead.put(request.entry().position().origin(), request.entry());
    }
  }

  /**
   * Adds a request by due time, which no message answers. Returns false if there is no room.
   *
   * @param answer runs once the earlier records of the partition are settled, and must not block
   */
  public synchronized boolean postpone(RecordOrigin request, Runnable answer) {
    boolean hasRoom = postponed.size() < MAX_ENTRIES;
    if (hasRoom) {
      postponed.put(request, answer);
    }
    return hasRoom;
  }

  /** Returns whether the request had no result. If so, the caller must report one. */
  public synchronized boolean remove(IndexEntry request) {
    RecordOrigin origin = request.position().origin();
    return deferred.remove(origin) || readAhead.remove(origin) != null;
  }

  /** Reports the results of a partition's requests below its first unsettled record. */
  public void reportBelow(RecordOrigin unsettled) {
    removeBelow(unsettled).forEach(Runnable::run);
  }

  /** Drops the requests of a partition that this replica no longer owns. */
  public void forget(String delayTopic, int partition) {
    var _ = removeBelow(new RecordOrigin(delayTopic, partition, Long.MAX_VALUE));
  }

  private synchronized List<Runnable> removeBelow(RecordOrigin end) {
    var start = new RecordOrigin(end.topic(), end.partition(), 0);
    deferred.subSet(start, end).clear();
    List<Runnable> answers = new ArrayList<>(postponed.subMap(start, end).values());
    postponed.subMap(start, end).clear();
    Map<RecordOrigin, IndexEntry> passed = readAhead.subMap(start, end);
    passed.values().forEach(request -> answers.add(() -> reportNotFound.accept(request)));
    passed.clear();
    return answers;
  }
}
