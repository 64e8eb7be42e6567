package io.delayline.ops.fact.id;

import io.delayline.feature.backlog.BacklogStore;
import io.delayline.feature.requests.check.CancelStatusQuery;
import io.delayline.feature.tier.SliceSchedule;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.model.ObjectRange;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.fact.stored.SliceLocator;
import io.delayline.ops.fact.stored.StoredMessages;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.order.RecordPosition;
import io.delayline.relay.checkpoint.CheckpointSnapshot;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.checkpoint.Frontier;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a single message in the table or the S3 tier.
 *
 * @param origin selects one of several records with the same id and due second; empty for any
 */
public record ParkedMessageLookup(
    StoredMessages rows,
    Optional<SliceSearch> slices,
    CheckpointStore checkpoints,
    BacklogStore backlog,
    Withdrawals withdrawals,
    Optional<RecordOrigin> origin) {
  /** The number of messages in a minute, and in one row, that indicates a burst. */
  private static final int CROWDED_MINUTE = 1_000;

  private static final int CROWDED_ROW = 20;

  public static ParkedMessageLookup of(
      IdStateReader ids, Optional<RecordOrigin> origin, Duration sliceTime) {
    StoredMessages rows = StoredMessages.of(ids.table());
    var schedule = new SliceSchedule(ids.config().shortDelay().limits(), ids.wall());
    return new ParkedMessageLookup(
        rows,
        ids.config()
            .tier()
            .bucket()
            .map(_ -> new SliceSearch(new SliceLocator(rows, schedule), sliceTime)),
        ids.table().checkpoints(),
        ids.table().stores().backlog(),
        ids.withdrawals(),
        origin);
  }

  /**
   * A row that contains the message.
   *
   * @param isPromoted whether the row was already sent to the delay queue and awaits deletion
   * @param queuedWith the second whose promotion leaves the message in the delay queue
   * @param slice null if the message is in the row itself
   * @param isAssumed whether no row was read, so that the message may also be in a slice
   */
  public record MatchingRow(
      RowPartitionKey key,
      DelayedMessage message,
      boolean isPromoted,
      Instant queuedWith,
      @Nullable ObjectRange slice,
      boolean isAssumed) {}

  /**
   * The table's state for a message, which may have been produced several times.
   *
   * @param active a record that is not cancelled, preferably one that is neither purged nor
   *     promoted
   * @param cancelled the latest effective cancellation
   * @param dropped a record that is cancelled, or whose series has ended before it
   * @param dueTimes those of the records that were read, whether cancelled or not
   * @param unread why a slice that may hold the message could not be read
   */
  public record ParkedState(
      Optional<MatchingRow> active,
      Optional<CancelStatusQuery.Cancel> cancelled,
      Optional<RecordPosition> dropped,
      Set<Instant> dueTimes,
      Optional<String> unread) {}

  /**
   * Returns the due second before which messages can be in the delay queue; 0 before any replica
   * has run.
   */
  public long queuedBefore() {
    long frontier = CheckpointSnapshot.frontier(checkpoints).map(Frontier::second).orElse(0L);
    return slices.map(search -> search.locator().queuedBefore(frontier)).orElse(frontier);
  }

  /** Returns whether every shard has promoted the rows of this due time. */
  public boolean hasPromoted(Instant due) {
    return CheckpointSnapshot.frontier(checkpoints)
        .map(frontier -> CheckpointSnapshot.read(frontier, checkpoints))
        .filter(all -> all.cursors().size() >= all.frontier().shards())
        .filter(all ->
            all.cursors().values().stream().allMatch(each -> each.second() > due.getEpochSecond()))
        .isPresent();
  }

  /**
   * Returns whether so many messages are due with this one that {@link #find} is expensive. A row's
   * key does not say which messages it has. The backlog counts lag, so this also looks at one row.
   */
  public boolean isCrowded(String target, MessageId id) {
    long due = id.due().getEpochSecond();
    return backlog.read(due, due).stream()
            .anyMatch(minute ->
                minute.start() == due - Math.floorMod(due, 60)
                    && minute.records() >= CROWDED_MINUTE)
        || rows.store().readFirst(keyOf(target, id)).rows().stream()
            .anyMatch(row ->
                StoredMessages.reference(row).isEmpty()
                    && rows.messages(row).size() >= CROWDED_ROW);
  }

  /** Returns the state of a message that is known to have no row that awaits promotion. */
  public ParkedState withoutRow(String target, MessageId id) {
    return stateOf(Optional.empty(), target, id);
  }

  /** Returns the state of a message that was accepted, and is neither cancelled nor promoted. */
  public ParkedState assumeParked(DelayedMessage message) {
    String target = message.target().topic();
    RowPartitionKey key = keyOf(target, message.id());
    return stateOf(
        Optional.of(new MatchingRow(key, message, false, key.start(), null, true)),
        target,
        message.id());
  }

  private ParkedState stateOf(Optional<MatchingRow> row, String target, MessageId id) {
    return new ParkedState(
        row,
        withdrawals.markers().latestCancel(target, id),
        Optional.empty(),
        Set.of(),
        Optional.empty());
  }

  private RowPartitionKey keyOf(String target, MessageId id) {
    return RowPartitionKey.of(
        target, id, CheckpointSnapshot.frontier(checkpoints).map(Frontier::shards).orElse(1));
  }

  /**
   * Checks the message's key for every earlier shard count too, since the count may have been
   * raised after parking.
   *
   * @param id matched by delay ID and due second
   * @throws io.delayline.model.ServiceUnavailableException if DynamoDB is unavailable
   */
  public ParkedState find(String target, MessageId id) {
    Optional<Frontier> frontier = CheckpointSnapshot.frontier(checkpoints);
    int shards = frontier.map(Frontier::shards).orElse(1);
    List<MatchingRow> active = new ArrayList<>();
    List<DelayedMessage> dropped = new ArrayList<>();
    Stream<MatchingRow> inline =
        IntStream.iterate(shards, number -> number > 0, number -> number - 1)
            .mapToObj(number -> RowPartitionKey.of(target, id, number))
            .distinct()
            .flatMap(key -> findInline(key, target, id));
    AtomicReference<String> unread = new AtomicReference<>();
    if (!collectActive(inline, active, dropped) && slices.isPresent() && frontier.isPresent()) {
      var checkpoint = CheckpointSnapshot.read(frontier.get(), checkpoints);
      try {
        collectActive(
            slices
                .get()
                .read(id, checkpoint)
                .flatMap(content -> {
                  content.error().ifPresent(unread::set);
                  return findInSlice(content, target, id);
                }),
            active,
            dropped);
      } catch (ServiceUnavailableException e) {
        unread.set(String.valueOf(e.getMessage()));
      }
    }
    return new ParkedState(
        active.reversed().stream().findFirst(),
        withdrawals.markers().latestCancel(target, id),
        dropped.stream().findFirst().map(message -> RecordPosition.of(message.source())),
        Stream.concat(active.stream().map(MatchingRow::message), dropped.stream())
            .map(DelayedMessage::due)
            .collect(Collectors.toSet()),
        Optional.ofNullable(unread.get()).filter(_ -> active.isEmpty()));
  }

  /**
   * Adds the best match last. Returns true at the first unpromoted match that will arrive, because
   * one second can have very many rows.
   */
  private boolean collectActive(
      Stream<MatchingRow> matches, List<MatchingRow> active, List<DelayedMessage> dropped) {
    return matches.anyMatch(row -> {
      if (withdrawals.isCancelled(row.message(), !row.isPromoted())) {
        dropped.add(row.message());
        return false;
      }
      boolean isPurged = withdrawals.isPurged(row.message());
      active.add(isPurged ? 0 : active.size(), row);
      return !isPurged && !row.isPromoted();
    });
  }

  private Stream<MatchingRow> findInline(RowPartitionKey key, String target, MessageId id) {
    return rows.readAll(key)
        .filter(row -> StoredMessages.reference(row).isEmpty())
        .flatMap(row ->
            matching(rows.messages(row), target, id)
                .map(message ->
                    new MatchingRow(
                        key, message, isPromoted(key, row.sortKey()), key.start(), null, false)));
  }

  private Stream<MatchingRow> findInSlice(
      SliceSearch.SliceContent content, String target, MessageId id) {
    SliceLocator.SliceRow row = content.row();
    long due = id.due().getEpochSecond();
    Instant window = Instant.ofEpochSecond(slices.orElseThrow().locator().windowOf(due));
    return matching(content.messages(), target, id)
        .filter(message -> message.dueSecond() == due)
        .map(message ->
            new MatchingRow(
                row.key(),
                message,
                isPromoted(row.key(), row.sortKey()),
                window,
                row.slice().range(),
                false));
  }

  private Stream<DelayedMessage> matching(
      List<DelayedMessage> messages, String target, MessageId id) {
    return messages.stream()
        .filter(message ->
            message.target().topic().equals(target) && message.id().delayId().equals(id.delayId()))
        .filter(message -> origin.stream().allMatch(message.source().origin()::equals));
  }

  private boolean isPromoted(RowPartitionKey key, String sortKey) {
    Cursor row = new Cursor(key.second(), sortKey);
    return checkpoints.cursor(key.shard()).stream().anyMatch(cursor -> row.compareTo(cursor) <= 0);
  }
}
