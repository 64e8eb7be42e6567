package io.delayline.feature.requests.decide;

import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.marker.Watermarks;
import io.delayline.feature.requests.watermark.CancelPolicy;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.queue.DeadlineBatcher;
import io.delayline.relay.queue.LingeringBatcher.BatchEntry;
import io.delayline.runtime.BoundedExecutor;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Writes undecided markers in batches, and reads the watermark once after each batch. A batch has
 * no conditions, so every marker gets a random tag, and cannot overwrite one that is decided.
 * Thread-safe.
 */
final class MarkerBatcher extends DeadlineBatcher<MarkerBatcher.Write> {
  /** A request blocks its id meanwhile, so it goes ahead of a bulk of cancels by due time. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(30);

  record Write(CancelMarker marker, Instant deadline, Consumer<Optional<CancelMarker>> callback) {}

  private final MarkerStore store;
  private final InstantSource wall;
  private final RandomGenerator random;
  private final CancelPolicy policy;

  MarkerBatcher(
      MarkerStore store,
      BoundedExecutor calls,
      Executor lingerTimer,
      InstantSource wall,
      RandomGenerator random,
      CancelPolicy policy) {
    super(calls, lingerTimer, wall);
    this.store = store;
    this.wall = wall;
    this.random = random;
    this.policy = policy;
  }

  /**
   * Writes an undecided marker with the same effect as this one, without blocking.
   *
   * @param marker its scope must be {@link CancelMarker.Scope.UpToMillisecond}
   * @param callback receives the new marker if its second was still open after the write
   */
  void write(CancelMarker marker, Instant windowStart, Consumer<Optional<CancelMarker>> callback) {
    add(
        new Write(
            marker.withScope(
                new CancelMarker.Scope.UpToMillisecond(Long.toHexString(random.nextLong()))),
            Collections.min(List.of(windowStart, wall.instant().plus(MAX_WAIT))),
            callback));
  }

  @Override
  protected Instant deadline(Write write) {
    return write.deadline();
  }

  @Override
  protected List<SendOutcome> call(List<BatchEntry<Write, Write>> batch) {
    List<Write> writes = contents(batch);
    List<CancelMarker> markers = writes.stream().map(Write::marker).toList();
    List<SendOutcome> outcomes = store.putAll(markers, policy.markerRetention());
    Optional<Watermarks> watermarks =
        outcomes.contains(SendOutcome.ACKNOWLEDGED) ? readWatermarks() : Optional.empty();
    return IntStream.range(0, markers.size())
        .mapToObj(i ->
            watermarks.filter(read -> !read.isClosedFor(markers.get(i).subject())).isPresent()
                ? outcomes.get(i)
                : SendOutcome.unknownOutcome("the second may be closed"))
        .toList();
  }

  private Optional<Watermarks> readWatermarks() {
    try {
      return Optional.of(store.readWatermarks());
    } catch (ServiceUnavailableException e) {
      return Optional.empty(); // Each cancel then reads for itself and reports its own failure.
    }
  }

  @Override
  protected void onOutcome(List<Write> writes, SendOutcome outcome) {
    boolean open = outcome instanceof SendOutcome.Acknowledged;
    runForAll(
        writes,
        write -> write.callback().accept(open ? Optional.of(write.marker()) : Optional.empty()));
  }
}
