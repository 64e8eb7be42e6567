package io.delayline.ops.recovery;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.backlog.BacklogMinute;
import io.delayline.cancel.RecordWriteOrder;
import io.delayline.checkpoint.Frontier;
import io.delayline.config.Config;
import io.delayline.journal.JournalEntry;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Route;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SliceReference;
import io.delayline.model.SourceRecord;
import io.delayline.park.RowKey;
import io.delayline.resilience.CallRetrier;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.InterruptException;

/**
 * Narrows a recovery to what a purged or deleted queue can have held: the rows that were promoted
 * shortly before, and the short delays at the end of the delay topic. The table is intact, so it
 * still has the cancels, the purges and the series, and the replicas can go on running.
 * Thread-safe.
 */
final class LostQueue {
  /** SQS takes this long to purge a queue, and may delete the messages that arrive meanwhile. */
  private static final Duration PURGE_TIME = Duration.ofSeconds(60);

  /** Mixed slices count as lost once the replicas have regrouped none for this many seconds. */
  private static final int REGROUPING_SECONDS = 20;

  private final RecoveryContext context;
  private final DynamoStores table;
  private final Instant queuedFrom;
  private final Instant queuedUntil;
  private final Set<String> regrouped = new HashSet<>();
  private final Set<String> lostSlices = new HashSet<>();
  private final PositionSet found = new PositionSet();
  private int idleSeconds;

  LostQueue(RecoveryContext context, DynamoStores table) {
    this.context = context;
    this.table = table;
    this.queuedFrom = context.cutoff().minus(context.queueRange()).minus(window().multipliedBy(2));
    this.queuedUntil =
        Collections.min(
            List.of(context.options().damagedUntil().plus(PURGE_TIME), context.startedAt()));
  }

  /** Returns why only the full comparison can recover this installation, if that is so. */
  static Optional<String> obstacle(RecoveryContext context, PromotionStart start) {
    if (start.isNew() || context.copy().isPresent() || context.kafka().haveOffsetsExpired()) {
      return Optional.of("the table or the offsets need to be restored");
    }
    // The rows of a window and of its mixed slices are promoted up to one more range earlier.
    Instant promoted = context.damagedAt().minus(context.queueRange().multipliedBy(2));
    if (!context.settings().areKnownAt(promoted)) {
      return Optional.of("the table does not show that the replicas have kept their promoted rows");
    }
    Instant readBy =
        context.host().wall().instant().plusSeconds(context.sliceSchedule().windowSeconds());
    Predicate<Config> keepsRows =
        config ->
            promoted.plus(config.promotedRowRetention()).isAfter(readBy)
                && config.shortDelay().limits().equals(context.config().shortDelay().limits());
    return context.settings().since(promoted).allMatch(keepsRows)
        ? Optional.empty()
        : Optional.of("the rows that were promoted before the damage may be deleted by now");
  }

  private Duration window() {
    return Duration.ofSeconds(context.sliceSchedule().windowSeconds());
  }

  /** Overflow can have any due time, so only the whole table and topic show what is missing. */
  boolean hadOverflow() {
    // It waits for the longest delay of SQS, and can then be queued once more without an entry.
    return read(JournalEntry.Overflow.class, Route.MAX_DELAY_SECONDS).stream()
        .anyMatch(overflow -> overflow.at().isBefore(queuedUntil.plus(RecoveryContext.MARGIN)));
  }

  /** The timestamp from which records of the delay topic may have been in the queue. */
  Instant writtenFrom() {
    return read(JournalEntry.Lag.class, 0).stream()
        .map(JournalEntry.Lag::oldest)
        .reduce(
            context.cutoff().minus(context.queueRange()).minusSeconds(60),
            BinaryOperator.minBy(Comparator.naturalOrder()));
  }

  private <T extends JournalEntry> List<T> read(Class<T> kind, int secondsEarlier) {
    return CallRetrier.forBulkCommand(
        () -> table.journal().read(kind, queuedFrom.minusSeconds(secondsEarlier)));
  }

  /** No later message was in the queue, unless it was in a mixed slice or had overflowed. */
  Instant dueUntil() {
    return queuedUntil.plus(context.queueRange()).plus(window());
  }

  /** The partitions of the affected rows, and of those that an earlier run may have stored. */
  Stream<RowPartitionKey> partitions(Frontier frontier) {
    long period = context.config().parking().tickPeriod().toSeconds();
    return LongStream.rangeClosed(
            queuedFrom.plus(context.queueRange()).getEpochSecond(),
            Math.max(dueUntil().getEpochSecond(), frontier.second() + 2 * period))
        .boxed()
        .flatMap(second ->
            IntStream.range(0, frontier.shards())
                .mapToObj(shard -> new RowPartitionKey(second, shard)));
  }

  boolean wasPromotedAfterLoss(RowKey row) {
    return row.key().start().isAfter(queuedUntil.plus(context.queueRange()));
  }

  /** A timestamp in the future says nothing. */
  boolean wasWrittenAfterLoss(SourceRecord record) {
    return record.timestamp().isAfter(queuedUntil)
        && record.timestamp().isBefore(context.startedAt());
  }

  /** Whether a promoted slice is mixed and never left the queue. Waits for a regrouping. */
  synchronized boolean isLost(SliceReference slice) {
    while (context.sliceSchedule().isMixed(slice) && !regrouped.contains(slice.checksum())) {
      if (idleSeconds == REGROUPING_SECONDS) {
        lostSlices.add(slice.checksum());
        return true;
      }
      int known = regrouped.size();
      read(JournalEntry.Regrouped.class, 60).forEach(entry -> regrouped.addAll(entry.checksums()));
      idleSeconds = regrouped.size() > known ? 0 : idleSeconds + 1;
      if (idleSeconds > 0) {
        sleep();
      }
    }
    return false;
  }

  private void sleep() {
    try {
      context.host().newSleeper().sleep(Duration.ofSeconds(1));
    } catch (InterruptedException e) {
      throw new InterruptException(e);
    }
  }

  /** Keeps a further run from restoring the messages of the lost slices again. */
  synchronized void noteRestoredSlices() {
    Instant now = context.host().wall().instant();
    lostSlices.stream()
        .gather(Gatherers.windowFixed(1_000))
        .map(checksums -> new JournalEntry.Regrouped(now, Set.copyOf(checksums)))
        .forEach(entry -> CallRetrier.runForBulkCommand(() -> table.journal().put(entry)));
  }

  /** Counts a message of any source, missing or not, for {@link #shortfall}. */
  void onFound(DelayedMessage message) {
    if (isAffected(message.dueSecond())) {
      found.add(RecordWriteOrder.of(message.source()));
    }
  }

  private boolean isAffected(long second) {
    long minute = second / 60;
    return minute > context.damagedAt().getEpochSecond() / 60
        && minute < context.damagedAt().plus(context.queueRange()).getEpochSecond() / 60;
  }

  /**
   * Checks the search against the approximate backlog counts. It misses messages if the table is
   * damaged too, an earlier release has deleted rows, or a crashed replica has not noted overflow.
   */
  Optional<String> shortfall() {
    long from = context.damagedAt().getEpochSecond();
    long counted =
        CallRetrier.forBulkCommand(() -> table.backlog().read(from, dueUntil().getEpochSecond()))
            .stream()
            .filter(minute -> isAffected(minute.start()))
            .mapToLong(BacklogMinute::records)
            .sum();
    long messages = found.countWithout(new PositionSet());
    return messages >= 0.9 * counted
        ? Optional.empty()
        : Optional.of(
            "The replicas have counted %d messages that were due soon after the damage, but the table and the end of the delay topic have only %d. To find the others, stop the replicas and run the command again."
                .formatted(counted, messages));
  }
}
