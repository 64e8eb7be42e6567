package io.delayline.telemetry;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.model.DelayedMessage;
import io.delayline.relay.delivery.DeliveryTimer;
import io.delayline.relay.headers.InstantParser;
import java.net.URLDecoder;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Predicate;

/** Serves {@code /api/held}: whether a message is in this replica's delivery timer. */
public final class HeldMessageEndpoint {
  private static final String USAGE =
      "usage: /api/held?topic=TARGET&id=DELAY_ID&due=TIME, with TIME accurate to the second: epoch"
          + " milliseconds, or like 2026-01-01T00:00:00Z";

  private volatile Optional<DeliveryTimer> timer = Optional.empty();

  /** Sets the timer to search. Until then, no message is reported as held. */
  public void attach(DeliveryTimer running) {
    timer = Optional.of(running);
  }

  /**
   * Returns the response for a URL query string.
   *
   * @throws IllegalArgumentException with a usage message if the query is invalid
   */
  public String json(String query) {
    Instant due =
        InstantParser.parse(parameter(query, "due")).orElseThrow(HeldMessageEndpoint::usageError);
    String topic = parameter(query, "topic");
    String id = parameter(query, "id");
    Predicate<DelayedMessage> wanted =
        message ->
            message.dueSecond() == due.getEpochSecond()
                && message.id().delayId().equals(id)
                && message.target().topic().equals(topic);
    return "{\"held\": %b}\n".formatted(timer.stream().anyMatch(here -> here.contains(wanted)));
  }

  private static String parameter(String query, String name) {
    return Arrays.stream(query.split("&"))
        .filter(parameter -> parameter.startsWith(name + "="))
        .map(parameter -> URLDecoder.decode(parameter.substring(name.length() + 1), UTF_8))
        .findFirst()
        .orElseThrow(HeldMessageEndpoint::usageError);
  }

  private static IllegalArgumentException usageError() {
    return new IllegalArgumentException(USAGE);
  }
}
