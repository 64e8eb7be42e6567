package io.delayline.feature.installation;

import io.delayline.feature.tier.ReferenceRowFactory;
import io.delayline.feature.tier.SliceSchedule;
import io.delayline.model.RowPartitionKey;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.park.ParkedStore;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Searches a table for waiting items that a setting would hide. The relay may not scan, so the
 * search queries the keys of the due times in the backlog counts, earliest first, up to a limit.
 *
 * @param settings those under which the items were written
 */
record TableSearch(InstallationTable table, InstallationSettings settings, InstantSource wall) {
  static final int MAX_KEYS = 2_000;
  private static final int CONCURRENT_READS = 16;

  /** The backlog counts omit the records that were due within a minute when they were read. */
  private static final int UNCOUNTED_SECONDS = 62;

  enum SearchResult {
    FOUND,
    NONE,
    TOO_MANY_KEYS
  }

  /**
   * Returns the first epoch second whose messages may be undelivered. It is the current second, or
   * an earlier one if the replicas have been stopped.
   */
  long firstWaitingSecond() {
    Instant now = wall.instant();
    return table
        .checkpoints()
        .frontier()
        .map(frontier -> TableActivity.nextTick(frontier.second(), settings, now))
        .filter(now::isAfter)
        .orElse(now)
        .getEpochSecond();
  }

  private LongStream dueSecondsFrom(long from) {
    return LongStream.concat(
        LongStream.range(from, from + UNCOUNTED_SECONDS), table.dueSecondsFrom(from));
  }

  /** Whether the search finds a row that refers to a slice in S3 and has not been promoted. */
  boolean hasSliceRows() {
    Optional<Frontier> frontier = table.checkpoints().frontier();
    if (frontier.isEmpty()) {
      return false;
    }
    long from = frontier.get().second();
    LongStream seconds =
        LongStream.concat(mixedSeconds(from), table.dueSecondsFrom(from).map(this::windowOf))
            .filter(second -> second >= from);
    Optional<String> afterInlineRows = Optional.of(ReferenceRowFactory.SORT_KEY_PREFIX);
    return search(keys(seconds, frontier.get()), key -> hasRow(key, afterInlineRows, _ -> true))
        == SearchResult.FOUND;
  }

  /**
   * Searches the rows that can hold a message which is due in or after this epoch second.
   *
   * @param wanted is called by several threads
   */
  SearchResult rows(long from, Predicate<ParkedStore.StoredItem> wanted) {
    Optional<Frontier> frontier = table.checkpoints().frontier();
    if (frontier.isEmpty()) {
      return SearchResult.NONE;
    }
    LongStream seconds =
        LongStream.concat(
            mixedSeconds(frontier.get().second()),
            dueSecondsFrom(from).flatMap(due -> LongStream.of(windowOf(due), due)));
    return search(keys(seconds, frontier.get()), key -> hasRow(key, Optional.empty(), wanted));
  }

  private boolean hasRow(
      RowPartitionKey key, Optional<String> start, Predicate<ParkedStore.StoredItem> wanted) {
    Optional<String> after = start;
    do {
      ParkedStore.RowPage page = table.rows().read(key, after);
      if (page.rows().stream().anyMatch(wanted)) {
        return true;
      }
      after = page.next();
    } while (after.isPresent());
    return false;
  }

  /** The seconds under which slices wait to be regrouped. */
  private LongStream mixedSeconds(long frontier) {
    long length = new SliceSchedule(settings.limits(), wall).windowSeconds();
    long margin = settings.tickPeriod().plus(settings.limits().lead().multipliedBy(2)).toSeconds();
    return LongStream.rangeClosed(frontier, frontier + margin + 2 * length)
        .map(second -> windowOf(second) + length - 1);
  }

  private long windowOf(long second) {
    return new SliceSchedule(settings.limits(), wall).windowOf(Instant.ofEpochSecond(second));
  }

  private static Stream<RowPartitionKey> keys(LongStream seconds, Frontier frontier) {
    return seconds
        .distinct()
        .boxed()
        .flatMap(second ->
            IntStream.range(0, frontier.shards())
                .mapToObj(shard -> new RowPartitionKey(second, shard)));
  }

  private static SearchResult search(
      Stream<RowPartitionKey> candidates, Predicate<RowPartitionKey> hasItem) {
    List<RowPartitionKey> keys = candidates.limit(MAX_KEYS + 1).toList();
    if (keys.stream()
        .gather(Gatherers.windowFixed(CONCURRENT_READS))
        .anyMatch(group ->
            group.stream()
                .gather(Gatherers.mapConcurrent(CONCURRENT_READS, hasItem::test))
                .toList()
                .contains(true))) {
      return SearchResult.FOUND;
    }
    return keys.size() > MAX_KEYS ? SearchResult.TOO_MANY_KEYS : SearchResult.NONE;
  }
}
