package io.delayline.sim.harness.oracle;

import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.requests.series.SeriesContinuer;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.RejectReason;
import io.delayline.relay.park.ParkedStore.StoredRow;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.Disruption;
import io.delayline.sim.harness.workload.SeriesWorkload;
import io.delayline.sim.harness.workload.SeriesWorkload.Output;
import io.delayline.sim.harness.workload.SeriesWorkload.Request;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the occurrences of every series with its definitions, stops and events. It computes the
 * due times itself, and does not read the index.
 *
 * @param clockError how far a replica's clock may be wrong unnoticed
 */
public record SeriesOracle(SimEnvironment env, Duration clockError) {
  /** A copy is received, and so claimed, at most this long before it is due. */
  public static final Duration CLAIM_AHEAD = Duration.ofSeconds(3);

  private static final BiFunction<Request, Instant, Double> ANY_LATENESS =
      (_, _) -> Double.POSITIVE_INFINITY;

  private static final Comparator<Request> WRITE_ORDER =
      Comparator.<Request, Instant>comparing(request -> request.tracked.created)
          .thenComparingInt(request -> request.tracked.partition.partition())
          .thenComparingLong(request -> request.tracked.offset);

  public SeriesOracle(SimEnvironment env) {
    this(env, Duration.ZERO);
  }

  /**
   * Checks everything but {@link #late} and {@link #skipped}. Call it after the faults have ended
   * and the series caught up.
   */
  public List<String> violations() {
    List<String> violations = new ArrayList<>();
    for (List<Request> history : histories()) {
      Map<Instant, Request> sources = new HashMap<>();
      for (int i = 0; i < history.size(); i++) {
        checkOutputs(history.get(i), sources, violations);
        checkOverdue(history.get(i), violations);
        checkStop(history, i, violations);
        checkEnd(history.get(i), violations);
      }
    }
    gaps(ANY_LATENESS).forEach(gap -> violations.add("lost: " + gap));
    return violations;
  }

  /**
   * Checks that occurrences were skipped only where one was allowed to be late until the next.
   *
   * @param allowedLateness as for {@link #late}
   */
  public List<String> skipped(BiFunction<Request, Instant, Double> allowedLateness) {
    List<String> lost = gaps(ANY_LATENESS);
    return gaps(allowedLateness).stream()
        .filter(gap -> !lost.contains(gap))
        .map(gap -> "skipped: " + gap)
        .toList();
  }

  /** Checks that every running series has exactly one stored copy, and every other series none. */
  public List<String> wrongCopyCounts() {
    Map<String, Long> copies =
        Stream.concat(
                env.table().unpromoted().stream()
                    .map(row -> env.catalog().messages(((StoredRow) row).bundle())),
                Stream.concat(env.queue().bodies().stream(), env.burstQueue().bodies().stream())
                    .map(env.catalog()::messagesInBody))
            .flatMap(List::stream)
            .collect(
                Collectors.groupingBy(
                    copy -> copy.source().origin().toString(), Collectors.counting()));
    List<String> violations = new ArrayList<>();
    for (List<Request> history : histories()) {
      for (Request request : history) {
        boolean runs =
            request == history.getLast() && request.startsSeries() && ended(request).isEmpty();
        long count = copies.getOrDefault(request.origin, 0L);
        boolean doubled = count == 2 && env.scheduler().instant().isBefore(request.secondCopyUntil);
        if (count != (runs ? 1 : 0) && !doubled) {
          violations.add("copies: %s has %d".formatted(request, count));
        }
      }
    }
    return violations;
  }

  /**
   * @param allowed the seconds by which the occurrence of a definition with a due time may be late
   */
  public List<String> late(BiFunction<Request, Instant, Double> allowed) {
    List<String> violations = new ArrayList<>();
    for (Request request : env.series().requests()) {
      firstArrivals(request)
          .forEach((due, at) -> {
            double lateness = SimEnvironment.seconds(Duration.between(due, at));
            DeliveryDeadlines.excess(lateness, allowed.apply(request, due))
                .map(excess -> "late: %s, due at %s, %s".formatted(request, due, excess))
                .ifPresent(violations::add);
          });
    }
    return violations;
  }

  /** The requests of each id, in order. */
  private List<List<Request>> histories() {
    return List.copyOf(
        env.series().requests().stream()
            .sorted(WRITE_ORDER)
            .collect(
                Collectors.groupingBy(
                    request -> request.tracked.target + request.id,
                    TreeMap::new,
                    Collectors.toList()))
            .values());
  }

  private void checkOutputs(
      Request definition, Map<Instant, Request> sources, List<String> violations) {
    List<Instant> scheduled =
        definition.dueBefore(env.scheduler().instant().plus(clockError).plusMillis(1));
    int latest = -1;
    for (Output output : definition.outputs) {
      if (output
              .deadLetter()
              .filter(letter -> letter.rejection().reason() == RejectReason.UNREADABLE)
              .isPresent()
          && ended(definition).isPresent()) {
        continue; // An occurrence that cannot be stored is dead-lettered before it is due.
      }
      int position = scheduled.indexOf(output.due());
      latest = Math.max(latest, position);
      Request earlier = sources.put(output.due(), definition);
      String fault = "";
      if (position < 0 || env.series().isCancelled(definition.id, output.due())) {
        fault = "not scheduled";
      } else if (output.at().plus(clockError).isBefore(output.due())) {
        fault = "early";
      } else if (env.purges().forbids(definition.occurrence(output.due()), output.at())) {
        fault = "not purged";
      } else if (earlier != null && earlier != definition) {
        fault = "repeated by a replacement";
      } else if (position < latest - 1) { // A slow send can arrive after the next occurrence.
        fault = "out of order";
      } else if (output.deadLetter().stream()
          .flatMap(letter -> letter.headers().stream())
          .anyMatch(SeriesOracle::isSeriesHeader)) {
        fault = "dead-lettered as a series";
      }
      if (!fault.isEmpty()) {
        violations.add("%s: %s, due at %s".formatted(fault, definition, output.due()));
      }
    }
    long duplicates =
        definition.outputs.size() - definition.outputs.stream().map(Output::due).distinct().count();
    if (duplicates > definition.tracked.allowedDuplicates) {
      violations.add(
          "duplicates: %s has %d, and %d are allowed"
              .formatted(definition, duplicates, definition.tracked.allowedDuplicates));
    }
  }

  /** An overdue occurrence skips those that become due before it arrives. */
  private void checkOverdue(Request definition, List<String> violations) {
    TreeMap<Instant, Instant> arrivals = firstArrivals(definition);
    arrivals.forEach((due, at) -> {
      Instant next = arrivals.higherKey(due);
      if (next != null
          && next.plus(CLAIM_AHEAD).plus(clockError).isBefore(at)
          && !mayHaveTwoSuccessors(definition, due)) {
        violations.add("both overdue: %s, due at %s and %s".formatted(definition, due, next));
      }
    });
  }

  /** The previous occurrence sends another successor if SQS has not confirmed the first. */
  private boolean mayHaveTwoSuccessors(Request definition, Instant due) {
    double time = SeriesWorkload.seconds(due);
    return definition.tracked.allowedDuplicates > 0
        && env.isDisrupted(Disruption.Cause.QUEUE_OUTAGE, time - Guarantees.FAILOVER, time);
  }

  private static TreeMap<Instant, Instant> firstArrivals(Request definition) {
    TreeMap<Instant, Instant> first = new TreeMap<>();
    definition.outputs.forEach(output -> first.putIfAbsent(output.due(), output.at()));
    return first;
  }

  private static boolean isSeriesHeader(Header header) {
    return HeaderNames.SERIES.contains(header.name())
        || Set.of(HeaderNames.SPREAD, HeaderNames.TOKEN).contains(header.name());
  }

  /** The event of a stop speaks for the earlier definitions of its id too. */
  private void checkStop(List<Request> history, int index, List<String> violations) {
    Request definition = history.get(index);
    List<Instant> promises = lastDues(LifecycleEvent.ORIGIN, definition);
    if (definition.startsSeries() && index + 1 < history.size() && promises.isEmpty()) {
      violations.add("no result for " + definition);
    }
    for (Instant lastDue : promises) {
      history.subList(0, index + 1).stream()
          .filter(
              earlier -> earlier.outputs.stream().anyMatch(output -> output.due().isAfter(lastDue)))
          .forEach(earlier ->
              violations.add("delivered after lastDue %s: %s".formatted(lastDue, earlier)));
    }
  }

  private List<Instant> lastDues(String role, Request request) {
    return env.series().events().stream()
        .filter(event -> request.origin.equals(event.properties().get(role)))
        .flatMap(event -> event.time(LifecycleEvent.LAST_DUE).stream())
        .toList();
  }

  private Optional<LifecycleEvent> ended(Request definition) {
    return env.series().events().stream()
        .filter(event -> event.kind() == LifecycleEvent.EventType.ENDED)
        .filter(event -> definition.origin.equals(event.properties().get(LifecycleEvent.ORIGIN)))
        .findFirst();
  }

  private Optional<Object> endReason(Request definition) {
    return ended(definition).map(event -> event.properties().get("reason"));
  }

  private void checkEnd(Request definition, List<String> violations) {
    if (endReason(definition).filter("purged"::equals).isPresent()
        && !env.purges().covers(definition.tracked)) {
      violations.add("wrongly reported as purged: " + definition);
    }
  }

  /** Describes the occurrences that are missing without a reason. */
  private List<String> gaps(BiFunction<Request, Instant, Double> allowed) {
    List<String> gaps = new ArrayList<>();
    for (List<Request> history : histories()) {
      Set<Instant> arrived =
          history.stream()
              .flatMap(request -> request.outputs.stream())
              .map(Output::due)
              .collect(Collectors.toSet());
      for (int i = 0; i < history.size(); i++) {
        Request definition = history.get(i);
        for (Instant due : definition.dueBefore(endOf(history, i))) {
          boolean covered =
              arrived.contains(due)
                  || env.series().isCancelled(definition.id, due)
                  || mayOmit(definition, due, allowed)
                  || history.subList(0, i).stream()
                      .anyMatch(earlier -> ranOn(earlier, definition, due, allowed));
          if (!covered) {
            gaps.add("%s, due at %s".formatted(definition, due));
          }
        }
      }
    }
    return gaps;
  }

  /** Returns the time before which a definition owes its occurrences. */
  private Instant endOf(List<Request> history, int index) {
    Request definition = history.get(index);
    Instant limit =
        index + 1 < history.size()
            ? history.get(index + 1).tracked.created
            : env.scheduler().instant().minus(CLAIM_AHEAD);
    return endReason(definition)
        .filter(reason -> !reason.equals("finished"))
        .map(_ -> definition.settled.lastKey())
        .filter(limit::isAfter)
        .orElse(limit);
  }

  /** Whether an earlier series had claimed up to this time, and had a reason not to deliver it. */
  private boolean ranOn(
      Request earlier,
      Request definition,
      Instant due,
      BiFunction<Request, Instant, Double> allowed) {
    return Stream.concat(
                lastDues(LifecycleEvent.REQUEST, definition).stream(),
                lastDues(LifecycleEvent.ORIGIN, earlier).stream())
            .anyMatch(lastDue -> !lastDue.isBefore(due))
        && earlier.timetable != null
        && (!earlier.dueBefore(due.plusMillis(1)).contains(due) || mayOmit(earlier, due, allowed));
  }

  /**
   * Whether the occurrence is purged, or SQS lost it after a failed attempt, or an earlier one
   * still waited at its due time, or it waited so long itself that the sweep continued the series
   * with the next one.
   */
  private boolean mayOmit(
      Request definition, Instant due, BiFunction<Request, Instant, Double> allowed) {
    Instant swept =
        due.plusSeconds(Objects.requireNonNull(definition.timetable).period())
            .plus(SeriesContinuer.OVERDUE_AFTER);
    return env.purges().mayDrop(definition.occurrence(due))
        || definition.lostRetries.contains(due)
        || definition.settled.headMap(due).keySet().stream()
            .anyMatch(earlier -> waitedUntil(due, definition, earlier, allowed))
        || waitedUntil(swept, definition, due, allowed);
  }

  /** Whether a copy of the occurrence was in SQS until this time, and was allowed to be. */
  private boolean waitedUntil(
      Instant time, Request definition, Instant due, BiFunction<Request, Instant, Double> allowed) {
    Instant earliest = time.minus(clockError);
    // A definition can reach Kafka after its first occurrence is due.
    Instant deliverable =
        due.isAfter(definition.tracked.written) ? due : definition.tracked.written;
    return !definition.settled.getOrDefault(due, Instant.MIN).isBefore(earliest)
        && SimEnvironment.seconds(Duration.between(deliverable, earliest))
            <= allowed.apply(definition, due);
  }
}
