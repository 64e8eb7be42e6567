package io.delayline.relay.intake;

import io.delayline.model.DelayedMessage;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.Route;
import io.delayline.model.SourcePartition;
import io.delayline.runtime.RateLimitedLogger;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rereads evicted payloads from Kafka. A payload is evicted when it is not yet stored in the table
 * and exceeds its memory quota; the record's offset stays uncommitted. Records are reread one at a
 * time, earliest due time first, when they are about to be delivered or when the quota allows
 * storing them. Thread-safe.
 */
final class PayloadRefetcher {
  private static final Logger log = LoggerFactory.getLogger(PayloadRefetcher.class);

  /** Records whose delivery failed come last, so that they do not make other records late. */
  private static final Comparator<InFlightRecord> ORDER =
      Comparator.comparing(InFlightRecord::hasDeliveryFailed)
          .thenComparing(record -> record.message().due());

  private final IntakeMemoryManager memory;
  private final Executor executor;
  private final Route.Limits limits;
  private final InstantSource wall;
  private final Consumer<InFlightRecord> dispatch;
  private final RecordOutcomes outcomes;
  private final RateLimitedLogger warnings;
  private final PriorityQueue<InFlightRecord> waiting = new PriorityQueue<>(ORDER);
  private boolean reading;

  /**
   * @param dispatch receives a record that has its payload again, or is rejected because Kafka has
   *     deleted it
   */
  PayloadRefetcher(
      IntakeMemoryManager memory,
      Executor executor,
      Route.Limits limits,
      InstantSource wall,
      LongSupplier nanos,
      Consumer<InFlightRecord> dispatch,
      RecordOutcomes outcomes) {
    this.memory = memory;
    this.executor = executor;
    this.limits = limits;
    this.wall = wall;
    this.dispatch = dispatch;
    this.outcomes = outcomes;
    this.warnings = new RateLimitedLogger(nanos, log::warn);
  }

  /** Adds an accepted record, evicting its payload if it is still in memory. */
  void add(InFlightRecord record) {
    if (!record.isOwned()) {
      outcomes.drop(record);
      return;
    }
    record.enter(RecordState.WAITING);
    if (!record.isEvicted()) {
      memory.evict(record);
    }
    synchronized (this) {
      waiting.add(record);
    }
  }

  /** Starts the next read if none is running and the quota allows it. Does not block. */
  void readNext() {
    Optional<InFlightRecord> first = takeFirst(wall.instant());
    try {
      first.ifPresent(record -> executor.execute(() -> read(record)));
    } catch (RejectedExecutionException e) { // Shutting down: the next owner rereads it.
      first.ifPresent(this::putBack);
    }
  }

  private synchronized Optional<InFlightRecord> takeFirst(Instant now) {
    InFlightRecord first = waiting.peek();
    if (first == null || reading || !tryReserve(first, now)) {
      return Optional.empty();
    }
    reading = true;
    return Optional.of(waiting.remove());
  }

  private boolean tryReserve(InFlightRecord record, Instant now) {
    boolean deliverDirectly =
        record.canDeliverDirectly()
            && Route.of(record.message().due(), now, limits) instanceof Route.Hold;
    return deliverDirectly
        ? memory.tryReserveForDelivery(record)
        : memory.tryReserveForStorage(record);
  }

  private synchronized void putBack(InFlightRecord record) {
    reading = false;
    record.releaseQuota();
    waiting.add(record);
  }

  private void read(InFlightRecord record) {
    boolean completed = false;
    try {
      if (!memory.refetch(record)) {
        reject(record);
      }
      completed = true;
    } catch (RuntimeException e) {
      warnings.log(
          "unread",
          "Failed to reread large record %s from Kafka: %s. Its offset stays uncommitted and the read is retried. If this persists, check the partition's leader."
              .formatted(record.source().origin(), e.getMessage()));
    } finally { // Pass the record on even after an Error.
      finishRead();
      if (completed) {
        dispatch.accept(record);
      } else {
        backOffPartition(record);
      }
    }
    readNext();
  }

  private synchronized void finishRead() {
    reading = false;
  }

  /** Backs off the whole partition, whose other reads would each time out as well. */
  private void backOffPartition(InFlightRecord record) {
    record.releaseQuota();
    SourcePartition partition = record.partition();
    List<InFlightRecord> unread = removeMatching(other -> other.partition().equals(partition));
    unread.add(record);
    unread.forEach(outcomes::retry);
  }

  private void reject(InFlightRecord record) {
    DelayedMessage message = record.message();
    String detail =
        "The payload is lost: Kafka deleted the record before it could be stored in DynamoDB. Send it again, and set the delay topic's retention above the longest expected DynamoDB outage. Target: %s, id: %s."
            .formatted(message.target().topic(), message.id());
    warnings.log("lost", record.source().origin() + ": " + detail);
    record.onPayloadLost(new Rejection(RejectReason.UNREADABLE, detail));
  }

  /** Drops the records of partitions that this replica no longer owns. */
  void dropUnowned() {
    removeMatching(record -> !record.isOwned()).forEach(outcomes::drop);
  }

  private synchronized List<InFlightRecord> removeMatching(Predicate<InFlightRecord> filter) {
    List<InFlightRecord> taken = new ArrayList<>();
    waiting.removeIf(record -> filter.test(record) && taken.add(record));
    return taken;
  }
}
