package io.delayline.local.drill;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares the records sent with the records delivered, by {@code delayed-id}. Thread-safe. */
public final class Ledger {
  /** A cancel that is in the delay topic this long before the due time must take effect. */
  static final Duration CANCEL_MARGIN = Duration.ofSeconds(30);

  private final Map<String, Promise> promises = new LinkedHashMap<>();
  private final Map<String, Promise> cancelled = new LinkedHashMap<>();
  private final Set<String> cancelledInTime = new HashSet<>();
  private final Map<String, List<Arrival>> arrivals = new LinkedHashMap<>();

  /** Registers a record that is about to be written to the delay topic. */
  public synchronized void promise(Promise promise) {
    if (promises.put(promise.delayedId(), promise) != null) {
      throw new IllegalArgumentException(
          "The ledger already contains "
              + promise.delayedId()
              + ". Use a unique id for each record.");
    }
  }

  /** Registers a record that will be cancelled. It may arrive unless the cancel proves timely. */
  synchronized void expectCancel(Promise record) {
    cancelled.put(record.delayedId(), record);
  }

  /** Notes the time, in epoch milliseconds, at which the broker acknowledged a record's cancel. */
  synchronized void cancelWritten(Promise record, long acknowledgedMillis) {
    if (acknowledgedMillis <= record.dueMillis() - CANCEL_MARGIN.toMillis()) {
      cancelledInTime.add(record.delayedId());
    }
  }

  /** The number of records that were sent to be cancelled. */
  public synchronized int cancels() {
    return cancelled.size();
  }

  /** The time before which it proves nothing that no cancelled record has arrived. */
  public synchronized Instant lastCancelledDue() {
    return Instant.ofEpochMilli(
        cancelled.values().stream().mapToLong(Promise::dueMillis).max().orElse(0));
  }

  /** Registers a record read from a target topic. */
  public synchronized void arrived(Arrival arrival) {
    arrivals.computeIfAbsent(arrival.delayedId(), id -> new ArrayList<>()).add(arrival);
  }

  /** Whether every expected record has been delivered at least once. */
  public synchronized boolean complete() {
    return arrivals.keySet().containsAll(promises.keySet());
  }

  /** How many of the expected records are among these, without registering them. */
  public synchronized long countExpected(List<Arrival> read) {
    return read.stream().map(Arrival::delayedId).distinct().filter(promises::containsKey).count();
  }

  public synchronized long promised() {
    return promises.size();
  }

  public synchronized Verdict verdict() {
    // A record that arrives after a late cancel must not be early or altered either.
    List<Promise> expected =
        Stream.concat(
                promises.values().stream(), cancelled.values().stream().filter(this::hasArrived))
            .toList();
    IndexedDeliveryLedger indexed = new IndexedDeliveryLedger(expected.size());
    int once = 0;
    for (int i = 0; i < expected.size(); i++) {
      Promise promise = expected.get(i);
      indexed.expect(i, promise.dueMillis(), promise.fingerprint());
      for (Arrival arrival : deliveriesOf(promise)) {
        indexed.recordDelivery(i, arrival.appendedMillis(), arrival.fingerprint());
      }
      once += deliveriesOf(promise).size() == 1 ? 1 : 0;
    }
    return new Verdict(
        expected.size(),
        once,
        ids(expected, indexed::isLost),
        ids(expected, indexed::isEarly),
        ids(expected, indexed::isAltered),
        unexpectedIds(),
        cancelledInTime.size(),
        arrivals.keySet().stream().filter(cancelledInTime::contains).toList(),
        indexed.duplicates(),
        lateness(promise -> true),
        lateness(Promise::hasId));
  }

  private static List<String> ids(List<Promise> expected, IntPredicate filter) {
    return IntStream.range(0, expected.size())
        .filter(filter)
        .mapToObj(i -> expected.get(i).delayedId())
        .toList();
  }

  /**
   * The maximum lateness in milliseconds, counted from the due time or {@code sinceMillis},
   * whichever is later.
   */
  public synchronized long worstAfter(long sinceMillis) {
    return arrived(promise -> true)
        .mapToLong(promise ->
            earliestMillis(deliveriesOf(promise)) - Math.max(sinceMillis, promise.dueMillis()))
        .max()
        .orElse(0);
  }

  /** Every delivery after the first of each record. */
  public synchronized List<Arrival> duplicates() {
    return arrivals.values().stream().flatMap(deliveries -> deliveries.stream().skip(1)).toList();
  }

  /** All deliveries of the most duplicated record, in the order they were read. */
  public synchronized List<Arrival> mostCopied() {
    return arrivals.values().stream()
        .max(Comparator.comparingInt(List::size))
        .map(List::copyOf)
        .orElse(List.of());
  }

  /** The lateness of the first delivery of each matching record. */
  public synchronized Lateness lateness(Predicate<Promise> filter) {
    return new Lateness(
        arrived(filter)
            .map(promise -> earliestMillis(deliveriesOf(promise)) - promise.dueMillis())
            .toList());
  }

  /**
   * The fraction of record pairs, due at least {@code apart} apart, that were delivered in due
   * order.
   */
  public synchronized double shareInOrder(Duration apart) {
    List<Promise> byDue =
        arrived(promise -> true).sorted(Comparator.comparingLong(Promise::dueMillis)).toList();
    long[] deliveredMillis =
        byDue.stream().mapToLong(promise -> earliestMillis(deliveriesOf(promise))).toArray();
    long pairs = 0;
    long inOrder = 0;
    for (int i = 0; i < deliveredMillis.length; i++) {
      for (int j = i + 1; j < deliveredMillis.length; j++) {
        if (byDue.get(j).dueMillis() - byDue.get(i).dueMillis() >= apart.toMillis()) {
          pairs++;
          inOrder += deliveredMillis[i] <= deliveredMillis[j] ? 1 : 0;
        }
      }
    }
    return pairs == 0 ? 1 : (double) inOrder / pairs;
  }

  private Stream<Promise> arrived(Predicate<Promise> filter) {
    return promises.values().stream().filter(filter).filter(this::hasArrived);
  }

  private boolean hasArrived(Promise promise) {
    return arrivals.containsKey(promise.delayedId());
  }

  private List<Arrival> deliveriesOf(Promise promise) {
    return arrivals.getOrDefault(promise.delayedId(), List.of());
  }

  private List<String> unexpectedIds() {
    return arrivals.keySet().stream()
        .filter(id -> !promises.containsKey(id) && !cancelled.containsKey(id))
        .toList();
  }

  private static long earliestMillis(List<Arrival> deliveries) {
    return deliveries.stream().mapToLong(Arrival::appendedMillis).min().orElseThrow();
  }
}
