package io.delayline.ops.query.pending;

import io.delayline.codec.NewerBundleVersionException;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.codec.WaitingDeadLetter;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.model.DelayedMessage;
import io.delayline.ops.base.ConcurrentReads;
import io.delayline.ops.base.PositionSet;
import io.delayline.ops.fact.stored.BundleReader;
import io.delayline.order.RecordPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Passes the selected messages that are still to be delivered to a sink, each one once. It checks
 * them in batches, because a check can need a call. Thread-safe.
 */
final class CandidateCheck {

  private static final long MAX_BATCH_BYTES = 4 << 20;

  /** A large message takes up to 16 MiB, and a multiple of that while it is printed. */
  private static final int MAX_CONCURRENT_LOADS = 2;

  private record Candidate(PendingCursor position, DelayedMessage message, boolean isUntouched) {}

  private final PendingSources sources;
  private final PendingFilter filter;
  private final SearchRange range;
  private final BundleReader bundles;
  private final OverdueCheck delivered;
  private final boolean payload;
  private final MessageSink sink;
  private final Consumer<String> notes;
  private final Semaphore loads = new Semaphore(MAX_CONCURRENT_LOADS);
  private final PositionSet seen = new PositionSet();

  /** The messages whose rows belong to an earlier page, and whose records must not repeat them. */
  private final PositionSet listedEarlier = new PositionSet();

  private List<Candidate> batch = new ArrayList<>();
  private long batchBytes;

  CandidateCheck(
      PendingSources sources,
      PendingFilter filter,
      SearchRange range,
      BundleReader bundles,
      OverdueCheck delivered,
      boolean payload,
      MessageSink sink,
      Consumer<String> notes) {
    this.sources = sources;
    this.filter = filter;
    this.range = range;
    this.bundles = bundles;
    this.delivered = delivered;
    this.payload = payload;
    this.sink = sink;
    this.notes = notes;
  }

  /** Returns false once no message at or after this position is of use any more. */
  boolean wants(PendingCursor position) {
    return position.second() < range.to().getEpochSecond() && sink.wants(position);
  }

  void offerRow(String place, List<DelayedMessage> messages, boolean isUntouched) {
    for (int i = 0; i < messages.size(); i++) {
      DelayedMessage message = messages.get(i);
      offer(new Candidate(new PendingCursor(message.dueSecond(), place, i), message, isUntouched));
    }
  }

  /** Call this only after all rows were offered. */
  void offerRecord(DelayedMessage message, boolean isUntouched) {
    var record = RecordPosition.of(message.source());
    if (range.contains(message, isUntouched) && !listedEarlier.contains(record)) {
      offer(new Candidate(PendingCursor.afterRows(message.due(), record), message, isUntouched));
    }
  }

  private void offer(Candidate candidate) {
    DelayedMessage message = candidate.message();
    if (!range.contains(message, candidate.isUntouched())
        || !filter.hasTopic(message.target().topic())
        || (message.chunks().isEmpty() && !filter.hasKey(message.source()))
        || !sink.wants(candidate.position())
        || Occurrence.is(message)
        || WaitingDeadLetter.is(message)) {
      return;
    }
    var record = RecordPosition.of(message.source());
    if (candidate.position().isBefore(range.start())) {
      listedEarlier.add(record);
    } else if (seen.add(record) && add(candidate)) {
      flush();
    }
  }

  /** Returns whether the batch is full. */
  private synchronized boolean add(Candidate candidate) {
    batch.add(candidate);
    batchBytes += candidate.message().source().footprint();
    return batch.size() >= ConcurrentReads.MAX_READS || batchBytes >= MAX_BATCH_BYTES;
  }

  private synchronized List<Candidate> take() {
    List<Candidate> taken = batch;
    batch = new ArrayList<>();
    batchBytes = 0;
    return taken;
  }

  /** Checks the messages that were offered so far. */
  void flush() {
    Map<Boolean, List<Candidate>> byCall =
        take().stream().collect(Collectors.partitioningBy(each -> mayCall(each.message())));
    byCall.getOrDefault(false, List.of()).forEach(this::check);
    ConcurrentReads.forEach(
        byCall.getOrDefault(true, List.of()),
        candidate -> {
          sources.table().maintenance().awaitShare();
          check(candidate);
        });
  }

  private boolean mayCall(DelayedMessage message) {
    return message.chunks().isPresent() || sources.withdrawals().needsLookup(message);
  }

  private void check(Candidate candidate) {
    DelayedMessage message = candidate.message();
    if (!delivered.isOutstanding(
        message, candidate.isUntouched(), sources.withdrawals()::willArrive)) {
      return;
    }
    if (message.chunks().isEmpty() || (!payload && filter.key() == null)) {
      sink.accept(candidate.position(), message);
      return;
    }
    loads.acquireUninterruptibly();
    try {
      sources.table().maintenance().awaitShare();
      DelayedMessage whole = bundles.withPayload(message, sources.stores().chunkStore()::read);
      if (filter.hasKey(whole.source())) {
        sink.accept(candidate.position(), payload ? whole : message);
      }
    } catch (NewerBundleVersionException | UnreadableBundleException _) {
      // The replicas delete the chunks of a message that they have delivered.
      if (message.due().isAfter(sources.wall().instant())) {
        notes.accept(
            "The large message %1$s is missing, because its content is unreadable. See 'delayline find %1$s'."
                .formatted(message.source().origin()));
      }
    } finally {
      loads.release();
    }
  }
}
