package io.delayline.ops.source.table;

import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.ThrottledException;
import io.delayline.runtime.Host;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import software.amazon.awssdk.services.dynamodb.model.ScanResponse;

/**
 * Adapts the concurrency and the page size of a table's scans to its capacity and to the network.
 * Throttling or a timeout halves both, and each page that arrives raises them. Latency alone lowers
 * nothing, because a distant table needs many calls at once.
 *
 * <p>The concurrency starts at one. DynamoDB charges a page after reading it, so a full page for
 * each segment could throttle a small table for half an hour. Thread-safe.
 */
final class ScanPacer {

  /** A parsed item takes 1 KB of heap, even if it is small, and each segment holds a page. */
  private static final int MAX_PAGE_ITEMS = 1_024;

  /** Each page is rounded up to 4 KB, so throttling must not make pages much smaller than 64 KB. */
  private static final int THROTTLED_PAGE_FRACTION = 16;

  /** A page that is this fast still arrives in time if the concurrency doubles. */
  private static final Duration FAST_PAGE = Duration.ofSeconds(1);

  private final Host host;
  private final List<Sleeper> waiting = new ArrayList<>();
  private double concurrency = 1;
  private int running;
  private int pageItems = MAX_PAGE_ITEMS;
  private int largestPage;
  private long lowerings;

  /** The state in which a call started. */
  private record Start(int pageItems, long lowerings, long nanos) {}

  ScanPacer(Host host) {
    this.host = host;
  }

  /**
   * Waits for its turn, and reads one page.
   *
   * @param call takes the highest number of items
   */
  ScanResponse read(IntFunction<ScanResponse> call) {
    awaitTurn();
    Start start = start();
    try {
      ScanResponse page = call.apply(start.pageItems());
      raise(start, page.items().size());
      return page;
    } catch (ServiceUnavailableException e) {
      if (e instanceof ThrottledException || BulkRetrier.isTimeout(e)) {
        lower(start, e instanceof ThrottledException);
      }
      throw e;
    } finally {
      endTurn();
    }
  }

  private void awaitTurn() {
    Sleeper sleeper = host.newSleeper();
    try {
      while (!takeTurnOrEnqueue(sleeper)) {
        sleeper.sleep(Duration.ofHours(1)); // until a call ends
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ServiceUnavailableException("The scan was interrupted.", e);
    }
  }

  private synchronized boolean takeTurnOrEnqueue(Sleeper sleeper) {
    if (running >= (int) concurrency) {
      waiting.add(sleeper);
      return false;
    }
    running++;
    return true;
  }

  private synchronized void endTurn() {
    running--;
    waiting.forEach(Sleeper::wake);
    waiting.clear();
  }

  private synchronized Start start() {
    return new Start(pageItems, lowerings, host.nanos().getAsLong());
  }

  private synchronized void raise(Start start, int items) {
    boolean fast = host.nanos().getAsLong() - start.nanos() < FAST_PAGE.toNanos();
    concurrency =
        Math.min(TableMaintenance.SEGMENTS, concurrency + (fast ? 1 : 0.25 / concurrency));
    largestPage = Math.max(largestPage, items);
    if (items >= pageItems) {
      pageItems = Math.min(MAX_PAGE_ITEMS, pageItems + pageItems / (fast ? 4 : 16) + 1);
    }
  }

  /**
   * Halves the concurrency and the page size after a failed call. Concurrent calls tend to fail
   * together, so their failures count only once.
   */
  private synchronized void lower(Start start, boolean throttled) {
    if (start.lowerings() == lowerings) {
      lowerings++;
      concurrency = Math.max(1, concurrency / 2);
      int half = (largestPage == 0 ? pageItems : Math.min(pageItems, largestPage)) / 2;
      pageItems = Math.max(half, 1 + (throttled ? largestPage / THROTTLED_PAGE_FRACTION : 0));
    }
  }
}
