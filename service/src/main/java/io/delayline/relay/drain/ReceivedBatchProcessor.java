package io.delayline.relay.drain;

import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.DecodedBundle;
import io.delayline.codec.NewerBundleVersionException;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import io.delayline.relay.BundleHandler;
import io.delayline.relay.delivery.PreparedDelivery;
import io.delayline.relay.drain.BundleRerouter.RerouteBatch;
import io.delayline.relay.drain.LeaseContents.Encoded;
import io.delayline.relay.drain.LeaseContents.Records;
import io.delayline.relay.drain.LeaseContents.References;
import io.delayline.relay.drain.LeaseContents.Unreadable;
import io.delayline.relay.queue.DelayQueue.ReceivedMessage;
import io.delayline.relay.queue.QueueLagTracker;
import io.delayline.runtime.Sleeper;
import io.delayline.runtime.Tuning;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Processes the bundles of each SQS receive: decodes and leases them, schedules or reroutes their
 * records, and finalizes the leases. One thread owns each batch until its messages are deleted.
 * Thread-safe.
 *
 * @param large takes the {@linkplain DecodedBundle#isLarge large} bundles, and those that would
 *     crowd a small budget, so that no others wait behind them
 * @param sleepers creates one sleeper per batch
 * @param executor runs each batch on its own thread
 */
public record ReceivedBatchProcessor(
    BundleCodec codec,
    LeaseManager leaseManager,
    LeasedRecordSender sender,
    BundleRerouter rerouter,
    LeaseFinalizer finalizer,
    DecodeQueue ordinary,
    DecodeQueue large,
    QueueLagTracker lag,
    Duration leadTime,
    InstantSource wall,
    LongSupplier nanos,
    Supplier<Sleeper> sleepers,
    Executor executor,
    DrainMetrics metrics,
    Optional<BundleHandler> handler,
    EarlyBundleBuffer early) {
  /** Kept short, because a crash duplicates the records of bundles that are not yet deleted. */
  private static final Duration MAX_DELETE_DELAY = Duration.ofMillis(500);

  /** SQS delays are whole seconds, so a bundle can become visible this much early. */
  private static final Duration SQS_DELAY_RESOLUTION = Duration.ofSeconds(1);

  /** Arbitrary: a completed lease always ends the sleep. */
  private static final Duration IDLE_SLEEP = Duration.ofSeconds(10);

  /**
   * Leases the bundles and charges them to the budget before returning. Remote calls run on the
   * executor.
   *
   * @param deadline when the leases expire, in monotonic nanoseconds counted from before the
   *     receive
   * @return whether every bundle is known to have been received as soon as it became visible
   */
  boolean process(List<ReceivedMessage> received, long deadline) {
    return process(received, new ReceivedBatch(deadline, true));
  }

  /** Like {@link #process}, for a message that this replica has kept invisible since it failed. */
  void retry(ReceivedMessage kept, long deadline) {
    process(List.of(kept), new ReceivedBatch(deadline, false));
  }

  private boolean process(List<ReceivedMessage> received, ReceivedBatch batch) {
    metrics.received.increment(received.size());
    try {
      received.forEach(batch::open);
      executor.execute(batch);
      return batch.promptBundles == received.size();
    } catch (RuntimeException e) {
      batch.abandon();
      throw e;
    }
  }

  /**
   * Must be called regularly, because a queue does not notice when others release shared memory.
   */
  void openWaitingBundles() {
    ordinary.openWaiting();
    large.openWaiting();
  }

  /** Whether bundles wait for memory that newly received ones would also need. */
  boolean lacksMemory() {
    return ordinary.hasWaiting();
  }

  /**
   * Whether a bundle is due soon enough for the delivery timer. While the clock is skewed the
   * remaining delay is unknown, so no bundle is rerouted.
   */
  private boolean waitsInMemory(Instant due) {
    Instant horizon = wall.instant().plus(leadTime).plus(SQS_DELAY_RESOLUTION);
    return due.isBefore(horizon) || !leaseManager.isClockInSync();
  }

  private void openWaiting(BundleLease lease, Encoded contents, DecodeQueue memory) {
    RerouteBatch reroutes = rerouter.newBatch();
    try {
      dispatch(lease, contents, decodeAgain(contents), memory, reroutes);
    } finally {
      memory.unreserve(contents.decodedBytes());
    }
    reroutes.send();
  }

  private void openBuffered(BundleLease lease, Encoded contents) {
    if (attach(lease, contents, decodeAgain(contents), 0, ordinary)) {
      schedule(lease);
    }
  }

  private List<DelayedMessage> decodeAgain(Encoded contents) {
    try {
      return codec.decode(contents.bundle());
    } catch (UnreadableBundleException | NewerBundleVersionException e) {
      throw new IllegalStateException("The bundle was readable when it was received", e);
    }
  }

  private void dispatch(
      BundleLease lease,
      Encoded contents,
      List<DelayedMessage> messages,
      DecodeQueue memory,
      RerouteBatch reroutes) {
    if (waitsInMemory(contents.due())) {
      if (attach(lease, contents, messages, 0, memory)) {
        schedule(lease);
      }
    } else if (attach(lease, contents, messages, contents.bundle().size(), memory)) {
      reroutes.add(lease, contents.bundle());
    }
  }

  /**
   * @param keptBytes the size of the encoded form, if it stays in memory
   */
  private static boolean attach(
      BundleLease lease,
      Encoded contents,
      List<DelayedMessage> messages,
      int keptBytes,
      DecodeQueue memory) {
    long footprint = Records.footprint(messages) + keptBytes;
    if (!lease.attach(new Records(messages, contents.due(), contents.count(), footprint))) {
      lease.completeAll(SendOutcome.notApplied("the lease has ended"));
      return false;
    }
    memory.acquire(contents.count(), footprint);
    return true;
  }

  private void schedule(BundleLease lease) {
    lease.unsettled().forEach(index -> sender.schedule(lease, index));
  }

  private final class ReceivedBatch implements Runnable {
    private final long deadline;
    private final boolean showsLag;

    /** Each open lease, and where its memory is charged. */
    private final Map<BundleLease, DecodeQueue> leases = new LinkedHashMap<>();

    private final Queue<BundleLease> completed = new ConcurrentLinkedQueue<>();
    private final Sleeper sleeper = sleepers.get();
    private final RerouteBatch reroutes = rerouter.newBatch();
    private int promptBundles;

    ReceivedBatch(long deadline, boolean showsLag) {
      this.deadline = deadline;
      this.showsLag = showsLag;
    }

    void open(ReceivedMessage incoming) {
      try {
        Bundle bundle = BundleBase64.parse(incoming.body());
        if (bundle.isReference() && handler.isPresent()) {
          Consumer<BundleHandler.Lease> work = handler.get().open(bundle);
          acquire(incoming, new References(bundle), ordinary)
              .map(HandledBundleLease::new)
              .ifPresent(work);
        } else {
          openRecords(incoming, bundle);
        }
      } catch (UnreadableBundleException e) {
        var contents = new Unreadable(incoming.body(), String.valueOf(e.getMessage()));
        acquire(incoming, contents, ordinary)
            .ifPresent(lease -> {
              metrics.recordUnreadable(incoming.messageId(), contents.cause());
              sender.deadLetterUnreadable(lease, contents);
            });
      } catch (NewerBundleVersionException e) {
        metrics.recordNewerVersion(incoming.messageId(), e);
        var contents = new Unreadable(incoming.body(), String.valueOf(e.getMessage()));
        acquire(incoming, contents, ordinary)
            .ifPresent(lease -> lease.completeAll(SendOutcome.notApplied(contents.cause())));
      }
    }

    /**
     * Decodes a bundle, and reserves the memory for its records. The bundle's size is known only
     * after decoding, so the receiver's own reservation covers this one bundle until then.
     */
    private void openRecords(ReceivedMessage incoming, Bundle bundle)
        throws UnreadableBundleException, NewerBundleVersionException {
      DecodedBundle decoded = codec.decodeUnlessLarge(bundle);
      List<DelayedMessage> messages = decoded.messages();
      long bytes =
          decoded.isLarge()
              ? decoded.footprint() + (long) messages.size() * PreparedDelivery.OVERHEAD_BYTES
              : Records.footprint(messages);
      var contents = new Encoded(bundle, decoded.due(), messages.size(), bytes);
      boolean isLarge = decoded.isLarge() || ordinary.wouldBeCrowdedBy(bytes);
      if (isLarge || !ordinary.tryReserve(bytes)) {
        DecodeQueue memory = isLarge ? large : ordinary;
        acquire(incoming, contents, memory)
            .ifPresent(lease ->
                memory.add(
                    new WaitingBundle(
                        lease, contents, () -> openWaiting(lease, contents, memory))));
        return;
      }
      try {
        acquire(incoming, contents, ordinary)
            .ifPresent(lease -> {
              promptBundles += showsLag && lag.received(incoming, contents.due()) ? 1 : 0;
              if (!tryBuffer(lease, contents)) {
                dispatch(lease, contents, messages, ordinary, reroutes);
              }
            });
      } finally {
        ordinary.unreserve(bytes);
      }
    }

    /**
     * A partly settled bundle is not buffered. After a shutdown, another replica would receive the
     * whole bundle and send duplicates of its settled records.
     */
    private boolean tryBuffer(BundleLease lease, Encoded contents) {
      return !waitsInMemory(contents.due())
          && lease.noneSettled()
          && early.offer(new WaitingBundle(lease, contents, () -> openBuffered(lease, contents)));
    }

    @Override
    public void run() {
      try {
        reroutes.send();
        while (!leases.isEmpty()) {
          List<BundleLease> ready = awaitCompleted();
          awaitEndOfBurst(ready);
          finalizer.finish(ready, wall.instant(), blocksLargeBundles(ready));
          ready.forEach(this::unregister);
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt(); // shutting down
      } finally {
        abandon();
      }
    }

    /**
     * Defers deletes, which would take a quarter of the CPU from the sends of a burst, unless
     * buffered bundles need their memory.
     */
    private void awaitEndOfBurst(List<BundleLease> ready) throws InterruptedException {
      long start = nanos.getAsLong();
      while (sender.isInBurst()
          && !blocksLargeBundles(ready)
          && !early.hasPriority()
          && nanos.getAsLong() - start < MAX_DELETE_DELAY.toNanos()
          && ready.stream()
              .allMatch(lease -> lease.allSettled() && lease.covers(LeaseFinalizer.REQUEUE_TIME))) {
        sleeper.sleep(Tuning.DELETE_LINGER);
      }
    }

    /** Drops the remaining leases. SQS redelivers their bundles after the visibility timeout. */
    void abandon() {
      for (BundleLease lease : List.copyOf(leases.keySet())) {
        finalizer.abandon(lease);
        unregister(lease);
      }
    }

    /** Waits for one completed lease, then lingers for the others. */
    private List<BundleLease> awaitCompleted() throws InterruptedException {
      while (completed.isEmpty()) {
        sleeper.sleep(IDLE_SLEEP);
      }
      List<BundleLease> ready = new ArrayList<>();
      long lingerEnd = nanos.getAsLong() + Tuning.DELETE_LINGER.toNanos();
      while (ready.size() < leases.size()) {
        long remaining = lingerEnd - nanos.getAsLong();
        BundleLease next = completed.poll();
        if (next != null) {
          ready.add(next);
        } else if (remaining > 0) {
          sleeper.sleep(Duration.ofNanos(remaining));
        } else {
          return ready;
        }
      }
      return ready;
    }

    /** Large bundles can be opened one at a time, so the delays of their deletes would add up. */
    private boolean blocksLargeBundles(List<BundleLease> ready) {
      return large.hasWaiting() && ready.stream().map(leases::get).anyMatch(large::equals);
    }

    private void onComplete(BundleLease lease) {
      completed.add(lease);
      sleeper.wake();
      early.onProgress();
    }

    /** Returns empty if an earlier lease has settled the message, and only its delete remains. */
    private Optional<BundleLease> acquire(
        ReceivedMessage incoming, LeaseContents contents, DecodeQueue memory) {
      var previous = finalizer.progress(incoming.messageId());
      var lease = new BundleLease(incoming, contents, previous, deadline, nanos, this::onComplete);
      leases.put(lease, memory);
      leaseManager.add(lease);
      if (contents instanceof Unreadable unreadable) {
        memory.acquire(0, unreadable.body().length());
      }
      if (lease.allSettled()) {
        onComplete(lease);
        return Optional.empty();
      }
      return Optional.of(lease);
    }

    private void unregister(BundleLease lease) {
      DecodeQueue memory = Objects.requireNonNull(leases.remove(lease));
      leaseManager.remove(lease);
      switch (lease.contents()) {
        case Records records -> memory.release(records.count(), records.footprint());
        case Unreadable unreadable -> memory.release(0, unreadable.body().length());
        case Encoded _, References _ -> {} // charged by the queue in which they wait
      }
      early.onProgress();
    }
  }
}
