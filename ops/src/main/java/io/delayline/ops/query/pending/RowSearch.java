package io.delayline.ops.query.pending;

import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.codec.NewerBundleVersionException;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.tier.SliceSchedule;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SliceReference;
import io.delayline.ops.base.ConcurrentReads;
import io.delayline.ops.base.Lazy;
import io.delayline.ops.fact.stored.BundleReader;
import io.delayline.ops.fact.stored.SliceLocator;
import io.delayline.ops.fact.stored.StoredMessages;
import io.delayline.ops.fact.stored.TableScanner;
import io.delayline.ops.source.table.TableMaintenance;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.park.RowKey;
import io.delayline.runtime.Tuning;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Offers the messages of the table's rows, whether they are promoted or not. It queries each second
 * and shard of the range, or scans the table if that takes fewer read units.
 */
final class RowSearch {

  /** Estimating the cost of a scan is not worth it for so few queries. */
  private static final long FEW_QUERIES = 500;

  private static final long MAX_INTERACTIVE_UNITS = 2_000;
  private static final int UNIT_BYTES = 4_096;

  /** What a row and an index entry add to a record. */
  private static final int ITEM_BYTES = 300;

  /** How long a mixed slice may have waited for S3. A recovery assumes the same. */
  private static final Duration LONGEST_OUTAGE = Duration.ofHours(4);

  /** A row that will be decoded at the latest when its messages are needed. */
  private record Row(
      String place,
      boolean isUntouched,
      boolean isOrdinarySlice,
      Supplier<List<DelayedMessage>> messages) {

    /** Any other row may expand to many MB, and waits its turn. */
    Row readAhead() {
      if (isOrdinarySlice) {
        var _ = messages.get();
      }
      return this;
    }
  }

  private final PendingSources sources;
  private final SearchRange range;
  private final CandidateCheck check;
  private final BundleReader bundles;
  private final Consumer<String> notes;
  private final Consumer<String> progress;
  private final SliceSchedule slices;
  private final long first;
  private final long end;
  private final int shards;

  /** The second of the first row whose mixed slice is read. */
  private long mixedFrom;

  /** When the mixed slices with these checksums were regrouped. */
  private final Map<String, Instant> regrouped = new HashMap<>();

  RowSearch(
      PendingSources sources,
      SearchRange range,
      CandidateCheck check,
      BundleReader bundles,
      Consumer<String> notes,
      Consumer<String> progress) {
    this.sources = sources;
    this.range = range;
    this.check = check;
    this.bundles = bundles;
    this.notes = notes;
    this.progress = progress;
    this.slices = sources.slices();
    this.first = range.from().getEpochSecond();
    this.end = range.to().getEpochSecond();
    this.shards = sources.progress().map(found -> found.snapshot().frontier().shards()).orElse(0);
  }

  /** Returns the due time before which all rows were read. */
  Instant run(PendingReader.Effort effort) {
    if (shards == 0) {
      return scan(); // No replica has run, or the checkpoint is lost.
    } else if (queriesBefore(end) <= FEW_QUERIES) {
      return query(LongUnaryOperator.identity(), effort.proceed());
    }
    List<BacklogMinute> counts =
        sources
            .stores()
            .backlog()
            .read(Math.min(first, range.now().getEpochSecond()), Long.MAX_VALUE);
    long scanUnits = scanUnits(counts);
    long likelyQueries = queriesBefore(secondAfter(effort.messages(), counts));
    if (effort.isInteractive() && Math.min(scanUnits, likelyQueries) > MAX_INTERACTIVE_UNITS) {
      notes.accept(
          "Messages that are not counted yet can be missing. 'delayline pending' lists all.");
      return query(countedSeconds(counts), effort.proceed());
    } else if (likelyQueries > scanUnits) {
      return scan();
    } else if (effort.isInteractive() || queriesBefore(end) <= 2 * scanUnits) {
      return query(LongUnaryOperator.identity(), effort.proceed());
    }
    // The counts know no filter, so queries get only as many units as a scan would take.
    Instant reached =
        query(
            LongUnaryOperator.identity(),
            time -> queriesBefore(time.getEpochSecond()) <= scanUnits);
    return reached.isBefore(range.to()) ? scan() : reached;
  }

  private long queriesBefore(long second) {
    return (Math.min(second, end) - first) * shards;
  }

  /** The table's reported size is hours old, and the counts lack what is no longer pending. */
  private long scanUnits(List<BacklogMinute> counts) {
    long counted =
        counts.stream().mapToLong(minute -> minute.bytes() + ITEM_BYTES * minute.records()).sum();
    return TableMaintenance.SEGMENTS
        + Math.max(counted, sources.table().maintenance().bytes()) / UNIT_BYTES;
  }

  /** Returns the second before which the counts have this many messages of the range. */
  private long secondAfter(long messages, List<BacklogMinute> counts) {
    long counted = 0;
    for (BacklogMinute minute : counts) {
      counted += minute.start() + 60 > first ? minute.records() - minute.cancelledRecords() : 0;
      if (counted >= messages) {
        return minute.start() + 60;
      }
    }
    return end;
  }

  /** Returns a function that rounds a second up to the next one in which messages are counted. */
  private LongUnaryOperator countedSeconds(List<BacklogMinute> counts) {
    SortedMap<Long, BacklogMinute> minutes = new TreeMap<>();
    counts.forEach(minute -> minutes.put(minute.start(), minute));
    return earliest ->
        minutes.tailMap(earliest - 59).values().stream()
            .flatMapToLong(BacklogMinute::dueSeconds)
            .filter(second -> second >= earliest)
            .findFirst()
            .orElse(end);
  }

  private Instant scan() {
    readRegroupings(LONGEST_OUTAGE);
    sources.withdrawals().allowScan();
    var items = new AtomicLong();
    var rows =
        new SmallSlices(
            bundles,
            (row, reader) -> select(row.key(), row.bundle(), reader).ifPresent(this::offer));
    try {
      // Few segments at once, because each holds a page and a slice.
      new TableScanner(sources.table().maintenance())
          .scan(
              BundleReader.MAX_CONCURRENT_SLICES,
              item -> {
                if (items.incrementAndGet() % 1_000 == 0) {
                  progress.accept("%,d items of the table read".formatted(items.get()));
                }
                visit(item, rows);
              });
      rows.flush();
    } catch (CancellationException _) {
      return range.from();
    }
    check.flush();
    return range.to();
  }

  private void visit(ScannedItem item, SmallSlices rows) {
    if (!check.wants(PendingCursor.FIRST)) {
      throw new CancellationException();
    } else if (item instanceof ScannedItem.Row row) {
      rows.add(row);
    } else if (item instanceof ScannedItem.MalformedRow(RowKey key)) {
      noteMalformed(key);
    }
  }

  private Instant query(LongUnaryOperator nextDue, Predicate<Instant> proceed) {
    readRegroupings(
        range.overflowSince().isPresent()
            ? LONGEST_OUTAGE
            : Duration.ofSeconds(2 * slices.windowSeconds()));
    var rows = new StoredMessages(sources.stores().parkedStore(), bundles);
    long second = nextRowSecond(Math.min(mixedFrom, slices.windowOf(range.from())), nextDue);
    while (check.wants(PendingCursor.before(second))) {
      List<RowPartitionKey> keys = new ArrayList<>();
      while (second < end && keys.size() < ConcurrentReads.MAX_READS) {
        for (int shard = 0; shard < shards; shard++) {
          keys.add(new RowPartitionKey(second, shard));
        }
        second = nextRowSecond(second + 1, nextDue);
      }
      sources.table().maintenance().awaitShare();
      Iterator<ParkedStore.RowPage> pages = ConcurrentReads.map(keys, this::firstPage).iterator();
      keys.forEach(key -> offer(key, rows.readFrom(key, pages.next())));
      check.flush();
      Instant reached = Instant.ofEpochSecond(second);
      progress.accept("due up to " + reached);
      if (second > first && check.wants(PendingCursor.before(second)) && !proceed.test(reached)) {
        return reached;
      }
    }
    return range.to();
  }

  /** Returns the next due second, or an earlier second that can have slices. */
  private long nextRowSecond(long earliest, LongUnaryOperator nextDue) {
    long due = nextDue.applyAsLong(Math.max(earliest, first));
    if (!sources.hasSlices()) {
      return due;
    }
    long window = slices.windowOf(Instant.ofEpochSecond(due));
    return Math.min(
        slices.nextMixedSecond(earliest), due < end && window >= earliest ? window : due);
  }

  private ParkedStore.RowPage firstPage(RowPartitionKey key) {
    return sources
        .stores()
        .parkedStore()
        .read(key, key.second() < first ? SliceLocator.AFTER_INLINE_ROWS : Optional.empty());
  }

  private void offer(RowPartitionKey key, Stream<ParkedStore.StoredItem> items) {
    items
        .takeWhile(item ->
            check.wants(
                new PendingCursor(key.second(), PendingCursor.placeOf(key, item.sortKey()), 0)))
        .flatMap(item -> {
          var rowKey = new RowKey(key, item.sortKey());
          if (item instanceof ParkedStore.StoredRow row) {
            return select(rowKey, row.bundle(), bundles).stream();
          }
          noteMalformed(rowKey);
          return Stream.empty();
        })
        .gather(Gatherers.mapConcurrent(BundleReader.MAX_CONCURRENT_SLICES, Row::readAhead))
        .forEach(this::offer);
  }

  private void offer(Row row) {
    check.offerRow(row.place(), row.messages().get(), row.isUntouched());
  }

  /** Returns empty unless the row can have a wanted message. */
  private Optional<Row> select(RowKey key, Bundle bundle, BundleReader reader) {
    Optional<SliceReference> slice = BundleReader.sliceOf(bundle);
    Instant firstDue = slice.map(SliceReference::firstDue).orElse(key.key().start());
    Instant lastDue = slice.map(SliceReference::lastDue).orElse(key.key().start());
    boolean isUntouched = isUntouched(key);
    String place = PendingCursor.placeOf(key.key(), key.sortKey());
    if (!range.contains(SearchRange.min(lastDue, range.to().minusNanos(1)), isUntouched)
        || !check.wants(new PendingCursor(firstDue.getEpochSecond(), place, 0))
        || (!isUntouched && slice.filter(each -> isReplaced(key, each)).isPresent())) {
      return Optional.empty();
    }
    boolean isOrdinarySlice =
        slice.filter(each -> each.footprint() <= Tuning.SLICE_FOOTPRINT).isPresent();
    return Optional.of(
        new Row(
            place, isUntouched, isOrdinarySlice, new Lazy<>(() -> decode(key, bundle, reader))));
  }

  private boolean isUntouched(RowKey key) {
    return sources.progress().stream()
        .noneMatch(found -> found.isPromoted(key.key(), key.sortKey()));
  }

  private void readRegroupings(Duration lookBack) {
    Instant since = range.stalledSince().minus(lookBack);
    mixedFrom = since.getEpochSecond();
    if (sources.hasSlices()) {
      sources
          .stores()
          .journal()
          .read(JournalEntry.Regrouped.class, since.minus(sources.queueRange()))
          .forEach(entry -> entry.checksums().forEach(slice -> regrouped.put(slice, entry.at())));
    }
  }

  /**
   * Returns whether other rows have a mixed slice's messages of the range. A regrouping writes no
   * row for the messages that are due soon, or that overflow.
   */
  private boolean isReplaced(RowKey key, SliceReference slice) {
    Instant at = regrouped.get(slice.checksum());
    return slices.isMixed(slice)
        && (key.key().second() < mixedFrom
            || (at != null
                && !range.mayHaveOverflowed()
                && at.plus(sources.queueRange())
                    .isBefore(SearchRange.max(range.from(), slice.firstDue()))));
  }

  private List<DelayedMessage> decode(RowKey key, Bundle bundle, BundleReader reader) {
    try {
      return reader.decode(bundle);
    } catch (NewerBundleVersionException | UnreadableBundleException _) {
      noteUnreadable(key);
      return List.of();
    }
  }

  private void noteMalformed(RowKey key) {
    if (range.contains(key.key().start(), isUntouched(key))) {
      noteUnreadable(key);
    }
  }

  private void noteUnreadable(RowKey key) {
    notes.accept(
        "A row of %1$s is unreadable; 'delayline inspect --row %1$s' shows why."
            .formatted(key.key()));
  }
}
