package io.delayline.feature.requests.check;

import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.MarkerGroup;
import io.delayline.feature.requests.marker.MarkerIndex;
import io.delayline.feature.requests.marker.MarkerPack;
import io.delayline.feature.requests.marker.MarkerPage;
import io.delayline.feature.requests.marker.MarkerRange;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The effective markers of some ranges, which are read once if they fit in memory. The first read
 * skips each large {@link MarkerGroup}, which is read only if a message of its owner needs it. A
 * failed read keeps its pages, and the next one continues it. Thread-safe.
 */
final class MarkerCache {
  /** The heap of a decoded marker with its share of {@link MarkerCandidates}. */
  private static final int DECODED_BYTES = 320;

  private final MarkerSource source;
  private final List<MarkerRange> ranges;
  private final LongPredicate isWanted;
  private final Part common;

  /** Used only by the thread that reads the common part. */
  private final Map<MarkerGroup.Owner, List<MarkerRange>> skipped = new LinkedHashMap<>();

  private final Map<CancelKey, CancelledMessages> decoded = new ConcurrentHashMap<>();
  private volatile List<Part> groups = List.of();
  private volatile boolean isEvicted;
  private volatile boolean isTooLarge;

  /**
   * @param isWanted selects markers by their due epoch second
   */
  MarkerCache(MarkerSource source, List<MarkerRange> ranges, LongPredicate isWanted) {
    this.source = source;
    this.ranges = ranges;
    this.isWanted = isWanted;
    this.common = new Part(source.newReader(ranges), null);
  }

  /** Returns everything but the skipped groups. */
  Part common() {
    return common;
  }

  /** Returns the parts that can have markers of a subject, as far as they are known yet. */
  private List<Part> partsOf(CancelKey subject) {
    if (groups.isEmpty()) {
      return List.of(common);
    }
    return Stream.concat(Stream.of(common), groups.stream())
        .filter(part -> part.owner == null || part.owner.includes(subject))
        .toList();
  }

  boolean hasGroupOf(CancelKey subject) {
    return !groups.isEmpty() && partsOf(subject).size() > 1;
  }

  /** Returns the next part that must be read for a subject. */
  Optional<Part> unreadPartOf(CancelKey subject) {
    if (!common.isRead()) {
      return Optional.of(common);
    }
    for (Part part : partsOf(subject)) {
      if (!part.isRead()) {
        return Optional.of(part);
      }
    }
    return Optional.empty();
  }

  /** Returns whether the ranges were read, and had no wanted marker and no skipped group. */
  boolean isEmpty() {
    MarkerIndex index = common.index;
    return common.isRead() && groups.isEmpty() && index != null && index.bytes() == 0;
  }

  /**
   * Returns the indexes that have the markers of a subject whose parts are read, or empty if this
   * cache is evicted.
   */
  Optional<List<MarkerIndex>> indexesOf(CancelKey subject) {
    source.memory().onUse(this);
    List<MarkerIndex> indexes = new ArrayList<>(1);
    for (Part part : partsOf(subject)) {
      MarkerIndex index = part.index;
      if (index == null) {
        return Optional.empty();
      }
      indexes.add(index);
    }
    return isEvicted ? Optional.empty() : Optional.of(indexes);
  }

  /**
   * Returns indexes with at least the markers of some subjects, and scans the caches that are
   * evicted. A marker may have moved on since the later caches were read, so those are scanned too.
   *
   * @param caches in the order in which markers move, with all parts of the subjects read
   * @param subjects of one target and second
   */
  static List<MarkerIndex> read(List<MarkerCache> caches, List<CancelKey> subjects) {
    List<MarkerIndex> indexes = new ArrayList<>();
    boolean isScanning = false;
    for (MarkerCache cache : caches) {
      Optional<List<MarkerIndex>> cached = cache.indexesOf(subjects.getFirst());
      isScanning |= cached.isEmpty();
      indexes.addAll(isScanning ? List.of(cache.scan(subjects)) : cached.orElseThrow());
    }
    return indexes;
  }

  /** Packs allow no lookup by key, so one scan serves all the subjects. */
  private MarkerIndex scan(List<CancelKey> subjects) {
    Set<CancelKey> wanted = new HashSet<>(subjects);
    CancelKey any = subjects.getFirst();
    var found = new MarkerIndex();
    List<MarkerRange> scanned =
        lacksSingleMarkersOf(any) ? List.of(MarkerRange.packsOf(any.shard())) : ranges;
    (hasGroupOf(any) ? source.newBulkReader(scanned) : source.newReader(scanned))
        .readAll(page -> {
          var ofPage = new MarkerIndex();
          source.addTo(ofPage, page, second -> second == any.due().getEpochSecond());
          wanted.forEach(subject -> ofPage.markersOf(subject).forEach(found::add));
          return source
              .largeGroupAtEnd(page)
              .filter(group -> !group.owner().includes(any))
              .map(group -> page.next().orElseThrow().skipTo(group.end()))
              .orElse(page.next());
        });
    return found;
  }

  /** Returns whether there are so many single markers that they must be looked up by key. */
  boolean lacksSingleMarkersOf(CancelKey subject) {
    return groups.isEmpty()
        ? common.lacksSingleMarkers
        : partsOf(subject).stream().anyMatch(part -> part.lacksSingleMarkers);
  }

  /**
   * Decodes a subject's markers. Keeps the result if there are many, because the subject then has
   * about as many messages. One subject may take at most a quarter of the memory.
   */
  CancelledMessages decoded(CancelKey subject, Supplier<CancelledMessages> decode) {
    CancelledMessages kept = decoded.isEmpty() ? null : decoded.get(subject);
    if (kept != null) {
      return kept;
    }
    CancelledMessages cancels = decode.get();
    long bytes = (long) cancels.markers().size() * DECODED_BYTES;
    if (cancels.hasManyMarkers()
        && bytes <= source.limits().cacheBytes() / 4
        && decoded.putIfAbsent(subject, cancels) == null) {
      source.memory().onGrowth(this, bytes);
      if (isEvicted) {
        decoded.clear();
      }
    }
    return cancels;
  }

  /** Frees the memory. Lookups that are under way continue by scanning. */
  void evict() {
    isTooLarge = common.isReading || groups.stream().anyMatch(part -> part.isReading);
    isEvicted = true;
    decoded.clear();
    common.index = null;
    groups.forEach(part -> part.index = null);
  }

  boolean isEvicted() {
    return isEvicted;
  }

  /**
   * Returns whether some caches were evicted, and reading all again beats scanning because they
   * fit.
   */
  static boolean shouldBeReplaced(List<MarkerCache> caches) {
    boolean isAnyEvicted = false;
    for (MarkerCache cache : caches) {
      if (cache.isTooLarge) {
        return false;
      }
      isAnyEvicted |= cache.isEvicted;
    }
    return isAnyEvicted;
  }

  /** The common part of the ranges, or the skipped groups of one owner. */
  final class Part {
    private final PageReader reader;
    private final MarkerGroup.@Nullable Owner owner;
    private final SingleFlight reads = new SingleFlight(source.sleepers());
    private int singleMarkers;
    private long countedBytes;
    private volatile @Nullable MarkerIndex index = new MarkerIndex();
    private volatile boolean lacksSingleMarkers;
    private volatile boolean isReading;
    private volatile boolean isComplete;

    private Part(PageReader reader, MarkerGroup.@Nullable Owner owner) {
      this.reader = reader;
      this.owner = owner;
    }

    boolean isGroup() {
      return owner != null;
    }

    private boolean isRead() {
      return isComplete || isEvicted;
    }

    /** Blocks until this part is read, or its cache is evicted. */
    void read() {
      reads.runUntil(this::isRead, this::readPages);
    }

    private void readPages() {
      isReading = true;
      try {
        reader.readAll(this::add);
      } finally {
        isReading = false;
      }
      if (!isGroup()) {
        groups =
            skipped.entrySet().stream()
                .map(each -> new Part(source.newBulkReader(each.getValue()), each.getKey()))
                .toList();
      }
      isComplete = true;
    }

    private Optional<MarkerRange> add(MarkerPage page) {
      MarkerIndex growing = index;
      if (growing != null) {
        source.addTo(growing, page, isWanted);
        source.memory().onGrowth(MarkerCache.this, growing.bytes() - countedBytes);
        countedBytes = growing.bytes();
        singleMarkers += page.markers().size();
      }
      return isEvicted ? Optional.empty() : page.next().flatMap(rest -> continueAfter(page, rest));
    }

    private Optional<MarkerRange> continueAfter(MarkerPage page, MarkerRange rest) {
      Optional<MarkerGroup> group = isGroup() ? Optional.empty() : source.largeGroupAtEnd(page);
      if (group.isPresent()) {
        skipped
            .computeIfAbsent(group.get().owner(), _ -> new ArrayList<>())
            .add(rest.restOf(group.get()));
        return rest.skipTo(group.get().end());
      }
      boolean endsInSingleMarkers = page.packs().isEmpty() && !page.markers().isEmpty();
      if (endsInSingleMarkers && singleMarkers >= source.limits().singleMarkers()) {
        lacksSingleMarkers = true;
        return rest.skipTo(MarkerPack.SORT_KEY_PREFIX);
      }
      return Optional.of(rest);
    }
  }
}
