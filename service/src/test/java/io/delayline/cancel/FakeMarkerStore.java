package io.delayline.cancel;

import io.delayline.cancel.CancelMarker.MarkerState;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.queue.FakeDelayQueue.CallFault;
import io.delayline.queue.FaultScript;
import java.time.Instant;
import java.util.Map;

/** Adds faults, call counts and copying to the in-memory marker store. */
public final class FakeMarkerStore extends InMemoryMarkerStore {
  /** The calls that can be made to fail and are counted. */
  public enum Call {
    ASK,
    DECIDE,
    READ,
    CLOSED,
    CLOSE
  }

  private final FaultScript<Call> script = new FaultScript<>();

  /** Lets the next calls of this kind fail, one fault each, after those scripted before. */
  public synchronized void fail(Call call, CallFault... faults) {
    script.fail(call, faults);
  }

  /** Runs an action before each call of this kind takes effect. */
  public synchronized void during(Call call, Runnable action) {
    script.during(call, action);
  }

  /** How many calls of this kind have been made, the failed ones included. */
  public synchronized int calls(Call call) {
    return script.calls(call);
  }

  /** Returns all stored markers. */
  public synchronized Map<CancelMarker, MarkerState> all() {
    return states(items().stream());
  }

  /** Stores an effective marker at the message's own position. */
  public synchronized void cancel(DelayedMessage message) {
    CancelMarker marker =
        CancelMarker.of(CancelKey.of(message), RecordWriteOrder.of(message.source()));
    putItem(new Item(marker, MarkerState.CANCELLED, MessageId.LATEST_DUE));
  }

  /** Overwrites a marker's state, deliberately violating the contract. */
  public synchronized MarkerState overwrite(CancelMarker marker, MarkerState decision) {
    itemsOf(marker.key(), marker.sortKey())
        .filter(item -> item.marker().equals(marker))
        .findAny()
        .ifPresent(item -> putItem(new Item(marker, decision, item.expiresAt())));
    return decision;
  }

  /** Returns the marker that a conditional write would use in place of this one. */
  public static CancelMarker withEmptyTag(CancelMarker marker) {
    return marker.hasTag() ? marker.withTag("") : marker;
  }

  /** Returns whether an effective marker cancels the message. */
  public synchronized boolean cancels(String topic, MessageId id, RecordWriteOrder message) {
    CancelMarker single = CancelMarker.forSingleMessage(new CancelKey(topic, id), message);
    String subject = new CancelKey(topic, id).encoded();
    return itemsOf(single.key(), subject)
        .filter(item -> item.state() == MarkerState.CANCELLED)
        .map(Item::marker)
        .anyMatch(marker ->
            marker.equals(single)
                || (marker.subject().equals(subject) && !message.isAfter(marker.upTo())));
  }

  @Override
  public synchronized MarkerState createIfAbsent(CancelMarker marker, Instant expiresAt) {
    return script.call(Call.ASK, () -> super.createIfAbsent(marker, expiresAt));
  }

  @Override
  public synchronized MarkerState decide(CancelMarker marker, MarkerState decision) {
    return script.call(Call.DECIDE, () -> super.decide(marker, decision));
  }

  @Override
  public synchronized Map<CancelMarker, MarkerState> read(CancelMarkerKey key, int limit) {
    return script.call(Call.READ, () -> super.read(key, limit));
  }

  @Override
  public synchronized Map<CancelMarker, MarkerState> read(CancelMarkerKey key, String subject) {
    return script.call(Call.READ, () -> super.read(key, subject));
  }

  @Override
  public synchronized long readWatermark() {
    return script.call(Call.CLOSED, super::readWatermark);
  }

  @Override
  public synchronized void raiseWatermark(long second) {
    var _ =
        script.call(
            Call.CLOSE,
            () -> {
              super.raiseWatermark(second);
              return true;
            });
  }
}
