package io.delayline.sim.harness.fake;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.FakeMarkerStore;
import io.delayline.feature.requests.marker.Lane;
import io.delayline.feature.requests.marker.MarkerPack;
import io.delayline.feature.requests.marker.MarkerPage;
import io.delayline.feature.requests.marker.MarkerRange;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.marker.StoredMarker;
import io.delayline.feature.requests.marker.Watermarks;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.ThrottledException;
import io.delayline.order.DelayTopicLog;
import io.delayline.relay.park.ParkedStore;
import io.delayline.sim.harness.Safeguard;
import io.delayline.sim.harness.fault.RemoteOperation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;

/** One process's cancel marker store, with simulated latency and faults. */
public final class SimMarkerStore implements MarkerStore {
  private static final long PAGE_BYTES = 1 << 20;

  /** The attribute names of a marker, its two numbers and its longest state. */
  private static final int MARKER_BYTES = "pkskstatesubjectupTobyexpiresAtcancelled".length() + 16;

  /** The same for a pack, which has either a state or an expiry. */
  private static final int PACK_BYTES = "pkskpackexpiresAt".length() + 7;

  private final RemoteCallSimulator calls;
  private final FakeMarkerStore store;

  public SimMarkerStore(RemoteCallSimulator calls) {
    this.calls = calls;
    this.store = calls.env().table().markers();
  }

  @Override
  public MarkerState createIfAbsent(CancelMarker marker, Instant expiresAt) {
    return calls.write(
        RemoteOperation.PUT_MARKER,
        marker.shard().partitionKey(),
        () -> store.createIfAbsent(marker, expiresAt));
  }

  @Override
  public List<SendOutcome> putAll(List<CancelMarker> markers, Duration retention) {
    return calls.writeAll(
        RemoteOperation.PUT_MARKER,
        markers,
        marker -> marker.shard().partitionKey(),
        marker -> store.putAll(List.of(stored(marker)), retention));
  }

  private CancelMarker stored(CancelMarker marker) {
    return calls.env().isDisabled(Safeguard.RANDOM_MARKER_TAGS) ? marker.withoutTag() : marker;
  }

  @Override
  public MarkerState decide(CancelMarker marker, MarkerState decision) {
    return calls.write(
        RemoteOperation.DECIDE_MARKER,
        marker.shard().partitionKey(),
        () ->
            calls.env().isDisabled(Safeguard.CONDITIONAL_DECISION)
                ? store.overwrite(marker, decision)
                : store.decide(stored(marker), decision));
  }

  @Override
  public MarkerPage read(MarkerRange range) {
    return calls.read(
        RemoteOperation.READ_MARKERS,
        range.place().partitionKey(),
        () -> shorten(range, store.read(range)),
        SimMarkerStore::bytes);
  }

  /** A page ends at 1 MiB, and sometimes before. */
  private MarkerPage shorten(MarkerRange range, MarkerPage full) {
    Random random = calls.env().scheduler().random();
    int items = full.markers().size() + full.packs().size();
    int maxItems = items > 0 && random.nextInt(8) == 0 ? 1 + random.nextInt(items) : items + 1;
    Map<CancelMarker, MarkerState> markers = new LinkedHashMap<>();
    List<MarkerPack> packs = new ArrayList<>();
    long bytes = 0;
    for (var marker : full.markers().entrySet()) {
      markers.put(marker.getKey(), marker.getValue());
      bytes += bytes(marker.getKey());
      if (bytes >= PAGE_BYTES || markers.size() == maxItems) {
        return new MarkerPage(
            markers, packs, Optional.of(range.continuedAfter(marker.getKey().sortKey())));
      }
    }
    for (MarkerPack pack : full.packs()) {
      packs.add(pack);
      bytes += bytes(pack);
      if (bytes >= PAGE_BYTES || markers.size() + packs.size() == maxItems) {
        return new MarkerPage(markers, packs, Optional.of(range.continuedAfter(pack.sortKey())));
      }
    }
    return full;
  }

  private static long bytes(MarkerPage page) {
    return page.markers().keySet().stream().mapToLong(SimMarkerStore::bytes).sum()
        + page.packs().stream().mapToLong(SimMarkerStore::bytes).sum();
  }

  /** The sort key repeats the subject, the origin and the timestamp, with two separators. */
  public static long bytes(CancelMarker marker) {
    StoredMarker stored = StoredMarker.of(marker);
    int repeated = stored.subject().length() + stored.upTo().origin().toString().length();
    return MARKER_BYTES + marker.shard().partitionKey().length() + 2L * repeated + 15;
  }

  public static long bytes(MarkerPack pack) {
    return PACK_BYTES
        + pack.place().partitionKey().length()
        + pack.sortKey().length()
        + pack.content().length;
  }

  @Override
  public List<SendOutcome> putPacks(List<MarkerPack> packs, Duration retention) {
    return writeAll(packs, pack -> store.putPacks(List.of(pack), retention).getFirst());
  }

  @Override
  public List<SendOutcome> deletePacks(List<MarkerPack> packs) {
    return writeAll(packs, pack -> store.deletePacks(List.of(pack)).getFirst());
  }

  /** A delete costs as much as the write of its item. */
  private List<SendOutcome> writeAll(
      List<MarkerPack> packs, Function<MarkerPack, SendOutcome> write) {
    assertThat(packs.stream().map(pack -> pack.place() + pack.sortKey()))
        .doesNotHaveDuplicates()
        .hasSizeBetween(1, ParkedStore.MAX_BATCH);
    return calls.batch(
        RemoteOperation.PUT_MARKER,
        packs,
        taken ->
            taken.stream()
                .map(pack ->
                    tryCharge(pack)
                        ? write.apply(pack)
                        : SendOutcome.notApplied("left unprocessed"))
                .toList());
  }

  private boolean tryCharge(MarkerPack pack) {
    return calls
        .env()
        .table()
        .throughput()
        .writes()
        .tryConsume(pack.place().partitionKey(), bytes(pack));
  }

  /** An update costs as much as the write of its item. */
  @Override
  public MarkerState decidePack(MarkerPack pack, MarkerState decision) {
    Optional<MarkerState> state =
        calls.call(
            RemoteOperation.DECIDE_MARKER,
            () -> tryCharge(pack) ? Optional.of(decideStored(pack, decision)) : Optional.empty());
    return state.orElseThrow(() ->
        new ThrottledException("throttled", new ServiceUnavailableException("at the key's limit")));
  }

  private MarkerState decideStored(MarkerPack pack, MarkerState decision) {
    if (calls.env().isDisabled(Safeguard.CONDITIONAL_DECISION)) {
      store.appendPack(pack.withState(MarkerState.ASKED));
    }
    return store.decidePack(pack, decision);
  }

  @Override
  public Watermarks readWatermarks() {
    return calls.read(
        RemoteOperation.READ_WATERMARK,
        PartitionThroughput.CONTROL,
        () ->
            calls.env().isDisabled(Safeguard.CANCEL_WATERMARK)
                ? Watermarks.NONE
                : store.readWatermarks());
  }

  @Override
  public void raiseWatermark(Lane lane, long second) {
    updateWatermarks(() -> store.raiseWatermark(lane, second));
  }

  @Override
  public void removeLane(Lane lane, long second) {
    updateWatermarks(() -> store.removeLane(lane, second));
  }

  private void updateWatermarks(Runnable update) {
    var _ =
        calls.write(
            RemoteOperation.RAISE_WATERMARK,
            PartitionThroughput.CONTROL,
            () -> {
              update.run();
              return true;
            });
  }

  /** Most scenarios report no log, and are not slowed down by reading none. */
  @Override
  public List<DelayTopicLog> readTopicLogs() {
    return store.readTopicLogs().isEmpty()
        ? List.of()
        : calls.read(
            RemoteOperation.READ_MARKERS, PartitionThroughput.CONTROL, store::readTopicLogs);
  }

  @Override
  public void putTopicLog(DelayTopicLog log) {
    var _ =
        calls.write(
            RemoteOperation.PUT_MARKER,
            PartitionThroughput.CONTROL,
            () -> {
              store.putTopicLog(log);
              return true;
            });
  }
}
