package io.delayline.feature.requests.check;

import io.delayline.feature.requests.marker.MarkerPage;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.feature.requests.marker.MarkerRange;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.ThrottledException;
import io.delayline.runtime.ParallelCalls;
import io.delayline.runtime.Sleeper;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads several ranges page by page, and can continue after a failure. Used by one thread at a
 * time.
 */
public final class PageReader {
  /**
   * A read fails after this many consecutive throttled rounds without progress. Each round retries
   * for about a second.
   */
  private static final int MAX_THROTTLED_ROUNDS = 4;

  /** Consumes a page. */
  public interface Visitor {
    /** Returns what remains to be read of the page's range. */
    Optional<MarkerRange> visit(MarkerPage page);
  }

  private final Function<MarkerRange, MarkerPage> pages;
  private final Executor threads;
  private final Supplier<Sleeper> sleepers;
  private final List<MarkerRange> unread;
  private boolean hasReadPage;

  public PageReader(
      List<MarkerRange> ranges,
      Function<MarkerRange, MarkerPage> pages,
      Executor threads,
      Supplier<Sleeper> sleepers) {
    this.unread = new ArrayList<>(ranges);
    this.pages = pages;
    this.threads = threads;
    this.sleepers = sleepers;
  }

  public boolean isDone() {
    return unread.isEmpty();
  }

  /**
   * Reads the remaining pages, and repeats a throttled call unless it is for the first page. A
   * range with many pages is prone to throttling, because all replicas read its partition key. A
   * failure would return the waiting messages to the queue, whose backoff can outlast the read.
   */
  void readAll(Visitor visitor) {
    int throttledRounds = 0;
    while (!isDone()) {
      List<MarkerRange> before = List.copyOf(unread);
      try {
        readRound(visitor);
        throttledRounds = 0;
      } catch (ThrottledException e) {
        throttledRounds = unread.equals(before) ? throttledRounds + 1 : 0;
        if (throttledRounds == MAX_THROTTLED_ROUNDS || !hasReadPage) {
          throw e;
        }
      }
    }
  }

  /**
   * Reads a page of each of the first few unread ranges, in parallel. If a call fails, this method
   * throws after it has visited the other pages.
   */
  public void readRound(Visitor visitor) {
    List<MarkerRange> ranges = unread.stream().limit(MarkerPlace.SHARDS).toList();
    List<Supplier<MarkerPage>> results = readInParallel(ranges);
    @Nullable ServiceUnavailableException failure = null;
    for (int i = ranges.size() - 1; i >= 0; i--) {
      try {
        Optional<MarkerRange> rest = visitor.visit(results.get(i).get());
        hasReadPage = true;
        unread.remove(i);
        unread.addAll(i, rest.stream().toList());
      } catch (ServiceUnavailableException e) {
        failure = e;
      }
    }
    if (failure != null) {
      throw failure;
    }
  }

  /**
   * Reads one page of each range. Each returned supplier gives its page, or throws the failure of
   * its read.
   */
  private List<Supplier<MarkerPage>> readInParallel(List<MarkerRange> ranges) {
    if (ranges.size() == 1) {
      return List.of(read(ranges.getFirst()));
    }
    Supplier<MarkerPage> aborted =
        () -> {
          throw new ServiceUnavailableException("The read of cancel markers was aborted.");
        };
    try {
      return ParallelCalls.map(sleepers.get(), threads, ranges, this::read, aborted);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Collections.nCopies(ranges.size(), aborted);
    }
  }

  private Supplier<MarkerPage> read(MarkerRange range) {
    try {
      MarkerPage page = pages.apply(range);
      return () -> page;
    } catch (RuntimeException e) {
      return () -> {
        throw e;
      };
    }
  }
}
