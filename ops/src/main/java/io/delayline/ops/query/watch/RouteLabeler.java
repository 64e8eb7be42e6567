package io.delayline.ops.query.watch;

import io.delayline.model.Route;
import java.time.Instant;
import java.util.Optional;

/** Infers a record's route from its timestamps, using the relay's routing rule. */
public record RouteLabeler(Route.Limits limits) {
  /**
   * {@code held}, {@code queue}, {@code parked}, the code of a rejection, or {@code -} for a record
   * the relay did not write.
   */
  String label(WatchedRecord arrival) {
    return arrival
        .error()
        .map(WatchedRecord.ErrorHeaders::code)
        .or(() -> routed(arrival))
        .orElse("-");
  }

  private Optional<String> routed(WatchedRecord arrival) {
    return arrival.due().flatMap(due -> arrival.created().map(created -> label(created, due)));
  }

  private String label(Instant sent, Instant due) {
    return switch (Route.of(due, sent, limits)) {
      case Route.Hold() -> "held";
      case Route.Delay() -> "queue";
      case Route.Park() -> "parked";
    };
  }
}
