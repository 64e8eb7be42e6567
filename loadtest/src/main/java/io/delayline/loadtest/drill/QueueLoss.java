package io.delayline.loadtest.drill;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.local.drill.Fault;
import io.delayline.model.HeaderNames;
import io.delayline.testkit.Sleep;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Purges the delay queue, or deletes it if the drill has the S3 tier, and follows the manual while
 * the replicas run. The queue holds short delays, promoted rows, a cancelled record and the next
 * occurrence of a series. Receives return nothing until the loss, so that the queue still holds all
 * of these on a slow machine.
 */
record QueueLoss(DrillContext context, SeriesTraffic series) {
  /** The id of a series that keeps running. */
  static final String SERIES = "queued";

  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  /** Cancellation closes 10 s before the due time. */
  private static final Duration CANCELLED_DELAY = Duration.ofSeconds(14);

  private static final Fault EMPTY_RECEIVES =
      (call, api) -> {
        if (!call.action().equals("ReceiveMessage") || call.text().contains(".fifo")) {
          return api.answer(call);
        }
        Thread.sleep(Duration.ofMillis(500));
        return new Fault.Reply(
            200, Map.of("content-type", "application/x-amz-json-1.0"), "{}".getBytes(UTF_8));
      };

  /** A record whose cancel has taken effect. */
  private record Cancelled(String id, Instant due) {}

  void recover(RecoveryManual manual) {
    List<ProxiedReplica> replicas = context.replicas();
    String cancelledTarget = context.site().target("cancelled", 1);
    Instant damagedAt = Instant.now();
    replicas.forEach(replica -> replica.sqs().fault(EMPTY_RECEIVES));
    series.define(SERIES);
    int records = context.scale().choose(50, 1_000);
    context.send(records, 17_000, 19_000);
    context.send(records, 5_000, 9_000);
    Instant parkedDue = Instant.now().plusSeconds(19);
    Cancelled cancelled = sendCancelled(cancelledTarget);
    context.awaitAccepted();
    Instant lastDue = Collections.max(List.of(parkedDue, cancelled.due()));
    DrillContext.await(
        "the rows are promoted", TIMEOUT, () -> !context.site().rows().hasWaitingUntil(lastDue));

    replicas.forEach(context::allowDuplicates);
    if (context.hasTier()) {
      context.damage().deleteQueue();
    } else {
      context.damage().purgeQueue();
    }
    long lostAt = System.currentTimeMillis();
    replicas.forEach(replica -> replica.sqs().fault(Fault.NONE));
    if (delivered() >= records) {
      context.reportTimingProblem("the queue did not hold the records when it was lost");
    }
    manual.follow("Lost queue", damagedAt);

    // Waits now, because the full comparison that follows would hide what this recovery has missed.
    DrillContext.await(
        "the records of the lost queue have arrived",
        TIMEOUT,
        () -> delivered() == context.ledger().promised());
    series.awaitOccurrenceAfter(SERIES, lostAt + 10_000);
    Sleep.until(cancelled.due().plusSeconds(1));
    if (context.arrivals(cancelledTarget).stream()
        .anyMatch(arrival -> arrival.delayedId().startsWith(cancelled.id() + "@"))) {
      context.reportProblem("a cancelled record of the lost queue was delivered");
    }
    if (!context.replicas().equals(replicas)
        || !replicas.stream().allMatch(replica -> replica.process().isAlive())) {
      context.reportProblem("a replica has stopped during the recovery of the queue");
    }
  }

  /** Tries again with more time if a busy replica reads the cancel too late. */
  private Cancelled sendCancelled(String target) {
    for (int attempt = 1; ; attempt++) {
      String id = "cancelled-" + attempt;
      Instant due = Instant.now().plus(CANCELLED_DELAY.multipliedBy(attempt));
      String until = Long.toString(due.toEpochMilli());
      context.requests().send(target, id, Map.of(HeaderNames.UNTIL, until));
      context
          .requests()
          .send(target, id, Map.of(HeaderNames.UNTIL, until, HeaderNames.CANCEL, "true"));
      DrillContext.await("the cancel has a result", TIMEOUT, () -> result(id).isPresent());
      if (result(id).orElseThrow().equals("cancelled")) {
        return new Cancelled(id, due);
      }
    }
  }

  private Optional<String> result(String id) {
    return context.events().stream()
        .filter(event -> event.path("delayId").asText().equals(id))
        .map(event -> event.path("event").asText())
        .findFirst();
  }

  private long delivered() {
    return context.ledger().countExpected(context.arrivals(context.target()));
  }
}
