package io.delayline.feature.tier;

import io.delayline.codec.BatchSplitter;
import io.delayline.codec.SliceReferenceCodec;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.model.DeadLetter;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SliceReference;
import io.delayline.relay.BundleHandler;
import io.delayline.relay.queue.QueueLagTracker;
import io.delayline.runtime.Host;
import io.delayline.runtime.ParallelCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Replaces one SQS message of references by the records that they refer to. The message is deleted
 * only after every slice has a new owner:
 *
 * <ul>
 *   <li>The records of a readable slice go to {@link SliceForwarder}.
 *   <li>A missing or corrupt slice is dead-lettered as its reference.
 *   <li>Slices that cannot be read now go to a new SQS message, so that they delay no others.
 * </ul>
 *
 * @param maxFootprint the memory for decoded slices; a replica with a larger heap may have joined
 *     more
 * @param onRegrouped receives the checksums of the mixed slices whose records have new owners
 */
public record SliceResolver(
    SliceReader reader,
    SliceForwarder forwarder,
    QueueLagTracker lag,
    long maxFootprint,
    Consumer<Set<String>> onRegrouped,
    Host host,
    TierMetrics metrics) {
  private static final int CONCURRENT_READS = 16;

  /** No read starts later, so that timeouts do not add up. */
  private static final Duration READ_TIME_LIMIT = Duration.ofSeconds(5);

  /** Extends that limit, because a small task needs seconds of CPU time for a thousand reads. */
  private static final Duration TIME_PER_READ = Duration.ofMillis(5);

  private static final Duration BACK_PRESSURE_SLEEP = Duration.ofMillis(200);
  private static final int MAX_BACK_PRESSURE_SLEEPS = 50;

  /** Returns {@link SendOutcome.Acknowledged} if the message can be deleted. */
  SendOutcome resolve(List<SliceReference> slices, BundleHandler.Lease lease)
      throws InterruptedException {
    applyBackPressure(slices.getFirst());
    if (!lease.begin()) {
      return SendOutcome.notApplied("the lease was given up");
    }
    if (lease.isPossibleDuplicate()) {
      metrics.possibleDuplicates.increment(slices.stream().mapToInt(SliceReference::count).sum());
    }
    Optional<SendOutcome> parked =
        slices.size() == 1 ? forwarder.parkIfEarly(slices.getFirst()) : Optional.empty();
    return parked.isPresent() ? parked.get() : readAndForward(slices, lease);
  }

  /** As in promotion, an overdue backlog must not delay the records that are due now. */
  private void applyBackPressure(SliceReference slice) throws InterruptedException {
    boolean overdue = slice.firstDue().isBefore(host.wall().instant());
    for (int i = 0; overdue && i < MAX_BACK_PRESSURE_SLEEPS && lag.isBehind(); i++) {
      host.newSleeper().sleep(BACK_PRESSURE_SLEEP);
    }
  }

  private SendOutcome readAndForward(List<SliceReference> slices, BundleHandler.Lease lease)
      throws InterruptedException {
    List<SliceReference> fitting =
        BatchSplitter.split(slices, SliceReference::footprint, Integer.MAX_VALUE, maxFootprint)
            .getFirst();
    Duration timeLimit = READ_TIME_LIMIT.plus(TIME_PER_READ.multipliedBy(fitting.size()));
    long deadline = host.nanos().getAsLong() + timeLimit.toNanos();
    // Releases up to 0.4.0 stored too small a footprint for records with many headers.
    var room = new AtomicLong(fitting.stream().mapToLong(SliceReference::footprint).sum());
    List<Optional<List<DelayedMessage>>> results =
        ParallelCalls.map(
            host,
            CONCURRENT_READS,
            fitting,
            slice -> read(slice, deadline, room),
            Optional.empty());
    List<DelayedMessage> messages = new ArrayList<>();
    List<SliceReference> unread = new ArrayList<>(slices.subList(fitting.size(), slices.size()));
    Set<String> mixed = new HashSet<>();
    for (int i = 0; i < fitting.size(); i++) {
      SliceReference slice = fitting.get(i);
      results.get(i).ifPresentOrElse(messages::addAll, () -> unread.add(slice));
      if (results.get(i).isPresent() && forwarder.referenceRows().schedule().isMixed(slice)) {
        mixed.add(slice.checksum());
      }
    }
    if (unread.size() == slices.size()) {
      return SendOutcome.notApplied("no slice could be read");
    }
    boolean forwarded = forwarder.forward(messages, lease);
    if (forwarded) {
      onRegrouped.accept(mixed);
    }
    return forwarded && forwarder.requeue(unread, lease)
        ? SendOutcome.ACKNOWLEDGED
        : SendOutcome.unknownOutcome("the lease ended before all records were forwarded");
  }

  /**
   * Returns the records to forward, none for a dead-lettered slice; empty if the slice needs a
   * retry.
   *
   * @param room the reserved bytes that decoded records do not use yet
   */
  private Optional<List<DelayedMessage>> read(
      SliceReference slice, long deadlineNanos, AtomicLong room) throws InterruptedException {
    if (room.get() <= 0 || host.nanos().getAsLong() - deadlineNanos >= 0) {
      return Optional.empty();
    }
    try {
      List<DelayedMessage> messages = reader.read(slice);
      room.addAndGet(-SliceWriter.footprint(messages));
      return Optional.of(messages);
    } catch (ServiceUnavailableException e) { // CallFailureMonitor reports the cause
      return Optional.empty();
    } catch (UnreadableBundleException e) {
      String cause = String.valueOf(e.getMessage());
      metrics.lost(cause);
      DeadLetter letter =
          DeadLetter.ofBytes(
              "s3-" + slice.range().key() + "-" + slice.range().offset(),
              SliceReferenceCodec.encode(List.of(slice)).bytes(),
              new Rejection(RejectReason.UNREADABLE, cause));
      return forwarder.deadLetter(letter) ? Optional.of(List.of()) : Optional.empty();
    }
  }
}
