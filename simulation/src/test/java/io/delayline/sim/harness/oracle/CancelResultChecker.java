package io.delayline.sim.harness.oracle;

import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.events.LifecycleEvent.EventType;
import io.delayline.model.MessageId;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.SimProcess;
import io.delayline.sim.harness.workload.CancelIntent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Collects the result events of cancellations and replacements, and checks them against deliveries.
 */
public final class CancelResultChecker {
  private static final Set<EventType> RESULT_TYPES =
      Set.of(EventType.CANCELLED, EventType.MOVED, EventType.TOO_LATE, EventType.NOT_FOUND);

  private final SimEnvironment env;
  private final Map<String, List<LifecycleEvent>> results = new HashMap<>();
  private final List<LifecycleEvent> resultsById = new ArrayList<>();

  public CancelResultChecker(SimEnvironment env) {
    this.env = env;
  }

  /** The results of requests by id, which {@link IdIndexOracle} checks. */
  public List<LifecycleEvent> resultsById() {
    return resultsById;
  }

  /** The results of all requests. */
  public List<LifecycleEvent> allResults() {
    return Stream.concat(resultsById.stream(), results.values().stream().flatMap(List::stream))
        .toList();
  }

  public void onResult(LifecycleEvent event, SimProcess by) {
    if (!RESULT_TYPES.contains(event.kind())) {
      return; // The history shares the topic.
    }
    if (event.properties().containsKey(LifecycleEvent.REQUEST)) {
      resultsById.add(event);
      return;
    }
    String id = String.valueOf(event.properties().get("id"));
    results.computeIfAbsent(id, any -> new ArrayList<>()).add(event);
    if (event.kind() != EventType.NOT_FOUND) {
      int number = env.catalog().number(id);
      env.ledger().addTrace(List.of(number), by, "cancel result: " + event.kind());
    }
  }

  private List<LifecycleEvent> resultsOf(SimLedger.TrackedRecord message) {
    return results.getOrDefault(new MessageId(message.id, message.due).toString(), List.of());
  }

  public long count(EventType kind) {
    return results.values().stream()
        .flatMap(List::stream)
        .filter(event -> event.kind() == kind)
        .count();
  }

  /** Whether a producer has asked to cancel the message, and that request has taken effect. */
  public boolean isCancelled(SimLedger.TrackedRecord message) {
    MessageId id = new MessageId(message.id, message.due);
    return env.requests().mayCancel(message)
        && env.table().writes().cancels(message.target, id, position(message));
  }

  private static RecordPosition position(SimLedger.TrackedRecord record) {
    return new RecordPosition(record.created, record.origin());
  }

  /** Whether the message was written after all its cancel records created up to the given time. */
  private boolean isAfter(SimLedger.TrackedRecord message, Instant upTo) {
    return message.created.isAfter(upTo)
        || (message.created.equals(upTo)
            && env.ledger().entries().stream()
                .filter(record ->
                    record.cancelIntent != null && record.cancelIntent.original() == message)
                .filter(record -> record.created.equals(upTo))
                .allMatch(record ->
                    WriteOrder.BY_TIMESTAMP.isAfter(position(message), position(record))));
  }

  /**
   * Checks the results of requests by due time for targets that have always had the id index.
   * Covers the messages whose requests all follow them in their partition.
   */
  public List<String> violationsWithIndex() {
    Map<Integer, List<SimLedger.TrackedRecord>> requests = new TreeMap<>();
    for (SimLedger.TrackedRecord record : env.ledger().entries()) {
      if (record.cancelIntent != null) {
        requests
            .computeIfAbsent(record.cancelIntent.original().number, _ -> new ArrayList<>())
            .add(record);
      }
    }
    List<String> violations = new ArrayList<>();
    for (List<SimLedger.TrackedRecord> ofMessage : requests.values()) {
      ofMessage.sort(Comparator.comparingLong(request -> request.offset));
      CancelIntent first = Objects.requireNonNull(ofMessage.getFirst().cancelIntent);
      SimLedger.TrackedRecord message = first.original();
      if (message.rejectedBy.isEmpty()
          && !message.due.isBefore(message.created.plusSeconds(5))
          && ofMessage.stream()
              .allMatch(request ->
                  request.rejectedBy.isEmpty()
                      && request.partition.equals(message.partition)
                      && request.created.isAfter(message.created))) {
        EventType wrong = first.replaces() ? EventType.CANCELLED : EventType.NOT_FOUND;
        if (resultsOf(message).stream().anyMatch(result -> result.kind() == wrong)) {
          violations.add("cancel result: %s was wrongly reported as %s".formatted(message, wrong));
        }
      }
    }
    return violations;
  }

  /**
   * Checks that a message reported as cancelled or replaced was not delivered, unless it was
   * created after the cancel; that a message reported as too late was delivered; and that every
   * cancel has a result.
   */
  public List<String> violations() {
    List<String> violations = new ArrayList<>();
    for (SimLedger.TrackedRecord entry : env.ledger().entries()) {
      boolean emitted =
          entry.delivered() || (!entry.rejectedBy.isEmpty() && !entry.hasUnknownOrder);
      for (LifecycleEvent result : resultsOf(entry)) {
        boolean late = result.kind() == EventType.TOO_LATE;
        boolean applies =
            late
                || result.time(LifecycleEvent.CREATED_UP_TO).stream()
                    .noneMatch(upTo -> isAfter(entry, upTo));
        if (applies && late != emitted && !(late && env.purges().mayDrop(entry))) {
          violations.add(
              "cancel result: %s was wrongly reported as %s".formatted(entry, result.kind()));
        }
      }
      CancelIntent cancelIntent = entry.cancelIntent;
      if (cancelIntent != null
          && entry.rejectedBy.isEmpty()
          && !(entry.mayLoseNotFound && mayBeUnindexed(cancelIntent.original(), entry))
          && resultsOf(cancelIntent.original()).isEmpty()) {
        violations.add("cancel result: none for " + cancelIntent.original());
      }
    }
    return violations;
  }

  /**
   * These messages are short delays, so one that precedes its request in a partition is indexed.
   */
  private static boolean mayBeUnindexed(
      SimLedger.TrackedRecord message, SimLedger.TrackedRecord request) {
    return !message.partition.equals(request.partition) || message.offset > request.offset;
  }
}
