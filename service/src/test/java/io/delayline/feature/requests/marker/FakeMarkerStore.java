package io.delayline.feature.requests.marker;

import io.delayline.feature.requests.series.InMemoryIdIndexStore.Item;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.relay.queue.FaultScript;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Adds faults, call counts and copying to the in-memory marker store. */
public final class FakeMarkerStore extends InMemoryMarkerStore {
  /** The calls that can be made to fail and are counted. */
  public enum Call {
    ASK,
    DECIDE,
    READ,
    CLOSED,
    CLOSE,
    PUT_PACKS,
    DECIDE_PACK,
    DELETE_PACKS,
    READ_LOG,
    READ_WINDOW
  }

  private final FaultScript<Call> script = new FaultScript<>();

  /** The markers that have taken effect in a pack or have expired, by their cancel key. */
  private final Map<CancelKey, Set<CancelMarker>> effective = new HashMap<>();

  private Duration packRetention = Duration.ZERO;
  private int pageItems = Integer.MAX_VALUE;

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

  /** Deletes the markers and packs whose TTL has passed. */
  public synchronized void expire(Instant now) {
    for (Item item : items()) {
      if (item.expiresAt().isBefore(now)) {
        removeItem(item);
        if (item.state() == MarkerState.CANCELLED) {
          remember(item.marker());
        }
      }
    }
    super.deletePacks(
        packs().stream()
            .filter(pack -> pack.expiry(packRetention).filter(now::isAfter).isPresent())
            .toList());
  }

  private void remember(CancelMarker marker) {
    effective.computeIfAbsent(marker.subject(), _ -> new HashSet<>(2)).add(marker);
  }

  /** Returns all stored markers. */
  public synchronized Map<CancelMarker, MarkerState> all() {
    return states(items().stream());
  }

  /** Stores an effective marker at the message's own position. */
  public synchronized void cancel(DelayedMessage message) {
    CancelMarker marker =
        CancelMarker.of(CancelKey.of(message), RecordPosition.of(message.source()));
    putItem(new Item(marker, MarkerState.CANCELLED, MessageId.LATEST_DUE));
  }

  /** Overwrites a marker's state, deliberately violating the contract. */
  public synchronized MarkerState overwrite(CancelMarker marker, MarkerState decision) {
    itemsOf(marker.shard(), marker.sortKey())
        .filter(item -> item.marker().equals(marker))
        .findAny()
        .ifPresent(item -> putItem(new Item(marker, decision, item.expiresAt())));
    return decision;
  }

  /** Returns whether a marker that has taken effect cancels the message. */
  public synchronized boolean cancels(String topic, MessageId id, RecordPosition message) {
    var subject = new CancelKey(topic, id);
    return Stream.concat(
            effective.getOrDefault(subject, Set.of()).stream(),
            itemsOf(subject.shard(), StoredMarker.subjectOf(subject))
                .filter(item -> item.state() == MarkerState.CANCELLED)
                .map(Item::marker))
        .anyMatch(marker ->
            marker.isForSingleMessage()
                ? marker.position().equals(message)
                : !WriteOrder.BY_TIMESTAMP.isAfter(message, StoredMarker.of(marker).upTo()));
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
  public synchronized MarkerPage read(MarkerRange range) {
    Call call =
        switch (range.place()) {
          case MarkerPlace.Log _ -> Call.READ_LOG;
          case MarkerPlace.Window _ -> Call.READ_WINDOW;
          case MarkerShard _ -> Call.READ;
        };
    return script.call(call, () -> shorten(range, super.read(range)));
  }

  /** Ends each page after this many single markers or packs. */
  public synchronized void pageItems(int count) {
    pageItems = count;
  }

  private MarkerPage shorten(MarkerRange range, MarkerPage page) {
    if (page.markers().size() >= pageItems) {
      SequencedMap<CancelMarker, MarkerState> first = new LinkedHashMap<>();
      page.markers().entrySet().stream()
          .limit(pageItems)
          .forEach(each -> first.put(each.getKey(), each.getValue()));
      return new MarkerPage(
          first,
          List.of(),
          Optional.of(range.continuedAfter(first.lastEntry().getKey().sortKey())));
    }
    if (page.packs().size() >= pageItems) {
      List<MarkerPack> first = page.packs().subList(0, pageItems);
      return new MarkerPage(
          page.markers(), first, Optional.of(range.continuedAfter(first.getLast().sortKey())));
    }
    return page;
  }

  @Override
  public synchronized List<SendOutcome> putPacks(List<MarkerPack> packs, Duration retention) {
    packRetention =
        packs.stream().anyMatch(pack -> pack.expiry(retention).isPresent())
            ? retention
            : packRetention;
    return batch(Call.PUT_PACKS, packs, () -> super.putPacks(packs, retention));
  }

  @Override
  public synchronized MarkerState decidePack(MarkerPack pack, MarkerState decision) {
    return script.call(
        Call.DECIDE_PACK,
        () -> {
          MarkerState state = super.decidePack(pack, decision);
          pack.withState(state).effectiveMarkers().forEach(this::remember);
          return state;
        });
  }

  @Override
  public synchronized List<SendOutcome> deletePacks(List<MarkerPack> packs) {
    return batch(Call.DELETE_PACKS, packs, () -> super.deletePacks(packs));
  }

  private List<SendOutcome> batch(
      Call call, List<MarkerPack> packs, Supplier<List<SendOutcome>> write) {
    try {
      return script.call(call, write::get);
    } catch (ServiceUnavailableException e) {
      return Collections.nCopies(packs.size(), SendOutcome.unknownOutcome("injected"));
    }
  }

  @Override
  public synchronized Watermarks readWatermarks() {
    return script.call(Call.CLOSED, super::readWatermarks);
  }

  @Override
  public synchronized void raiseWatermark(Lane lane, long second) {
    var _ =
        script.call(
            Call.CLOSE,
            () -> {
              super.raiseWatermark(lane, second);
              return true;
            });
  }
}
