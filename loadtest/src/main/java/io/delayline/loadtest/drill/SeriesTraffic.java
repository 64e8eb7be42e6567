package io.delayline.loadtest.drill;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import com.fasterxml.jackson.databind.JsonNode;
import io.delayline.local.drill.Arrival;
import io.delayline.model.HeaderNames;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Defines and stops series with a target of their own, and checks their occurrences. */
final class SeriesTraffic {
  private static final long INTERVAL_MILLIS = 10_000;
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  private final DrillContext context;
  private final String target;
  private final Map<String, Long> lastDues = new ConcurrentHashMap<>();

  SeriesTraffic(DrillContext context) {
    this.context = context;
    this.target = context.site().target("series", 1);
  }

  void define(String id) {
    Map<String, String> schedule =
        Map.of(HeaderNames.EVERY, INTERVAL_MILLIS + "ms", HeaderNames.FOR, "3s");
    context.requests().send(target, id, schedule);
  }

  /** Stops series, and waits for the events that say when they end. */
  void stop(List<String> ids) {
    ids.forEach(id -> context.requests().send(target, id, Map.of(HeaderNames.CANCEL, "true")));
    DrillContext.await(
        "the series " + ids + " are stopped",
        TIMEOUT,
        () -> {
          for (JsonNode event : context.events()) {
            if (event.path("event").asText().equals("stopped")) {
              lastDues.putIfAbsent(event.path("delayId").asText(), event.path("lastDue").asLong());
            }
          }
          return lastDues.keySet().containsAll(ids);
        });
  }

  boolean isStopped(String id) {
    return lastDues.containsKey(id);
  }

  private long lastDue(String id) {
    return requireNonNull(lastDues.get(id), "the series is not stopped");
  }

  /** Waits until an occurrence has arrived that is due after this time. */
  void awaitOccurrenceAfter(String id, long millis) {
    DrillContext.await(
        "the series " + id + " continues", TIMEOUT, () -> arrivals(id).higherKey(millis) != null);
  }

  /** Fails the drill if the series has continued after its stop, or has forked. */
  void checkEnded(String id, int maxDuplicates) {
    NavigableMap<Long, List<Arrival>> arrivals = arrivals(id);
    if (arrivals.higherKey(lastDue(id)) != null) {
      context.reportProblem("the series %s ran after its stop: %s".formatted(id, arrivals));
    }
    long duplicates = arrivals.values().stream().mapToLong(copies -> copies.size() - 1).sum();
    context.checkAtMost("the number of duplicates in the series " + id, duplicates, maxDuplicates);
  }

  /** Fails the drill if an occurrence is missing although its predecessor was on time. */
  void checkWithoutGaps(String id) {
    NavigableMap<Long, List<Arrival>> arrivals = arrivals(id);
    arrivals.forEach((due, copies) -> {
      long next = due + INTERVAL_MILLIS;
      boolean wasLate = copies.getLast().appendedMillis() > due + INTERVAL_MILLIS / 2;
      if (next < lastDue(id) && !wasLate && !arrivals.containsKey(next)) {
        context.reportProblem("the occurrence %s@%d is lost".formatted(id, next));
      }
    });
  }

  /** The deliveries of each due time. */
  private NavigableMap<Long, List<Arrival>> arrivals(String id) {
    return context.arrivals(target).stream()
        .filter(arrival -> arrival.delayedId().startsWith(id + "@"))
        .collect(
            groupingBy(
                arrival -> Long.parseLong(arrival.delayedId().substring(id.length() + 1)),
                TreeMap::new,
                toList()));
  }
}
