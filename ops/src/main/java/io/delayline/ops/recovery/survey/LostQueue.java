package io.delayline.ops.recovery.survey;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.config.Config;
import io.delayline.feature.journal.IrregularRecords;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SliceReference;
import io.delayline.model.SourceRecord;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.park.RowKey;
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

/**
 * What a purged or deleted queue normally holds: the rows that were promoted shortly before, and
 * the short delays at the end of the delay topic. Thread-safe.
 */
public final class LostQueue {
  /** SQS takes this long to purge a queue, and may delete the messages that arrive meanwhile. */
  public static final Duration PURGE_TIME = Duration.ofSeconds(60);

  /** Mixed slices count as lost once the replicas have regrouped none for this many seconds. */
  private static final int REGROUPING_SECONDS = 20;

  /**
   * How far before the cutoff irregular records are considered. An overflowed bundle returns to a
   * replica within 15 minutes, and the replica then parks it or notes the overflow again.
   */
  private static final Duration IRREGULAR_RANGE = Duration.ofHours(4);

  /** Healthy replicas commit a record within this time. */
  private static final Duration COMMIT_TIME = Duration.ofSeconds(4);

  private final RecoveryContext context;
  private final DynamoStores table;
  private final Instant queuedFrom;
  private final Instant queuedUntil;
  private final Set<String> regrouped = new HashSet<>();
  private final Set<String> lostSlices = new HashSet<>();
  private final PromotionStart start;
  private final boolean isRegular;
  private int idleSeconds;

  private LostQueue(
      RecoveryContext context, DynamoStores table, PromotionStart start, boolean isRegular) {
    this.start = start;
    this.isRegular = isRegular;
    this.context = context;
    this.table = table;
    this.queuedFrom = context.cutoff().minus(context.queueRange()).minus(window().multipliedBy(2));
    this.queuedUntil =
        Collections.min(
            List.of(context.options().damagedUntil().plus(PURGE_TIME), context.startedAt()));
  }

  /**
   * Finds out whether the queue has held irregular records. The offset commits show this for
   * intake. Only the journal shows the overflow of a replica without partitions.
   */
  public static LostQueue read(RecoveryContext context, DynamoStores table, PromotionStart start) {
    Instant deadline = context.now().plus(COMMIT_TIME);
    Optional<Instant> regularSince = context.offsets().regularSince();
    while (regularSince.isEmpty() && context.now().isBefore(deadline)) {
      context.sleepUntil(context.now().plusMillis(500));
      regularSince = context.offsets().regularSince();
    }
    Instant from = context.cutoff().minus(IRREGULAR_RANGE);
    boolean isRegular =
        regularSince.filter(from::isAfter).isPresent()
            && table.journal().read(JournalEntry.Overflow.class, from).isEmpty();
    return new LostQueue(context, table, start, isRegular);
  }

  /** Returns why only the full comparison can recover this installation, if that is so. */
  public static Optional<String> obstacle(RecoveryContext context, PromotionStart start) {
    if (start.isNew()
        || start.wasRecreated()
        || context.copy().isPresent()
        || context.offsets().haveExpired()) {
      return Optional.of("the table or the offsets need to be restored");
    }
    // The rows of a window and of its mixed slices are promoted up to one more queue range earlier.
    Instant promoted = context.damagedAt().minus(context.queueRange().multipliedBy(2));
    if (!context.settings().areKnownAt(promoted)) {
      return Optional.of(
          "the table does not show that the replicas have kept their promoted rows since %s. It lacks their settings of that time, as after an upgrade or the recovery of a table"
              .formatted(promoted));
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

  public PromotionStart start() {
    return start;
  }

  /**
   * Whether the queue has provably held only what {@link #partitions} and {@link #writtenFrom}
   * cover.
   */
  public boolean isRegular() {
    return isRegular;
  }

  /** Like {@link #writtenFrom}, but includes irregular records unless the queue has had none. */
  public Instant anyWrittenFrom() {
    return isRegular
        ? writtenFrom()
        : Collections.min(List.of(writtenFrom(), context.cutoff().minus(IRREGULAR_RANGE)));
  }

  /** The timestamp from which records of the delay topic may have been in the queue. */
  public Instant writtenFrom() {
    return entries(JournalEntry.Lag.class, queuedFrom).stream()
        .map(JournalEntry.Lag::oldest)
        .reduce(
            context.cutoff().minus(context.queueRange()).minus(IrregularRecords.MAX_AGE),
            BinaryOperator.minBy(Comparator.naturalOrder()));
  }

  private <T extends JournalEntry> List<T> entries(Class<T> kind, Instant since) {
    return table.journal().read(kind, since);
  }

  /** No later message was in the queue, unless it was in a mixed slice or had overflowed. */
  public Instant dueUntil() {
    return queuedUntil.plus(context.queueRange()).plus(window());
  }

  /** The partitions of the affected rows, and of those that an earlier run may have stored. */
  public Stream<RowPartitionKey> partitions() {
    Frontier frontier = start.frontier();
    long period = context.config().parking().tickPeriod().toSeconds();
    long first = queuedFrom.plus(context.queueRange()).getEpochSecond();
    // A mixed slice stays in the queue while S3 is down. Its row has the last second of a window.
    LongStream mixed =
        LongStream.range(first - IRREGULAR_RANGE.toSeconds(), first)
            .filter(second ->
                context.config().tier().bucket().isPresent()
                    && (second + 1) % window().toSeconds() == 0);
    return LongStream.concat(
            mixed,
            LongStream.rangeClosed(
                first, Math.max(dueUntil().getEpochSecond(), frontier.second() + 2 * period)))
        .boxed()
        .flatMap(second ->
            IntStream.range(0, frontier.shards())
                .mapToObj(shard -> new RowPartitionKey(second, shard)));
  }

  /** No promoter reads a row before the frontier has passed it. */
  boolean isPromotedAfterLoss(RowKey row) {
    return !start.frontier().hasPassed(row.key())
        || row.key().start().isAfter(queuedUntil.plus(context.queueRange()));
  }

  /**
   * Returns whether intake certainly reads the record after the loss. A producer's clock can be
   * wrong, so the timestamp is trusted only if all records are known to be regular.
   */
  boolean isReadAfterLoss(SourceRecord record) {
    return context.offsets().isNew(record)
        || (isRegular
            && record
                .timestamp()
                .isAfter(
                    queuedUntil
                        .plus(IrregularRecords.MAX_LEAD)
                        .plus(context.config().service().maxClockSkew())));
  }

  /**
   * Returns whether a promoted slice is mixed and never left the queue. Blocks while the replicas
   * are still regrouping slices, because this slice may be among them.
   */
  synchronized boolean isLost(SliceReference slice) {
    while (context.sliceSchedule().isMixed(slice) && !regrouped.contains(slice.checksum())) {
      if (idleSeconds == REGROUPING_SECONDS) {
        lostSlices.add(slice.checksum());
        return true;
      }
      int known = regrouped.size();
      entries(JournalEntry.Regrouped.class, queuedFrom.minus(IRREGULAR_RANGE).minusSeconds(60))
          .forEach(entry -> regrouped.addAll(entry.checksums()));
      idleSeconds = regrouped.size() > known ? 0 : idleSeconds + 1;
      if (idleSeconds > 0) {
        context.sleepUntil(context.now().plusSeconds(1));
      }
    }
    return false;
  }

  /** Keeps a further run from restoring the messages of the lost slices again. */
  public synchronized void noteRestoredSlices() {
    Instant now = context.host().wall().instant();
    lostSlices.stream()
        .gather(Gatherers.windowFixed(1_000))
        .map(checksums -> new JournalEntry.Regrouped(now, Set.copyOf(checksums)))
        .forEach(entry -> table.journal().put(entry));
    lostSlices.clear();
  }

  /** Keeps the replicas from deleting rows whose bundles they had also sent to the lost queue. */
  public void stopRollbacks() {
    table.journal().put(new JournalEntry.QueueLost(queuedUntil));
  }
}
