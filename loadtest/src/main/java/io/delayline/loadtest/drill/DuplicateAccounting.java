package io.delayline.loadtest.drill;

import io.delayline.local.drill.Counters;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Accumulates the counters of stopped replicas and the in-flight records that may be duplicated.
 */
final class DuplicateAccounting {
  private Counters stopped = new Counters(Map.of());
  private double uncommitted;
  private double held;
  private double writtenAfterScrape;

  /** The number of permitted duplicates, by cause. */
  record DuplicateAllowance(Map<String, Double> causes) {
    private static final String UNCOMMITTED = "uncommitted";

    /** Records that were polled but not committed when a fault occurred. */
    double uncommitted() {
      return causes.getOrDefault(UNCOMMITTED, 0.0);
    }

    double sum() {
      return causes.values().stream().mapToDouble(Double::doubleValue).sum();
    }

    @Override
    public String toString() {
      return causes.entrySet().stream()
          .map(cause -> "%s %.0f".formatted(cause.getKey(), cause.getValue()))
          .sorted()
          .collect(Collectors.joining(", "));
    }
  }

  /** Keeps the final counters of a replica that stops gracefully, leaving nothing in flight. */
  void recordStop(Counters last) {
    stopped = stopped.plus(last);
  }

  /**
   * Accounts for a killed replica.
   *
   * @param last its last known counters
   * @param after the records that it sent or wrote after those counters were read
   */
  void recordKill(Counters last, int after) {
    recordStop(last);
    uncommitted += last.sum("delayline_uncommitted");
    writtenAfterScrape += after;
  }

  /** Permits one duplicate of each record that a replica has in flight. */
  void allowDuplicates(Counters now) {
    uncommitted += now.sum("delayline_uncommitted");
    held += now.sum("delayline_held");
  }

  /** Adds the stopped replicas' counters to those of the running ones. */
  Counters totalWith(Counters running) {
    return running.plus(stopped);
  }

  /** Records not known to be committed when their replicas stopped. */
  double leftUncommitted() {
    return stopped.sum("delayline_uncommitted");
  }

  DuplicateAllowance allowance(Counters running) {
    Counters counted = totalWith(running);
    return new DuplicateAllowance(
        Map.of(
            DuplicateAllowance.UNCOMMITTED,
            uncommitted,
            "held",
            held,
            "sent or written after the last scrape",
            writtenAfterScrape,
            "redelivered",
            counted.redelivered(),
            "reread",
            counted.sum("delayline_records_reread_total"),
            "promoted again",
            counted.promotedAgain()));
  }
}
