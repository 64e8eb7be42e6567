package io.delayline.loadtest.drill;

import com.fasterxml.jackson.databind.JsonNode;
import io.delayline.local.drill.Arrival;
import io.delayline.local.drill.Fault;
import io.delayline.local.drill.Faults;
import io.delayline.local.drill.Promise;
import io.delayline.testkit.PromotedSite;
import io.delayline.testkit.Sleep;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A shop sends timeouts and cancels most of them, while billing's requests for another target lag.
 * Billing first holds a transaction open in its own delay topic, and then replaces a bulk of
 * reminders in the delay topic that it shares with the shop. The shop must stay on time, the
 * requests of both must take effect, and every result must be true. Billing's messages may be late.
 */
final class CancelIsolationDrill implements Drill {
  /** Lets the shop's first timeouts become due in the first half of the transaction. */
  private static final Duration BEFORE_TRANSACTION = Duration.ofSeconds(15);

  private static final Duration TRANSACTION = Duration.ofMinutes(1);
  private static final long TRANSACTION_LATENESS_MILLIS = 2_000;
  private static final long BULK_LATENESS_MILLIS = 5_000;

  /** Makes the small bulk of a short drill last about a minute, without saturating the machine. */
  private static final Fault SLOW_REMINDERS =
      (call, api) ->
          call.text().contains(BillingTraffic.REMINDER)
              ? Faults.slow(Duration.ofMillis(500)).answer(call, api)
              : api.answer(call);

  private List<String> targets = List.of();
  private long bulkStartMillis = Long.MAX_VALUE;

  @Override
  public String name() {
    return "cancel-isolation";
  }

  @Override
  public String description() {
    return "One target has an open transaction and a bulk of requests; another must stay on time.";
  }

  @Override
  public int run(DrillContext context) {
    var billing = new BillingTraffic(context);
    targets = List.of(context.target(), billing.target());
    start(context, billing);
    Duration bulkTime = context.scale().seconds(45, 120);
    var shop = new ShopTraffic(context);
    try (shop) {
      Sleep.forDuration(BEFORE_TRANSACTION);
      billing.cancelBehindTransaction(TRANSACTION);

      Instant bulkStart = Instant.now();
      bulkStartMillis = bulkStart.toEpochMilli();
      Instant lastTimeout = bulkStart.plus(bulkTime);
      // Delivering the reminders is a burst, which must not count in the shop's lateness.
      Instant remindersDue = lastTimeout.plus(ShopTraffic.DELAY).plusSeconds(5);
      if (context.scale() == DrillScale.SHORT) {
        injectIntoTable(context, SLOW_REMINDERS);
      }
      billing.replaceReminders(context.scale().choose(3_000, 50_000), remindersDue);
      Sleep.until(bulkStart.plus(TimelyCancelTraffic.GUARANTEED_MARGIN));
      if (billing.isBulkApplied()) {
        context.reportTimingProblem("the bulk was applied before any message could wait for it");
      }
      Sleep.until(lastTimeout);
    }
    injectIntoTable(context, Fault.NONE);
    billing.check();
    shop.check();
    return 0;
  }

  private static void start(DrillContext context, BillingTraffic billing) {
    String shared = context.site().delayTopic();
    Map<String, String> settings = new HashMap<>(context.enableEvents());
    settings.put("DELAYLINE_TOPIC", shared + "," + billing.ownDelayTopic());
    settings.put(
        "DELAYLINE_TOPIC_TARGETS",
        "%s=%s,%s; %s=%s"
            .formatted(
                shared,
                context.target(),
                billing.target(),
                billing.ownDelayTopic(),
                billing.target()));
    PromotedSite.writeCheckpoint(context.site());
    context.startOneOrTwo(settings);
  }

  private static void injectIntoTable(DrillContext context, Fault fault) {
    context.replicas().forEach(replica -> replica.dynamo().fault(fault));
  }

  @Override
  public void verify(DrillContext context) {
    checkResultsAreTrue(context);
    long inTransaction = worstLateness(context, promise -> promise.dueMillis() < bulkStartMillis);
    long inBulk = worstLateness(context, promise -> promise.dueMillis() >= bulkStartMillis);
    System.out.printf(
        "%s: the shop was at most %d ms late during the transaction, and %d ms during the bulk%n",
        name(), inTransaction, inBulk);
    context.checkAtMost(
        "the shop's lateness in ms during the transaction",
        inTransaction,
        TRANSACTION_LATENESS_MILLIS);
    context.checkAtMost("the shop's lateness in ms during the bulk", inBulk, BULK_LATENESS_MILLIS);
  }

  private static long worstLateness(DrillContext context, Predicate<Promise> filter) {
    return context.ledger().lateness(filter).max();
  }

  private void checkResultsAreTrue(DrillContext context) {
    Set<String> arrived =
        targets.stream()
            .flatMap(target -> context.arrivals(target).stream())
            .map(Arrival::delayedId)
            .collect(Collectors.toSet());
    List<JsonNode> untrue =
        context.events().stream().filter(event -> !isTrue(event, arrived)).toList();
    if (!untrue.isEmpty()) {
      context.reportProblem(
          "%d results are untrue, such as %s".formatted(untrue.size(), untrue.getFirst()));
    }
  }

  /** Each request follows its message in the same partition, so not-found is never true. */
  private static boolean isTrue(JsonNode event, Set<String> arrived) {
    boolean hasArrived = arrived.contains(event.path("id").asText());
    return switch (event.path("event").asText()) {
      case "cancelled", "moved" -> !hasArrived;
      case "too-late" -> hasArrived;
      default -> false;
    };
  }
}
