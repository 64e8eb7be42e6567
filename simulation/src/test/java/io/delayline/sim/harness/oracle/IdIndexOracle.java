package io.delayline.sim.harness.oracle;

import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.events.LifecycleEvent.EventType;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload.IdRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Compares every result of a request by id with what was written and delivered. It reads neither
 * the index nor the markers.
 *
 * @param indexedFrom earlier messages may have been stored by a replica without the index
 */
public record IdIndexOracle(
    List<IdRecord> records,
    List<LifecycleEvent> results,
    Instant indexedFrom,
    Comparator<TrackedRecord> writeOrder) {
  private static final Comparator<TrackedRecord> WRITE_ORDER =
      Comparator.<TrackedRecord, Instant>comparing(record -> record.created)
          .thenComparingInt(record -> record.partition.partition())
          .thenComparingLong(record -> record.offset);

  /** Creates the oracle for producers with accurate clocks. */
  public IdIndexOracle(List<IdRecord> records, List<LifecycleEvent> results, Instant indexedFrom) {
    this(records, results, indexedFrom, WRITE_ORDER);
  }

  public List<String> violations() {
    Map<Object, List<LifecycleEvent>> byMessage = resultsBy(LifecycleEvent.ORIGIN);
    Map<Object, List<LifecycleEvent>> byRequest = resultsBy(LifecycleEvent.REQUEST);
    Map<String, Map<Object, IdRecord>> laterRequests = new HashMap<>();
    List<String> violations = new ArrayList<>();
    records.stream()
        // After a crash, a replica with other settings can apply a request that was rejected.
        .filter(record ->
            record.tracked().rejectedBy.isEmpty()
                || record.tracked().hasUnknownOrder
                || (record.tracked().mayBeReadAgain && byRequest.containsKey(record.origin())))
        .sorted(Comparator.comparing(IdRecord::tracked, writeOrder).reversed())
        .forEachOrdered(record -> {
          var later = laterRequests.computeIfAbsent(record.id(), _ -> new HashMap<>());
          if (!record.tracked().cancelsById) {
            checkMessage(
                record, byMessage.getOrDefault(record.origin(), List.of()), later, violations);
          }
          if (record.isRequest()) {
            checkRequest(record, byRequest.getOrDefault(record.origin(), List.of()), violations);
            later.put(record.origin(), record);
          }
        });
    return violations;
  }

  private Map<Object, List<LifecycleEvent>> resultsBy(String property) {
    return results.stream()
        .collect(Collectors.groupingBy(event -> event.properties().getOrDefault(property, "")));
  }

  private void checkMessage(
      IdRecord record,
      List<LifecycleEvent> events,
      Map<Object, IdRecord> laterRequests,
      List<String> violations) {
    TrackedRecord message = record.tracked();
    boolean indexed =
        !message.created.isBefore(indexedFrom)
            && (record.isRequest() || !message.due.isBefore(message.created.plusSeconds(5)));
    boolean isDropped = !message.delivered() && !message.hasUnknownOrder;
    if (events.isEmpty() && (isDropped || (indexed && !laterRequests.isEmpty()))) {
      violations.add("no result for " + message);
    }
    for (LifecycleEvent event : events) {
      IdRecord request = laterRequests.get(event.properties().get(LifecycleEvent.REQUEST));
      if (request == null) {
        violations.add(
            "%s was affected by no later request of its id: %s".formatted(message, event));
      } else if (event.kind() != trueResult(message, request.tracked())) {
        violations.add("%s was wrongly reported as %s".formatted(message, event.kind()));
      }
    }
  }

  private static EventType trueResult(TrackedRecord message, TrackedRecord request) {
    if (message.delivered()) {
      return EventType.TOO_LATE;
    }
    return request.cancelsById ? EventType.CANCELLED : EventType.MOVED;
  }

  /** A client must be able to tell that it has all results. */
  private static void checkRequest(
      IdRecord request, List<LifecycleEvent> events, List<String> violations) {
    long messages =
        events.stream()
            .map(event -> event.properties().get(LifecycleEvent.ORIGIN))
            .filter(Objects::nonNull)
            .distinct()
            .count();
    if (!request.tracked().mayLoseNotFound
        && events.stream()
            .noneMatch(event ->
                event.properties().get(LifecycleEvent.RESULTS) instanceof Integer n
                    && n <= messages)) {
      violations.add("incomplete results for " + request.tracked());
    }
  }
}
