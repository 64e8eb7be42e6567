package io.delayline.sim.harness.oracle;

import static io.delayline.sim.harness.SimEnvironment.seconds;

import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.events.LifecycleEvent.EventType;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.SeriesWorkload;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks that a request which was written in time takes effect, however late a replica reads it.
 *
 * @param requests each message with a request that cancels or replaces it
 */
public record TimelyRequestOracle(SimEnvironment env, Map<TrackedRecord, TrackedRecord> requests) {
  public List<String> violations() {
    List<String> violations = new ArrayList<>();
    Set<Object> notFound =
        env.cancelResults().resultsById().stream()
            .filter(event -> event.kind() == EventType.NOT_FOUND)
            .map(event -> event.properties().get(LifecycleEvent.REQUEST))
            .collect(Collectors.toSet());
    requests.forEach((message, request) -> {
      if (message.delivered()
          && mustPrevent(request, message, message.due, message.firstDeliveredAt())) {
        violations.add("timely request failed: %s for %s".formatted(request, message));
      }
      if (message.delivered() && isRepeatedCancel(request, message)) {
        violations.add("repeated cancel failed: %s for %s".formatted(request, message));
      }
      if (follows(request, message) && notFound.contains(request.origin().toString())) {
        violations.add("not found: %s by %s".formatted(message, request));
      }
    });
    env.series().requests().forEach(definition -> checkSeries(definition, violations));
    return violations;
  }

  /** A stop or a later definition ends the series. */
  private void checkSeries(SeriesWorkload.Request definition, List<String> violations) {
    for (SeriesWorkload.Request later : env.series().requests()) {
      if (later.id.equals(definition.id)
          && later.tracked.target.equals(definition.tracked.target)
          && later.tracked.created.isAfter(definition.tracked.created)
          && definition.outputs.stream()
              .anyMatch(output ->
                  mustPrevent(later.tracked, definition.tracked, output.due(), output.at()))) {
        violations.add("timely stop failed: %s for %s".formatted(later, definition));
      }
    }
  }

  private boolean mustPrevent(
      TrackedRecord request, TrackedRecord message, Instant due, Instant deliveredAt) {
    double latest = seconds(due) - Guarantees.TIMELY_REQUEST;
    // In a stuck partition, only its timestamp shows that a request was timely.
    return seconds(request.written) <= latest
        && ((request.partition.equals(message.partition) && seconds(request.created) <= latest)
            || !new StuckPartitions(env).excuses(request, seconds(due), seconds(deliveredAt)));
  }

  /** Whether the request closely follows a message whose original had a timely one. */
  private boolean isRepeatedCancel(TrackedRecord request, TrackedRecord message) {
    double beforeDue = seconds(message.due) - seconds(message.created);
    return follows(request, message)
        && seconds(request.written) <= seconds(message.created) + Guarantees.REPEATED_CANCEL
        && (beforeDue < 0 || beforeDue >= Guarantees.UNCANCELLABLE_DELAY)
        && requests.entrySet().stream()
            .anyMatch(earlier ->
                earlier.getKey().id.equals(message.id)
                    && earlier.getKey().due.equals(message.due)
                    && follows(message, earlier.getKey())
                    && mustPrevent(
                        earlier.getValue(),
                        earlier.getKey(),
                        message.due,
                        message.firstDeliveredAt()));
  }

  private static boolean follows(TrackedRecord request, TrackedRecord message) {
    return !message.cancelsById
        && request.partition.equals(message.partition)
        && request.offset > message.offset;
  }
}
