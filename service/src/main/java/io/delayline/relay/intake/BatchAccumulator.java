package io.delayline.relay.intake;

import io.delayline.model.DelayedMessage;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.LingeringBatcher;
import io.delayline.runtime.InFlightBudget;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Packs intake's records and sends them to one sink, the earliest due first. Thread-safe. */
final class BatchAccumulator<T> extends LingeringBatcher<InFlightRecord, T> {
  private final BatchSink<T> sink;
  private final BiConsumer<List<InFlightRecord>, SendOutcome> onResult;
  private final SendExecutors.BatchExecutors pool;
  private final Predicate<List<BatchEntry<InFlightRecord, T>>> redirect;

  /** Creates an accumulator that never redirects a batch. */
  BatchAccumulator(
      BatchSink<T> sink,
      BiConsumer<List<InFlightRecord>, SendOutcome> onResult,
      SendExecutors.BatchExecutors pool,
      long flushBytes) {
    this(sink, onResult, pool, new InFlightBudget(Long.MAX_VALUE, flushBytes), _ -> false);
  }

  /**
   * @param onResult receives the outcome of every record, including those that cannot be packed
   * @param flushSize an empty budget for this accumulator alone; filling it ends the linger time
   * @param redirect is offered each batch just before its call, and returns whether it took it over
   */
  BatchAccumulator(
      BatchSink<T> sink,
      BiConsumer<List<InFlightRecord>, SendOutcome> onResult,
      SendExecutors.BatchExecutors pool,
      InFlightBudget flushSize,
      Predicate<List<BatchEntry<InFlightRecord, T>>> redirect) {
    super(pool.calls(), pool.lingerTimer(), flushSize);
    this.sink = sink;
    this.onResult = onResult;
    this.pool = pool;
    this.redirect = redirect;
  }

  /** Adds records that are {@link RecordState#BATCHED}. */
  void add(List<InFlightRecord> records) {
    add(records, records.stream().mapToLong(InFlightRecord::footprint).sum());
  }

  /** Batches share no backing list, so a completed one can be collected while others still wait. */
  @Override
  protected List<List<BatchEntry<InFlightRecord, T>>> pack(List<InFlightRecord> records) {
    List<InFlightRecord> together = new ArrayList<>();
    List<BatchEntry<InFlightRecord, T>> entries = new ArrayList<>();
    for (InFlightRecord record : records) {
      if (record.isIsolated()) {
        entries.addAll(packTogether(List.of(record)));
      } else {
        together.add(record);
      }
    }
    entries.addAll(packTogether(together));

    List<List<BatchEntry<InFlightRecord, T>>> batches = new ArrayList<>();
    int start = 0;
    for (List<T> batch : sink.batches(entries.stream().map(BatchEntry::content).toList())) {
      batches.add(List.copyOf(entries.subList(start, start + batch.size())));
      start += batch.size();
    }
    return batches;
  }

  /** Treats a packing error as a permanent failure, so that one bad record blocks no others. */
  private List<BatchEntry<InFlightRecord, T>> packTogether(List<InFlightRecord> records) {
    IdentityHashMap<DelayedMessage, InFlightRecord> byMessage = new IdentityHashMap<>();
    records.forEach(record -> byMessage.put(record.packableMessage(), record));
    try {
      return sink.pack(records.stream().map(InFlightRecord::packableMessage).toList()).stream()
          .map(p ->
              new BatchEntry<>(p.content(), p.messages().stream().map(byMessage::get).toList()))
          .toList();
    } catch (RuntimeException e) {
      onResult.accept(
          records,
          new SendOutcome.PermanentFailure(new Rejection(RejectReason.UNREADABLE, e.toString())));
      return List.of();
    }
  }

  @Override
  protected Executor executorFor(List<BatchEntry<InFlightRecord, T>> batch) {
    long bytes = batch.stream().map(BatchEntry::content).mapToLong(sink::bytes).sum();
    Instant due =
        Collections.min(
            batch.stream().map(entry -> entry.items().getFirst().message().due()).toList());
    return task -> pool.calls().execute(task, bytes, due, pool.wall().instant());
  }

  /** Fails an entry with a revoked record, so that its other records are packed again. */
  @Override
  protected List<BatchEntry<InFlightRecord, T>> admit(List<BatchEntry<InFlightRecord, T>> batch) {
    if (redirect.test(batch)) {
      return List.of();
    }
    List<BatchEntry<InFlightRecord, T>> allowed = new ArrayList<>();
    for (BatchEntry<InFlightRecord, T> entry : batch) {
      if (entry.items().stream().allMatch(record -> record.tryEnter(RecordState.STORING))) {
        allowed.add(entry);
      } else {
        onResult.accept(entry.items(), SendOutcome.notApplied("the partition is revoked"));
      }
    }
    return allowed;
  }

  @Override
  protected List<SendOutcome> call(List<BatchEntry<InFlightRecord, T>> batch) {
    BooleanSupplier isOwned =
        () ->
            batch.stream()
                .flatMap(entry -> entry.items().stream())
                .allMatch(InFlightRecord::isOwned);
    return pool.limit().measure(() -> sink.send(contents(batch), isOwned));
  }

  @Override
  protected void onOutcome(List<InFlightRecord> records, SendOutcome outcome) {
    onResult.accept(records, outcome);
  }
}
