package io.delayline.ops.query.watch;

import io.delayline.ops.base.terminal.TerminalText;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** Formats deliveries as the fixed-width table that {@code dev} prints. Not thread-safe. */
public final class DeliveryTableFormatter {
  private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");
  private static final String EMPTY_CELL = "-";

  private static final int REMEMBERED_ORIGINS = 10_000;

  private final ZoneId zone;
  private final RouteLabeler routes;

  /** The first due time of each recent origin, least recently delivered first. */
  private final SequencedMap<String, Instant> firstDue = new LinkedHashMap<>();

  public DeliveryTableFormatter(ZoneId zone, RouteLabeler routes) {
    this.zone = zone;
    this.routes = routes;
  }

  public String header() {
    return line("id", "target", "route", "due", "delivered", "lateness ms");
  }

  String row(WatchedRecord arrival) {
    return line(
        TerminalText.line(arrival.id().orElse(EMPTY_CELL), 22),
        TerminalText.line(
            arrival.error().isPresent() ? "(rejected)" : arrival.record().origin().topic(), 10),
        isLaterOccurrence(arrival) ? "series" : routes.label(arrival),
        arrival.due().map(this::clock).orElse(EMPTY_CELL),
        clock(arrival.arrived()),
        arrival.lateness().map(late -> String.valueOf(late.toMillis())).orElse(EMPTY_CELL));
  }

  /** Returns a bounded number of rows; the last summarizes any records that do not fit. */
  public List<String> rows(List<WatchedRecord> arrivals, int maxRows) {
    int shown = arrivals.size() > maxRows ? maxRows - 1 : arrivals.size();
    List<String> rows = new ArrayList<>(arrivals.stream().limit(shown).map(this::row).toList());
    if (shown < arrivals.size()) {
      rows.add(summary(arrivals.subList(shown, arrivals.size())));
    }
    return rows;
  }

  /** Occurrences keep the origin and timestamp of their definition, which hides their route. */
  private boolean isLaterOccurrence(WatchedRecord arrival) {
    if (arrival.origin().isEmpty() || arrival.due().isEmpty()) {
      return false;
    }
    Instant first = firstDue.getOrDefault(arrival.origin().get(), arrival.due().get());
    firstDue.putLast(arrival.origin().get(), first);
    if (firstDue.size() > REMEMBERED_ORIGINS) {
      firstDue.pollFirstEntry();
    }
    return !first.equals(arrival.due().get());
  }

  private static String summary(List<WatchedRecord> rest) {
    String latest =
        rest.stream()
            .flatMap(arrival -> arrival.lateness().stream())
            .max(Comparator.naturalOrder())
            .map(late -> ", the latest by " + late.toMillis() + " ms")
            .orElse("");
    return "… and " + rest.size() + " more" + latest;
  }

  private String clock(Instant instant) {
    return CLOCK.format(instant.atZone(zone));
  }

  private static String line(String... cells) {
    return String.format("%-22s %-10s %-14s %-12s %-12s %11s", (Object[]) cells).stripTrailing();
  }
}
