package io.delayline.sim;

import io.delayline.events.LifecycleEvent;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.RejectReason;
import io.delayline.park.ParkedStore.StoredRow;
import io.delayline.sim.SeriesWorkload.Output;
import io.delayline.sim.SeriesWorkload.Request;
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
record SeriesOracle(SimEnvironment env, Duration clockError) {
  /** A copy is received, and so claimed, at most this long before it is due. */
  private static final Duration CLAIM_AHEAD = Duration.ofSeconds(3);

  private static final Comparator<Request> WRITE_ORDER =
      Comparator.<Request, Instant>comparing(request -> request.tracked.created)
          .thenComparingInt(request -> request.tracked.partition.partition())
          .thenComparingLong(request -> request.tracked.offset);

  SeriesOracle(SimEnvironment env) {
    this(env, Duration.ZERO);
  }

  /**
   * Checks everything but lateness. Call it after the faults have ended and the series caught up.
   */
  List<String> violations() {
    List<String> violations = new ArrayList<>();
    for (List<Request> history : histories()) {
      Map<Instant, Request> sources = new HashMap<>();
      for (int i = 0; i < history.size(); i++) {
        checkOutputs(history.get(i), sources, violations);
        checkOverdue(history.get(i), violations);
        checkStop(history, i, violations);
      }
      for (int i = 0; i < history.size(); i++) {
        checkGaps(history, i, sources.keySet(), violations);
      }
    }
    return violations;
  }

  /** Checks that every running series has exactly one stored copy, and every other series none. */
  List<String> wrongCopyCounts() {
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
  List<String> late(BiFunction<Request, Instant, Double> allowed) {
    List<String> violations = new ArrayList<>();
    for (Request request : env.series().requests()) {
      firstArrivals(request)
          .forEach((due, at) -> {
            if (InvariantChecker.seconds(Duration.between(due, at)) > allowed.apply(request, due)) {
              violations.add("late: %s, due at %s, at %s".formatted(request, due, at));
            }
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
      if (next != null && next.plus(CLAIM_AHEAD).plus(clockError).isBefore(at)) {
        violations.add("both overdue: %s, due at %s and %s".formatted(definition, due, next));
      }
    });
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

  private void checkGaps(
      List<Request> history, int index, Set<Instant> arrived, List<String> violations) {
    Request definition = history.get(index);
    Instant limit =
        index + 1 < history.size()
            ? history.get(index + 1).tracked.created
            : env.scheduler().instant().minus(CLAIM_AHEAD);
    Optional<LifecycleEvent> broken =
        ended(definition).filter(event -> !"finished".equals(event.properties().get("reason")));
    if (broken.isPresent()) {
      Instant last = definition.settled.lastKey();
      limit = last.isBefore(limit) ? last : limit;
      if ("purged".equals(broken.get().properties().get("reason"))
          && !env.purges().covers(definition.tracked)) {
        violations.add("wrongly reported as purged: " + definition);
      }
    }
    for (Instant due : definition.dueBefore(limit)) {
      // The series that this one replaced may have run on, with other due times.
      boolean covered =
          arrived.contains(due)
              || env.series().isCancelled(definition.id, due)
              || history.subList(0, index).stream()
                  .anyMatch(earlier -> ranOn(earlier, definition, due));
      if (!covered
          && !wasOverdue(definition, due)
          && !env.purges().mayDrop(definition.occurrence(due))) {
        violations.add("lost: %s, due at %s".formatted(definition, due));
      }
    }
  }

  /** Whether an earlier series had claimed up to this time, and had a reason not to deliver it. */
  private boolean ranOn(Request earlier, Request definition, Instant due) {
    return lastDues(LifecycleEvent.REQUEST, definition).stream()
            .anyMatch(lastDue -> !lastDue.isBefore(due))
        && earlier.timetable != null
        && (!earlier.dueBefore(due.plusMillis(1)).contains(due)
            || wasOverdue(earlier, due)
            || env.purges().mayDrop(earlier.occurrence(due)));
  }

  /**
   * Whether an earlier occurrence was unsettled at this time, or this one when the next was near.
   */
  private boolean wasOverdue(Request definition, Instant due) {
    Instant nextClaim =
        due.plusSeconds(Objects.requireNonNull(definition.timetable).period()).minus(CLAIM_AHEAD);
    return definition.settled.headMap(due, true).entrySet().stream()
        .anyMatch(copy ->
            !copy.getValue()
                .plus(clockError)
                .isBefore(copy.getKey().equals(due) ? nextClaim : due));
  }
}
