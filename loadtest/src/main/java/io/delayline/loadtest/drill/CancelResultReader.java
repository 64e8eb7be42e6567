package io.delayline.loadtest.drill;

import com.fasterxml.jackson.databind.JsonNode;
import io.delayline.local.drill.Ledger;
import io.delayline.testkit.Sleep;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads the results of a drill's cancels. A cancelled record stays out of the ledger, so delivering
 * it fails the drill. A busy replica may answer a cancel with too-late, and must then deliver the
 * record.
 */
final class CancelResultReader {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private final DrillContext context;
  private final Ledger ledger;
  private final Set<String> unanswered = ConcurrentHashMap.newKeySet();

  CancelResultReader(DrillContext context) {
    this(context, context.ledger());
  }

  /** For the cancels of a target that has its own ledger. */
  CancelResultReader(DrillContext context, Ledger ledger) {
    this.context = context;
    this.ledger = ledger;
  }

  /** Notes that the drill cancels or replaces this record. Any thread may call it. */
  void expect(String id, long due) {
    unanswered.add(id + "@" + due);
  }

  /**
   * Waits for all expected results, and adds each record whose cancel was too late to the ledger.
   *
   * @return the ids of those records
   */
  List<String> await() {
    List<String> tooLate = new ArrayList<>();
    Instant deadline = Instant.now().plus(TIMEOUT);
    while (!unanswered.isEmpty() && Instant.now().isBefore(deadline)) {
      Sleep.forDuration(POLL_INTERVAL);
      for (JsonNode event : context.events()) {
        if (unanswered.remove(event.path("id").asText())
            && event.path("event").asText().equals("too-late")) {
          String id = event.path("delayId").asText();
          ledger.promise(RequestSender.promise(id, event.path("due").asLong()));
          tooLate.add(id);
        }
      }
    }
    if (!unanswered.isEmpty()) {
      context.reportProblem("cancels without a result event: " + unanswered);
    }
    return tooLate;
  }
}
