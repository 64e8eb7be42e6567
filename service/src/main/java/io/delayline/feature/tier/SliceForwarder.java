package io.delayline.feature.tier;

import io.delayline.codec.BatchSplitter;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundleCounts;
import io.delayline.codec.BundlePacker;
import io.delayline.codec.BundlePacker.PackedBundle;
import io.delayline.codec.SliceReferenceCodec;
import io.delayline.model.DeadLetter;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import io.delayline.model.SliceReference;
import io.delayline.model.SourceRecord;
import io.delayline.relay.BundleHandler;
import io.delayline.relay.delivery.MessageDeliverer;
import io.delayline.relay.park.ParkedRowFactory.PackedRow;
import io.delayline.relay.park.RowPacker;
import io.delayline.relay.park.RowParker;
import io.delayline.relay.queue.QueueWriter;
import io.delayline.runtime.Backoff;
import io.delayline.runtime.Host;
import io.delayline.runtime.ParallelCalls;
import io.delayline.runtime.Sleeper;
import io.delayline.runtime.Tuning;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Hands the records of slices to their next owner: the delay queue, or new rows if their window is
 * still far off. {@link RowParker} applies the late-write check to those rows. Failed writes are
 * retried while the lease lasts, because the next receiver would repeat the successful ones too.
 */
public record SliceForwarder(
    BundleCodec codec,
    BundlePacker packer,
    QueueWriter queue,
    RowPacker rows,
    ReferenceRowFactory referenceRows,
    RowParker parker,
    MessageDeliverer deliverer,
    Host host,
    TierMetrics metrics) {
  private static final int CONCURRENT_GROUPS = 2;
  private static final Backoff RETRY = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(5));

  /** The outcome of one bundle or row. */
  private record WriteResult(List<DelayedMessage> messages, SendOutcome outcome) {}

  /** Returns whether every record has a new owner. */
  boolean forward(List<DelayedMessage> messages, BundleHandler.Lease lease)
      throws InterruptedException {
    List<DelayedMessage> sorted =
        messages.stream().sorted(Comparator.comparing(DelayedMessage::due)).toList();
    // A regrouping pays for one object per group, so it uses the memory for a single large group.
    int concurrent = spansWindows(sorted) ? 1 : CONCURRENT_GROUPS;
    var groups =
        BatchSplitter.split(
            sorted,
            message -> message.source().footprint(),
            Integer.MAX_VALUE,
            Tuning.OBJECT_FOOTPRINT / concurrent);
    return !ParallelCalls.map(host, concurrent, groups, group -> forwardGroup(group, lease), false)
        .contains(false);
  }

  private boolean spansWindows(List<DelayedMessage> sorted) {
    return !sorted.isEmpty()
        && referenceRows.schedule().spansWindows(sorted.getFirst().due(), sorted.getLast().due());
  }

  private boolean forwardGroup(List<DelayedMessage> group, BundleHandler.Lease lease)
      throws InterruptedException {
    List<DelayedMessage> remaining = group;
    for (int attempt = 0; !remaining.isEmpty() && awaitAttempt(attempt, lease); attempt++) {
      remaining = writeOnce(remaining);
    }
    return remaining.isEmpty();
  }

  private boolean awaitAttempt(int attempt, BundleHandler.Lease lease) throws InterruptedException {
    if (attempt > 0) {
      host.newSleeper().sleep(RETRY.delay(attempt));
    }
    return lease.isHeld();
  }

  /** Returns the records that need another attempt. */
  private List<DelayedMessage> writeOnce(List<DelayedMessage> messages)
      throws InterruptedException {
    List<DelayedMessage> near = new ArrayList<>();
    List<DelayedMessage> far = new ArrayList<>();
    messages.forEach(
        message -> (referenceRows.schedule().canPark(message.due()) ? far : near).add(message));
    List<DelayedMessage> failed = new ArrayList<>();
    for (WriteResult result : Stream.concat(enqueue(near).stream(), park(far).stream()).toList()) {
      switch (result.outcome()) {
        case SendOutcome.Settled _ -> {}
        case SendOutcome.Retriable failure -> {
          metrics.possibleDuplicates.increment(failure.unknown() ? result.messages().size() : 0);
          failed.addAll(result.messages());
        }
        case SendOutcome.PermanentFailure(Rejection rejection) ->
            failed.addAll(handleRejection(result.messages(), rejection));
      }
    }
    return failed;
  }

  private List<WriteResult> enqueue(List<DelayedMessage> messages) {
    List<PackedBundle> bundles = packer.pack(messages);
    List<SendOutcome> outcomes =
        queue.sendAll(bundles.stream().map(QueueWriter.QueueEntry::of).toList());
    List<WriteResult> results = new ArrayList<>();
    for (int i = 0; i < bundles.size(); i++) {
      results.add(new WriteResult(bundles.get(i).messages(), outcomes.get(i)));
      if (outcomes.get(i) instanceof SendOutcome.Acknowledged) {
        metrics.promoted(bundles.get(i));
      }
    }
    return results;
  }

  private List<WriteResult> park(List<DelayedMessage> messages) {
    List<PackedRow> packed = rows.of(messages);
    List<SendOutcome> outcomes = new ArrayList<>();
    parker
        .batches(packed.stream().map(PackedRow::row).toList())
        .forEach(batch -> outcomes.addAll(parker.park(batch)));
    return IntStream.range(0, packed.size())
        .mapToObj(i -> new WriteResult(packed.get(i).messages(), outcomes.get(i)))
        .toList();
  }

  /** Tries permanently rejected records one by one, and dead-letters one that is rejected alone. */
  private List<DelayedMessage> handleRejection(List<DelayedMessage> messages, Rejection rejection)
      throws InterruptedException {
    if (messages.size() == 1) {
      SourceRecord source = messages.getFirst().source();
      DeadLetter letter =
          messages.getFirst().chunks().isEmpty()
              ? DeadLetter.of(source, rejection.asStorageFailure())
              : DeadLetter.ofBytes(
                  source.origin().toString(), codec.encodeSlice(messages), rejection);
      return deadLetter(letter) ? List.of() : messages;
    }
    List<DelayedMessage> failed = new ArrayList<>();
    for (DelayedMessage message : messages) {
      failed.addAll(writeOnce(List.of(message)));
    }
    return failed;
  }

  /**
   * Parks a reference that overflowed to the delay queue. Returns empty if the slice must be read
   * instead.
   */
  Optional<SendOutcome> parkIfEarly(SliceReference slice) {
    SliceSchedule schedule = referenceRows.schedule();
    if (schedule.isMixed(slice) || !schedule.canPark(slice.firstDue())) {
      return Optional.empty();
    }
    SendOutcome outcome = parker.park(List.of(referenceRows.inWindow(slice))).getFirst();
    return outcome instanceof SendOutcome.PermanentFailure
        ? Optional.empty()
        : Optional.of(outcome);
  }

  /**
   * Sends references to the delay queue for another attempt. Returns whether SQS acknowledged them.
   */
  boolean requeue(List<SliceReference> slices, BundleHandler.Lease lease)
      throws InterruptedException {
    boolean sent = slices.isEmpty();
    for (int attempt = 0; !sent && awaitAttempt(attempt, lease); attempt++) {
      var entry =
          new QueueWriter.QueueEntry(
              SliceReferenceCodec.encode(slices), Instant.EPOCH, BundleCounts.NONE);
      sent = queue.send(List.of(entry)).getFirst() instanceof SendOutcome.Acknowledged;
    }
    return sent;
  }

  /** Returns whether Kafka acknowledged the dead letter. */
  boolean deadLetter(DeadLetter letter) throws InterruptedException {
    Sleeper sleeper = host.newSleeper();
    AtomicReference<@Nullable SendOutcome> result = new AtomicReference<>();
    deliverer.reject(
        letter,
        outcome -> {
          result.set(outcome);
          sleeper.wake();
        });
    while (result.get() == null) {
      sleeper.sleep(RETRY.max());
    }
    return result.get() instanceof SendOutcome.Acknowledged;
  }
}
