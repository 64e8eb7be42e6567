package io.delayline.loadtest.drill;

import com.fasterxml.jackson.databind.JsonNode;
import io.delayline.local.drill.Arrival;
import io.delayline.model.HeaderNames;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/**
 * Sends messages and every kind of timely request, and checks the results. A message that must not
 * arrive stays out of the ledger, so delivering it fails the drill. Each request follows its
 * message in the same partition.
 */
final class TimelyCancelTraffic {
  static final Duration GUARANTEED_MARGIN = Duration.ofSeconds(30);

  private static final Duration DELIVERY_TIMEOUT = Duration.ofMinutes(3);
  private static final String RENEWED_BY_ID = "renewed-by-id";
  private static final String RENEWED_BY_DUE = "renewed-by-due";
  private static final List<String> TIMEOUTS = List.of(RENEWED_BY_ID, RENEWED_BY_DUE);
  private static final Map<String, String> CANCEL = Map.of(HeaderNames.CANCEL, "true");

  private final DrillContext context;
  private final Set<String> expectedResults = new TreeSet<>();
  private OptionalLong timeoutsDue = OptionalLong.empty();

  TimelyCancelTraffic(DrillContext context) {
    this.context = context;
  }

  /** Sends messages and a series for {@link #cancel}, and as many that must arrive. */
  void schedule(String group, int messages, long due) {
    for (int i = 0; i < messages; i++) {
      send(group + "-" + i, due, Map.of());
      sendKept(group + "-kept-" + i, due, Map.of());
    }
    send(group + "-series", due, Map.of(HeaderNames.EVERY, "10s"));
    sendKept(
        group + "-kept-series",
        due,
        Map.of(HeaderNames.EVERY, "1h", HeaderNames.ENDS, Long.toString(due + 600_000)));
  }

  /** Cancels the group's messages, by id and by due time in turn, and stops its series. */
  void cancel(String group, int messages, long due) {
    for (int i = 0; i < messages; i++) {
      String id = group + "-" + i;
      if (i % 2 == 0) {
        context.requests().send(context.target(), id, CANCEL);
      } else {
        send(id, due, CANCEL);
      }
      expect("cancelled " + id + "@" + due, due);
    }
    context.requests().send(context.target(), group + "-series", CANCEL);
    expect("stopped " + group + "-series", due);
  }

  /** Replaces one timeout by its id and one by its due time. The first call creates them. */
  void renewTimeouts(long due) {
    if (timeoutsDue.isEmpty()) {
      TIMEOUTS.forEach(id -> send(id, due, Map.of()));
    } else {
      long previous = timeoutsDue.getAsLong();
      send(RENEWED_BY_ID, due, Map.of(HeaderNames.REPLACES, "any"));
      send(RENEWED_BY_DUE, due, Map.of(HeaderNames.REPLACES, Long.toString(previous)));
      TIMEOUTS.forEach(id -> expect("moved " + id + "@" + previous, previous));
    }
    timeoutsDue = OptionalLong.of(due);
  }

  /** These are due over 30 s after the last request, so all results precede them. */
  void awaitLastTimeouts() {
    long due = timeoutsDue.orElseThrow();
    TIMEOUTS.forEach(id -> context.ledger().promise(RequestSender.promise(id, due)));
    List<String> last = TIMEOUTS.stream().map(id -> id + "@" + due).toList();
    DrillContext.await(
        "the last timeouts have arrived",
        DELIVERY_TIMEOUT,
        () ->
            context.arrivals(context.target()).stream()
                .map(Arrival::delayedId)
                .toList()
                .containsAll(last));
  }

  /** Fails the drill if a result is missing, or if there is any other, such as too-late. */
  void checkResults() {
    Set<String> results = new TreeSet<>();
    for (JsonNode event : context.events()) {
      String kind = event.path("event").asText();
      String field = kind.equals("stopped") || kind.equals("not-found") ? "delayId" : "id";
      if (!kind.equals("ended") && !answersDefinition(event)) {
        results.add(kind + " " + event.path(field).asText());
      }
    }
    reportDifference("missing results", expectedResults, results);
    reportDifference("wrong results", results, expectedResults);
  }

  /** A first definition has nothing to replace. Unlike a stop, its result names a new due time. */
  private static boolean answersDefinition(JsonNode event) {
    return event.path("event").asText().equals("not-found")
        && event.path("delayId").asText().endsWith("-series")
        && event.has("movedTo");
  }

  private void reportDifference(String label, Set<String> all, Set<String> except) {
    List<String> rest = all.stream().filter(result -> !except.contains(result)).toList();
    if (!rest.isEmpty()) {
      context.reportProblem("%d %s: %s".formatted(rest.size(), label, rest));
    }
  }

  /** Notes the result of a request that the broker has just acknowledged. */
  private void expect(String result, long due) {
    if (due - System.currentTimeMillis() < GUARANTEED_MARGIN.toMillis()) {
      throw new IllegalStateException(
          "the request for '" + result + "' was not sent in time; rerun on a less busy machine");
    }
    expectedResults.add(result);
  }

  private void sendKept(String id, long due, Map<String, String> headers) {
    context.ledger().promise(RequestSender.promise(id, due));
    send(id, due, headers);
  }

  private void send(String id, long due, Map<String, String> headers) {
    Map<String, String> all = new HashMap<>(headers);
    all.put(HeaderNames.UNTIL, Long.toString(due));
    context.requests().send(context.target(), id, all);
  }
}
