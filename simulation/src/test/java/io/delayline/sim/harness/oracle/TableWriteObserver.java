package io.delayline.sim.harness.oracle;

import io.delayline.adapter.aws.dynamodb.RawItemParser;
import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.StoredMarker;
import io.delayline.model.Bundle;
import io.delayline.model.MessageId;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.SimProcess;
import io.delayline.testkit.table.ItemKey;
import io.delayline.testkit.table.TableItem;
import io.delayline.testkit.table.TableItems;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Notes what the oracles must know about the writes that have taken effect in the table. */
public final class TableWriteObserver implements TableItems.ChangeListener {
  private static final AttributeValue CANCELLED = AttributeValue.fromS("cancelled");

  private record Request(TableCall call, SimProcess caller) {}

  private final SimEnvironment env;
  private final Map<ItemKey, Integer> records = new HashMap<>();
  private final Map<CancelKey, Set<CancelMarker>> effectiveMarkers = new HashMap<>();
  private final Set<String> regressions = new TreeSet<>();
  private @Nullable Request request;

  public TableWriteObserver(SimEnvironment env) {
    this.env = env;
  }

  /** Attributes the changes during the effect to a replica's request. */
  public <T> T during(TableCall call, SimProcess caller, Supplier<T> effect) {
    request = new Request(call, caller);
    try {
      return effect.get();
    } finally {
      request = null;
    }
  }

  @Override
  public void changed(@Nullable TableItem before, @Nullable TableItem after) {
    trackMarkers(before, after);
    if (request == null) {
      return;
    }
    if (request.call() == TableCall.PUT_ROWS && after != null) {
      records.put(after.key(), Integer.parseInt(attribute(after, "count").n()));
      env.forwardedSlices().stored(bundle(after));
      trace(after, request.caller(), "written to the table, ");
    } else if (request.call() == TableCall.ROLL_BACK_ROW && before != null) {
      trace(before, request.caller(), "rolled back from the table, ");
    } else if (before != null
        && after != null
        && !cancelsHeldMessage(request.call(), before, after)) {
      TableRegressions.find(before, after).ifPresent(regressions::add);
    }
  }

  /** A closed second refuses a marker, which a stuck partition's owner then puts into effect. */
  private boolean cancelsHeldMessage(TableCall call, TableItem before, TableItem after) {
    if (call != TableCall.PUT_MARKER || !attribute(before, "state").s().equals("too_late")) {
      return false;
    }
    List<CancelMarker> cancelled = new ArrayList<>();
    forEachCancelled(after, cancelled::add);
    return cancelled.stream()
        .anyMatch(marker ->
            env.topics().partitions().stream()
                .filter(it ->
                    attribute(after, "by").s().matches(it.topic() + "~?-" + it.partition() + "-.*"))
                .anyMatch(it ->
                    new StuckPartitions(env)
                        .mayHold(
                            it, SimEnvironment.seconds(marker.subject().id().due()), env.now())));
  }

  /** A marker stays in effect after it expires or moves, but not if its state is overwritten. */
  private void trackMarkers(@Nullable TableItem before, @Nullable TableItem after) {
    if (after == null || (before == null && after.attributes().containsKey("pack"))) {
      return;
    }
    if (before != null) {
      forEachCancelled(before, marker -> markersOf(marker.subject()).remove(marker));
    }
    forEachCancelled(after, marker -> markersOf(marker.subject()).add(marker));
  }

  private static void forEachCancelled(TableItem item, Consumer<CancelMarker> action) {
    if (CANCELLED.equals(item.attributes().get("state"))) {
      RawItemParser.visit(
          item.attributes(), found -> action.accept(((ScannedItem.Marker) found).marker()));
    }
  }

  private Set<CancelMarker> markersOf(CancelKey subject) {
    return effectiveMarkers.computeIfAbsent(subject, _ -> new HashSet<>(2));
  }

  private void trace(TableItem row, SimProcess caller, String text) {
    if (env.ledger().tracing()) {
      env.ledger()
          .addTrace(env.catalog().recordsIn(bundle(row)), caller, text + row.key().partition());
    }
  }

  private static Bundle bundle(TableItem row) {
    return new Bundle(attribute(row, "bundle").b().asByteArrayUnsafe());
  }

  private static AttributeValue attribute(TableItem item, String name) {
    return Objects.requireNonNull(item.attributes().get(name), name);
  }

  /** Returns whether a marker that has taken effect cancels the message. */
  public boolean cancels(String topic, MessageId id, RecordPosition message) {
    return effectiveMarkers.getOrDefault(new CancelKey(topic, id), Set.of()).stream()
        .filter(marker -> !marker.scope().equals(CancelMarker.Scope.UNKNOWN_ORDER))
        .anyMatch(marker ->
            marker.isForSingleMessage()
                ? marker.position().equals(message)
                : !WriteOrder.BY_TIMESTAMP.isAfter(message, StoredMarker.of(marker).upTo()));
  }

  /** What the replicas' writes have moved back. */
  public Set<String> regressions() {
    return regressions;
  }

  /** How many records the replicas have written into rows, each row counted once. */
  public int parkedRecords() {
    return records.values().stream().mapToInt(Integer::intValue).sum();
  }

  /** How many rows the replicas have written, each counted once. */
  public int rows() {
    return records.size();
  }
}
