package io.delayline.ops.backlog;

import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.backlog.BacklogStore;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SliceReference;
import io.delayline.ops.client.ConcurrentReads;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.client.MessageView;
import io.delayline.ops.client.ParkedRowReader;
import io.delayline.ops.client.PromotionProgress;
import io.delayline.ops.client.SliceLocator;
import io.delayline.relay.park.ParkedStore.RowPage;
import io.delayline.relay.park.ParkedStore.StoredItem;
import io.delayline.runtime.Tuning;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PrimitiveIterator;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads one page of parked messages, ordered by second, shard and sort key. Every second and shard
 * costs a query, so a long range reads only the seconds that the backlog counts name.
 *
 * <p>The messages of a slice are listed at its row, which precedes their due times. Sorting them
 * would take all slices of a window for every page.
 */
final class PendingScan {
  private static final Duration DEFAULT_RANGE = Duration.ofHours(1);
  private static final long MAX_EXHAUSTIVE_SECONDS = 120;

  /** The parts of the table that a scan reads. */
  record TableSources(
      ParkedRowReader rows,
      Optional<SliceLocator> slices,
      BacklogStore counts,
      Predicate<DelayedMessage> willArrive,
      List<String> notes,
      Optional<PromotionProgress> progress) {}

  /** A row with its messages; none if it is unreadable. */
  private record DecodedRow(StoredItem row, Supplier<List<DelayedMessage>> messages) {}

  private final TableSources table;
  private final PendingFilter filter;
  private final Instant now;
  private final Instant from;
  private final Instant to;
  private final long endSecond;
  private final PendingCursor start;
  private final Set<String> notes = new LinkedHashSet<>();
  private PendingCursor position;
  private int remaining;

  PendingScan(
      TableSources table,
      PendingFilter filter,
      Optional<PendingCursor> after,
      int limit,
      Instant now) {
    this.table = table;
    this.filter = filter;
    this.now = now;
    long promoted = table.progress().map(PromotionProgress::promotedBefore).orElse(0L);
    Instant firstParked = Instant.ofEpochSecond(promoted > 0 ? promoted : now.getEpochSecond());
    from = Objects.requireNonNullElse(filter.from(), firstParked).truncatedTo(ChronoUnit.SECONDS);
    to = Objects.requireNonNullElse(filter.to(), from.plus(DEFAULT_RANGE));
    endSecond = to.minusNanos(1).getEpochSecond() + 1;
    start =
        after.orElse(
            PendingCursor.before(
                promoted > 0 ? promoted : Math.min(from.getEpochSecond(), now.getEpochSecond())));
    position = start;
    remaining = limit;
    notes.addAll(table.notes());
    Optional<Instant> fromS3 =
        table
            .slices()
            .map(slices -> Instant.ofEpochSecond(slices.queuedBefore(firstParked.getEpochSecond())))
            .filter(queued -> queued.isAfter(from) && queued.isAfter(firstParked));
    if (filter.from() == null || from.isBefore(firstParked) || fromS3.isPresent()) {
      notes.add(
          "Not listed: messages in SQS (due before %s%s)."
              .formatted(firstParked, fromS3.map(time -> "; from S3, " + time).orElse("")));
    }
  }

  /** Runs the scan, once per instance. It always advances before it consults {@code proceed}. */
  PendingPage run(Consumer<MessageView> sink, Predicate<Instant> proceed) {
    PrimitiveIterator.OfLong seconds = seconds().iterator();
    while (seconds.hasNext()) {
      List<RowPartitionKey> keys = nextKeys(seconds);
      Iterator<RowPage> pages = ConcurrentReads.map(keys, this::firstPage).iterator();
      for (RowPartitionKey key : keys) {
        if (!table
            .rows()
            .readFrom(key, pages.next())
            .filter(row -> isWanted(key, row))
            .gather(Gatherers.mapConcurrent(DeploymentClient.MAX_CONCURRENT_SLICES, this::decode))
            .allMatch(row -> visit(key, row, sink, proceed))) {
          return page(position.toString(), key.start());
        }
      }
      if (seconds.hasNext()) {
        position = PendingCursor.before(keys.getLast().second() + 1);
        if (!proceed.test(position.key().start())) {
          return page(position.toString(), position.key().start());
        }
      }
    }
    return page(null, to);
  }

  private PendingPage page(@Nullable String next, Instant searchedTo) {
    return new PendingPage(
        from,
        to,
        List.of(),
        next,
        next != null && searchedTo.isBefore(from) ? from : searchedTo,
        next == null && notes.isEmpty(),
        List.copyOf(notes));
  }

  /** Returns the seconds whose rows are read, in order. */
  private LongStream seconds() {
    long first = Math.max(start.key().second(), from.getEpochSecond());
    LongUnaryOperator nextDue = dueSeconds(first, endSecond);
    LongUnaryOperator next =
        second -> nextRowSecond(second, nextDue.applyAsLong(Math.max(second, first)));
    return LongStream.iterate(
        next.applyAsLong(start.key().second()),
        second -> second < endSecond,
        second -> next.applyAsLong(second + 1));
  }

  /** Returns the next due second, or an earlier second that can have slices. */
  private long nextRowSecond(long earliest, long nextDue) {
    if (table.slices().isEmpty()) {
      return nextDue;
    }
    SliceLocator slices = table.slices().get();
    long window = slices.windowOf(nextDue);
    return Math.min(
        slices.nextMixedSecond(earliest),
        nextDue < endSecond && window >= earliest ? window : nextDue);
  }

  /** Returns a function that rounds a second up to the next one in which messages may be due. */
  private LongUnaryOperator dueSeconds(long first, long end) {
    if (filter.thorough() || end - first <= MAX_EXHAUSTIVE_SECONDS) {
      return LongUnaryOperator.identity();
    }
    notes.add("Recent messages can be missing; 'pending --thorough' finds them.");
    SortedMap<Long, BacklogMinute> minutes = new TreeMap<>();
    table.counts().read(first, end).forEach(minute -> minutes.put(minute.start(), minute));
    // Records due within a minute are not counted, but a small short-delay limit parks them.
    for (Instant soon : List.of(now, now.plusSeconds(60))) {
      long minute = soon.truncatedTo(ChronoUnit.MINUTES).getEpochSecond();
      minutes.put(minute, new BacklogMinute(minute, 0, 0));
    }
    return earliest -> {
      for (BacklogMinute minute : minutes.tailMap(earliest - 59).values()) {
        OptionalLong due = minute.dueSeconds().filter(second -> second >= earliest).findFirst();
        if (due.isPresent()) {
          return due.getAsLong();
        }
      }
      return end;
    };
  }

  private List<RowPartitionKey> nextKeys(PrimitiveIterator.OfLong seconds) {
    int shards = table.progress().map(found -> found.snapshot().frontier().shards()).orElse(1);
    List<RowPartitionKey> keys = new ArrayList<>();
    while (seconds.hasNext() && keys.size() < DeploymentClient.MAX_CONCURRENT_READS) {
      long second = seconds.nextLong();
      IntStream.range(second == start.key().second() ? start.key().shard() : 0, shards)
          .forEach(shard -> keys.add(new RowPartitionKey(second, shard)));
    }
    return keys;
  }

  private RowPage firstPage(RowPartitionKey key) {
    Optional<String> after = key.equals(start.key()) ? start.startKey() : Optional.empty();
    boolean onlySlices = after.isEmpty() && key.start().isBefore(from);
    return table.rows().store().read(key, onlySlices ? SliceLocator.AFTER_INLINE_ROWS : after);
  }

  private boolean isWanted(RowPartitionKey key, StoredItem row) {
    return !start.isAfter(key, row.sortKey())
        && table.progress().stream().noneMatch(found -> found.isPromoted(key, row.sortKey()))
        && ParkedRowReader.reference(row).stream()
            .allMatch(slice -> slice.overlaps(from.getEpochSecond(), endSecond));
  }

  /** Reads only ordinary slices ahead. Any other row may expand to many MB, and waits its turn. */
  private DecodedRow decode(StoredItem row) {
    if (ParkedRowReader.reference(row)
        .filter(slice -> slice.footprint() <= Tuning.SLICE_FOOTPRINT)
        .isEmpty()) {
      return new DecodedRow(row, () -> table.rows().messages(row));
    }
    List<DelayedMessage> messages = table.rows().messages(row);
    return new DecodedRow(row, () -> messages);
  }

  /** Emits a row's messages and advances the position. Returns false if the page ends here. */
  private boolean visit(
      RowPartitionKey key,
      DecodedRow decoded,
      Consumer<MessageView> sink,
      Predicate<Instant> proceed) {
    StoredItem row = decoded.row();
    List<DelayedMessage> messages = decoded.messages().get();
    ParkedRowReader.reference(row).ifPresent(this::addSliceNote);
    if (messages.isEmpty()) {
      notes.add(
          "A row of %s is unreadable; 'delayline inspect --row %s' shows why.".formatted(key, key));
      position = new PendingCursor(key, row.sortKey(), 0);
      return proceed.test(key.start());
    }
    int consumed = start.consumedIn(key, row.sortKey());
    while (consumed < messages.size()) {
      int count =
          Math.min(
              messages.size() - consumed,
              Math.min(remaining, DeploymentClient.MAX_CONCURRENT_READS));
      emit(messages.subList(consumed, consumed + count), sink);
      consumed += count;
      position = new PendingCursor(key, row.sortKey(), consumed == messages.size() ? 0 : consumed);
      if (remaining == 0 || !proceed.test(key.start())) {
        return false;
      }
    }
    return true;
  }

  private void addSliceNote(SliceReference slice) {
    if (table.slices().isEmpty()) {
      notes.add("The table refers to the S3 tier. Set DELAYLINE_S3_BUCKET to list all of it.");
    } else if (table.slices().get().schedule().isMixed(slice)) {
      notes.add("S3 messages being regrouped can be missing or repeated.");
    }
  }

  private void emit(List<DelayedMessage> messages, Consumer<MessageView> sink) {
    List<DelayedMessage> selected =
        messages.stream()
            .filter(message -> !message.due().isBefore(from) && message.dueSecond() < endSecond)
            .filter(message ->
                filter.topic() == null || message.target().topic().equals(filter.topic()))
            .toList();
    Iterator<Boolean> arrives = ConcurrentReads.map(selected, table.willArrive()::test).iterator();
    for (DelayedMessage message : selected) {
      if (arrives.next()) {
        sink.accept(MessageView.of(message, filter.payload()));
        remaining--;
      }
    }
  }
}
