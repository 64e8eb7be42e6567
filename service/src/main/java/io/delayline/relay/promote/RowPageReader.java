package io.delayline.relay.promote;

import io.delayline.model.RowPartitionKey;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.park.ParkedStore.StoredItem;
import io.delayline.relay.park.RowKey;
import io.delayline.runtime.Host;
import io.delayline.runtime.Tuning;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Reads a shard's rows second by second, starting at a cursor. Pages are bounded, because a crash
 * duplicates up to one page. Where rows are sparse, a page spans many seconds so that they share
 * SQS calls. An instance serves one assignment.
 */
final class RowPageReader {
  /** The maximum number of empty seconds to scan before the cursor is saved. */
  private static final int MAX_READS = 1_000;

  private static final int SHORT_PAGE_READS = 16;

  /** The maximum number of seconds read in parallel across an empty range. */
  private static final int MAX_STRIDE = 32;

  /** A row that is due within this many seconds needs that time to pass through the queue. */
  private static final int URGENT_SECONDS = 5;

  /** Even a page with an urgent row may take this long, because a further page costs two calls. */
  private static final Duration URGENT_PAGE_TIME = Duration.ofMillis(500);

  /** A row or a malformed item, with its key. */
  record KeyedItem(RowKey key, StoredItem stored) {}

  /**
   * The items of one page.
   *
   * @param next the position after the last item
   */
  record ShardPage(List<KeyedItem> items, Cursor next) {}

  private final ParkedStore store;
  private final ParallelRowProber prober;
  private final InstantSource wall;

  RowPageReader(ParkedStore store, Host host) {
    this.store = store;
    this.prober = new ParallelRowProber(store, host);
    this.wall = host.wall();
  }

  /**
   * Reads one page of rows due before the epoch second {@code end}. A failed read ends the page
   * early, so that the reads before it are not wasted.
   *
   * @throws ServiceUnavailableException if the first read fails
   */
  ShardPage read(int shard, Cursor from, long end, TickLease lease, boolean shortPage)
      throws InterruptedException {
    int maxReads = shortPage ? SHORT_PAGE_READS : MAX_READS;
    List<KeyedItem> found = new ArrayList<>();
    Cursor position = from;
    Instant start = wall.instant();
    long bytes = 0;
    int stride = 1;
    for (int reads = 0;
        reads < maxReads
            && position.second() < end
            && !isFull(found, bytes)
            && !delaysUrgentRow(found, position, start)
            && lease.mayContinue();
        reads += stride) {
      stride = reads > 0 && probesAhead(found, position) ? Math.min(MAX_STRIDE, 2 * stride) : 1;
      List<ParkedStore.RowPage> pages;
      try {
        pages = pages(shard, position, Math.min(end, position.second() + stride));
      } catch (ServiceUnavailableException e) {
        if (position.equals(from)) {
          throw e;
        }
        break;
      }
      for (ParkedStore.RowPage page : pages) {
        RowPartitionKey key = new RowPartitionKey(position.second(), shard);
        page.rows().forEach(row -> found.add(new KeyedItem(new RowKey(key, row.sortKey()), row)));
        bytes += page.rows().stream().mapToLong(RowPageReader::size).sum();
        position = after(position, page);
        if (page.next().isPresent() || isFull(found, bytes)) {
          break; // discards the read-ahead results for later seconds
        }
      }
    }
    return new ShardPage(found, position);
  }

  /**
   * Returns whether the next read should probe a longer range of seconds. A probe that finds a row
   * costs an extra read, so a gap after a row is probed only if the position is already overdue.
   */
  private boolean probesAhead(List<KeyedItem> found, Cursor position) {
    return found.isEmpty()
        || (position.second() > found.getLast().key().key().second() + 1
            && position.second() < wall.instant().getEpochSecond());
  }

  private List<ParkedStore.RowPage> pages(int shard, Cursor from, long end)
      throws InterruptedException {
    RowPartitionKey key = new RowPartitionKey(from.second(), shard);
    if (!prober.isKnownEmpty(key) && (end - from.second() == 1 || !from.after().isEmpty())) {
      return List.of(store.read(key, Optional.of(from.after()).filter(after -> !after.isEmpty())));
    }
    return prober.read(
        LongStream.range(from.second(), end)
            .mapToObj(second -> new RowPartitionKey(second, shard))
            .toList());
  }

  /**
   * An urgent row must not wait for the reads of seconds that are not urgent. After an outage,
   * hundreds of those lie before the frontier.
   */
  private boolean delaysUrgentRow(List<KeyedItem> found, Cursor position, Instant pageStart) {
    Instant now = wall.instant();
    long urgentUntil = now.getEpochSecond() + URGENT_SECONDS;
    return !found.isEmpty()
        && found.getFirst().key().key().second() <= urgentUntil
        && position.second() > urgentUntil
        && now.isAfter(pageStart.plus(URGENT_PAGE_TIME));
  }

  private static boolean isFull(List<KeyedItem> found, long bytes) {
    return found.size() >= Tuning.PAGE_ROWS || bytes >= Tuning.PAGE_BYTES;
  }

  private static Cursor after(Cursor position, ParkedStore.RowPage page) {
    return page.next()
        .map(last -> new Cursor(position.second(), last))
        .orElse(Cursor.at(position.second() + 1));
  }

  private static long size(StoredItem stored) {
    return switch (stored) {
      case ParkedStore.StoredRow(String key, var bundle) -> bundle.size();
      case ParkedStore.MalformedItem(String key, byte[] content, String why) -> content.length;
    };
  }
}
