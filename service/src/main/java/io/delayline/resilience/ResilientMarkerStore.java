package io.delayline.resilience;

import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.Lane;
import io.delayline.feature.requests.marker.MarkerPack;
import io.delayline.feature.requests.marker.MarkerPage;
import io.delayline.feature.requests.marker.MarkerRange;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.marker.Watermarks;
import io.delayline.health.ExternalCall;
import io.delayline.model.SendOutcome;
import io.delayline.order.DelayTopicLog;
import io.delayline.resilience.CallRetrier.Policy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/** Retries and monitors the calls for cancel markers. */
public final class ResilientMarkerStore implements MarkerStore {
  private final MarkerStore delegate;
  private final StoreCaller table;
  private final Supplier<Watermarks> watermark;
  private final Supplier<List<DelayTopicLog>> logs;

  public ResilientMarkerStore(MarkerStore delegate, StoreCaller table) {
    this.delegate = delegate;
    this.table = table;
    this.watermark = table.shared(delegate::readWatermarks);
    this.logs = table.shared(delegate::readTopicLogs);
  }

  @Override
  public MarkerState createIfAbsent(CancelMarker marker, MarkerState state, Instant expiresAt) {
    return table.get(
        ExternalCall.WRITE_MARKER, () -> delegate.createIfAbsent(marker, state, expiresAt));
  }

  @Override
  public void putCancelled(CancelMarker marker, Instant expiresAt) {
    table.run(ExternalCall.WRITE_MARKER, () -> delegate.putCancelled(marker, expiresAt));
  }

  /** A write whose outcome is unknown could arrive after its repeat was decided, and undo that. */
  @Override
  public List<SendOutcome> putAll(List<CancelMarker> markers, Duration retention) {
    return table.batch(
        ExternalCall.WRITE_MARKERS,
        Policy.NOT_IDEMPOTENT,
        markers,
        batch -> delegate.putAll(batch, retention));
  }

  @Override
  public MarkerState decide(CancelMarker marker, MarkerState decision) {
    return table.get(ExternalCall.DECIDE_MARKER, () -> delegate.decide(marker, decision));
  }

  @Override
  public MarkerPage read(MarkerRange range) {
    return table.get(ExternalCall.READ_MARKERS, () -> delegate.read(range));
  }

  @Override
  public MarkerPage readWithoutRetry(MarkerRange range) {
    return table.get(
        ExternalCall.READ_MARKERS, Policy.NONE, () -> delegate.readWithoutRetry(range));
  }

  /** Does not retry, for the same reason as {@link #putAll}. */
  @Override
  public SendOutcome appendPack(MarkerPack pack) {
    return table.single(
        ExternalCall.WRITE_MARKERS, Policy.NOT_IDEMPOTENT, pack, delegate::appendPack);
  }

  @Override
  public List<SendOutcome> putPacks(List<MarkerPack> packs, Duration retention) {
    return table.batch(
        ExternalCall.WRITE_MARKERS,
        Policy.STANDARD,
        packs,
        batch -> delegate.putPacks(batch, retention));
  }

  @Override
  public MarkerState decidePack(MarkerPack pack, MarkerState decision) {
    return table.get(ExternalCall.DECIDE_MARKER, () -> delegate.decidePack(pack, decision));
  }

  @Override
  public List<SendOutcome> deletePacks(List<MarkerPack> packs) {
    return table.batch(ExternalCall.WRITE_MARKERS, Policy.STANDARD, packs, delegate::deletePacks);
  }

  @Override
  public Watermarks readWatermarks() {
    return table.get(ExternalCall.READ_WATERMARK, watermark);
  }

  @Override
  public void raiseWatermark(Lane lane, long second) {
    table.run(ExternalCall.RAISE_WATERMARK, () -> delegate.raiseWatermark(lane, second));
  }

  @Override
  public void raiseSkipped(long second) {
    table.run(ExternalCall.RAISE_WATERMARK, () -> delegate.raiseSkipped(second));
  }

  @Override
  public void removeLane(Lane lane, long second) {
    table.run(ExternalCall.RAISE_WATERMARK, () -> delegate.removeLane(lane, second));
  }

  @Override
  public List<DelayTopicLog> readTopicLogs() {
    return table.get(ExternalCall.READ_MARKERS, logs);
  }

  @Override
  public void putTopicLog(DelayTopicLog log) {
    table.run(ExternalCall.WRITE_LOG, () -> delegate.putTopicLog(log));
  }
}
