package io.delayline.feature.requests.decide;

import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.MarkerCodec;
import io.delayline.feature.requests.marker.MarkerLimits;
import io.delayline.feature.requests.marker.MarkerPack;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.queue.LingeringBatcher;
import io.delayline.relay.queue.LingeringBatcher.BatchEntry;
import io.delayline.runtime.InFlightBudget;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Gatherers;

/**
 * Collects markers in packs, and treats each pack like a single marker: it writes the pack to the
 * log as undecided, reads the watermark, and cancels the pack if all its seconds were still open.
 * Thread-safe.
 */
final class CancelLogWriter extends LingeringBatcher<CancelLogWriter.Write, CancelMarker> {
  /**
   * @param mayStart is asked just before the write; if it refuses, the write fails
   * @param onOutcome receives {@link SendOutcome.Acknowledged} once the marker is in effect. After
   *     a failure it may be in effect too.
   * @param alone runs instead of the write if there are too few markers for a pack; must not block
   */
  record Write(
      CancelMarker marker,
      BooleanSupplier mayStart,
      Consumer<SendOutcome> onOutcome,
      Runnable alone) {}

  private final MarkerStore store;
  private final RandomGenerator random;
  private final MarkerLimits limits;

  CancelLogWriter(
      MarkerStore store,
      Executor calls,
      Executor lingerTimer,
      RandomGenerator random,
      MarkerLimits limits) {
    super(calls, lingerTimer, new InFlightBudget(MarkerCodec.MAX_MARKERS, Long.MAX_VALUE));
    this.store = store;
    this.random = random;
    this.limits = limits;
  }

  /** Adds a marker without blocking. */
  void write(Write write) {
    add(List.of(write), 0);
  }

  @Override
  protected List<List<BatchEntry<Write, CancelMarker>>> pack(List<Write> writes) {
    if (writes.size() < MarkerPack.MIN_MARKERS) {
      runForAll(writes, write -> write.alone().run());
      return List.of();
    }
    return writes.stream()
        .map(write -> new BatchEntry<>(write.marker(), List.of(write)))
        .gather(Gatherers.windowFixed(MarkerCodec.MAX_MARKERS))
        .toList();
  }

  @Override
  protected List<BatchEntry<Write, CancelMarker>> admit(
      List<BatchEntry<Write, CancelMarker>> batch) {
    return batch.stream().filter(entry -> admit(entry.items().getFirst())).toList();
  }

  private static boolean admit(Write write) {
    boolean starts = write.mayStart().getAsBoolean();
    if (!starts) {
      write.onOutcome().accept(SendOutcome.notApplied("the partition is revoked"));
    }
    return starts;
  }

  @Override
  protected List<SendOutcome> call(List<BatchEntry<Write, CancelMarker>> batch) {
    List<CancelMarker> markers = contents(batch);
    SendOutcome outcome;
    try {
      outcome =
          MarkerPack.forLog(markers, random, limits.groupMarkers()).stream()
                  .allMatch(pack -> write(pack, markers))
              ? SendOutcome.ACKNOWLEDGED
              : SendOutcome.notApplied("the pack of cancel markers did not take effect");
    } catch (ServiceUnavailableException e) {
      outcome = SendOutcome.notApplied(e);
    }
    return Collections.nCopies(markers.size(), outcome);
  }

  private boolean write(MarkerPack pack, List<CancelMarker> markers) {
    return store.appendPack(pack) instanceof SendOutcome.Acknowledged
        && markers.stream()
            .map(CancelMarker::subject)
            .noneMatch(store.readWatermarks()::isClosedFor)
        && store.decidePack(pack, MarkerState.CANCELLED) == MarkerState.CANCELLED;
  }

  @Override
  protected void onOutcome(List<Write> writes, SendOutcome outcome) {
    runForAll(writes, write -> write.onOutcome().accept(outcome));
  }
}
