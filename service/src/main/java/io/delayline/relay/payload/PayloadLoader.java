package io.delayline.relay.payload;

import io.delayline.codec.NewerBundleVersionException;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.model.ChunkReference;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.runtime.InFlightBudget;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Loads the payloads of large records with bounded concurrency and memory. Queued requests hold
 * only a reference, so thousands of large records can be due together. The table and the {@link
 * PayloadOffloader} have separate limits, and targets take turns within each. Thread-safe.
 */
public final class PayloadLoader {
  /** Each load reads its chunks sequentially. */
  private static final int MAX_CONCURRENT_LOADS = 4;

  /**
   * The memory limit for loaded payloads.
   *
   * @param drain the drain budget, which is also charged so that SQS receives slow down
   * @param maxBytes the maximum for all loaded payloads; a larger payload is loaded alone
   */
  public record PayloadMemoryLimit(InFlightBudget drain, long maxBytes) {}

  /**
   * @param pointer the chunks of a payload that is offloaded; empty until the table has returned
   *     them
   */
  private record LoadRequest(
      DelayedMessage reference,
      ChunkReference chunks,
      List<byte[]> pointer,
      BooleanSupplier stillNeeded,
      Consumer<PayloadLoadResult> callback) {}

  /** The loads from one service, guarded by the loader's lock. */
  private static final class LoadQueue {
    final SequencedMap<String, Queue<LoadRequest>> byTarget = new LinkedHashMap<>();
    final InFlightBudget loading;

    LoadQueue(long maxBytes) {
      this.loading = new InFlightBudget(MAX_CONCURRENT_LOADS, maxBytes);
    }
  }

  private final ChunkStore store;
  private final PayloadChunker chunker;
  private final InFlightBudget drainBudget;
  private final InFlightBudget payloadBudget;
  private final Executor executor;
  private final InstantSource wall;
  private final PayloadMetrics metrics;
  private final LoadQueue fromTable;
  private final LoadQueue fromOffloader;

  /**
   * @param executor runs each load on a thread of its own
   */
  public PayloadLoader(
      ChunkStore store,
      PayloadChunker chunker,
      PayloadMemoryLimit memory,
      Executor executor,
      InstantSource wall,
      PayloadMetrics metrics) {
    this.store = store;
    this.chunker = chunker;
    this.drainBudget = memory.drain();
    this.payloadBudget = new InFlightBudget(Long.MAX_VALUE, memory.maxBytes());
    this.fromTable = new LoadQueue(Long.MAX_VALUE);
    this.fromOffloader =
        new LoadQueue(memory.maxBytes() / 2); // Hanging reads leave memory for the table.
    this.executor = executor;
    this.wall = wall;
    this.metrics = metrics;
  }

  /**
   * Queues a load without blocking.
   *
   * @param stillNeeded checked just before reading, because the lease may have been lost meanwhile
   * @param callback called exactly once; a loaded message must be {@linkplain #release released}
   */
  public void load(
      DelayedMessage reference, BooleanSupplier stillNeeded, Consumer<PayloadLoadResult> callback) {
    enqueue(
        new LoadRequest(
            reference, reference.chunks().orElseThrow(), List.of(), stillNeeded, callback));
    startWaiting();
  }

  private synchronized void enqueue(LoadRequest load) {
    queueOf(load)
        .byTarget
        .computeIfAbsent(load.reference().target().topic(), _ -> new ArrayDeque<>())
        .add(load);
  }

  private LoadQueue queueOf(LoadRequest load) {
    return load.pointer().isEmpty() ? fromTable : fromOffloader;
  }

  /** Frees the memory of a loaded message after its send has completed. */
  public void release(DelayedMessage loaded) {
    freeMemory(loaded.source().footprint());
    startWaiting();
  }

  private void startWaiting() {
    for (var next = admitNext(); next.isPresent(); next = admitNext()) {
      LoadRequest load = next.get();
      try {
        executor.execute(() -> run(load));
      } catch (RejectedExecutionException e) {
        complete(load, Optional.of(new PayloadLoadResult.RetryLoad("stopping")));
      }
    }
  }

  private synchronized Optional<LoadRequest> admitNext() {
    return admitFrom(fromOffloader).or(() -> admitFrom(fromTable));
  }

  /** Dequeues the next target's oldest request if a load slot and enough memory are available. */
  private Optional<LoadRequest> admitFrom(LoadQueue queue) {
    if (queue.byTarget.isEmpty() || queue.loading.isFull()) {
      return Optional.empty();
    }
    int footprint = queue.byTarget.firstEntry().getValue().element().chunks().footprint();
    if (!payloadBudget.tryAcquire(1, footprint)) {
      return Optional.empty();
    }
    var target = queue.byTarget.pollFirstEntry();
    LoadRequest first = target.getValue().remove();
    if (!target.getValue().isEmpty()) {
      queue.byTarget.putLast(target.getKey(), target.getValue());
    }
    queue.loading.acquire(1, footprint);
    drainBudget.acquire(0, footprint);
    return Optional.of(first);
  }

  private synchronized void freeMemory(long footprint) {
    payloadBudget.release(1, footprint);
    drainBudget.release(0, footprint);
  }

  private void run(LoadRequest load) {
    Optional<PayloadLoadResult> result =
        Optional.of(new PayloadLoadResult.RetryLoad("the payload load was aborted"));
    try {
      result =
          load.stillNeeded().getAsBoolean()
              ? read(load)
              : Optional.of(new PayloadLoadResult.RetryLoad("the payload is no longer needed"));
    } finally { // also when an error ends this thread
      complete(load, result);
      startWaiting();
    }
  }

  private void complete(LoadRequest load, Optional<PayloadLoadResult> result) {
    queueOf(load).loading.release(1, load.chunks().footprint());
    if (result.orElse(null) instanceof PayloadLoadResult.Loaded(DelayedMessage loaded)) {
      // Releases up to 0.4.0 stored too small a footprint for a record with many headers.
      long missing = loaded.source().footprint() - load.chunks().footprint();
      payloadBudget.acquire(0, missing);
      drainBudget.acquire(0, missing);
    } else {
      freeMemory(load.chunks().footprint());
    }
    result.ifPresent(load.callback());
  }

  /** Returns empty if the payload is offloaded, and the request has moved to that queue. */
  private Optional<PayloadLoadResult> read(LoadRequest load) {
    ChunkReference chunks = load.chunks();
    List<byte[]> pieces = new ArrayList<>(load.pointer());
    try {
      while (pieces.size() < chunks.count()) {
        Optional<byte[]> piece = store.read(new ChunkStore.ChunkKey(chunks.id(), pieces.size()));
        if (piece.isEmpty()) {
          return Optional.of(classifyMissingChunk(chunks));
        }
        pieces.add(piece.get());
      }
    } catch (RuntimeException e) {
      return Optional.of(new PayloadLoadResult.RetryLoad(String.valueOf(e.getMessage())));
    }
    if (load.pointer().isEmpty() && PayloadChunker.isOffloaded(pieces)) {
      enqueue(
          new LoadRequest(load.reference(), chunks, pieces, load.stillNeeded(), load.callback()));
      return Optional.empty();
    }
    return Optional.of(join(load, pieces));
  }

  private PayloadLoadResult join(LoadRequest load, List<byte[]> pieces) {
    try {
      DelayedMessage whole = chunker.join(load.reference(), pieces);
      metrics.loaded.increment();
      return new PayloadLoadResult.Loaded(whole);
    } catch (UnreadableBundleException e) {
      return new PayloadLoadResult.Unrecoverable(
          new Rejection(RejectReason.UNREADABLE, String.valueOf(e.getMessage())));
    } catch (NewerBundleVersionException | RuntimeException e) { // newer format or failed read
      return new PayloadLoadResult.RetryLoad(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Chunks are deleted only after their record is settled. Until their TTL, a missing chunk
   * therefore proves that this message is a duplicate.
   */
  private PayloadLoadResult classifyMissingChunk(ChunkReference chunks) {
    if (wall.instant().isBefore(chunks.expiresAt())) {
      metrics.alreadySettled.increment();
      return new PayloadLoadResult.AlreadySettled();
    }
    String detail =
        "The record's payload expired from DynamoDB at %s. Send it again unless it was delivered."
            .formatted(chunks.expiresAt());
    return new PayloadLoadResult.Unrecoverable(new Rejection(RejectReason.UNREADABLE, detail));
  }
}
