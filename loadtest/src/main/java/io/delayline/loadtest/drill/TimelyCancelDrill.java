package io.delayline.loadtest.drill;

import io.delayline.testkit.PromotedSite;
import io.delayline.testkit.Sleep;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Writes requests in time, while an outage keeps the only replica from applying them until their
 * messages are overdue. Every request must still take effect. The guaranteed margin of 30 s cannot
 * be scaled, so the short form is the same as the full one.
 *
 * @param cancels the number of cancels, which are written at the start of the outage
 * @param dueAfter the time from the start of the outage until their messages are due
 */
record TimelyCancelDrill(
    String name,
    String description,
    int cancels,
    Duration dueAfter,
    Duration outage,
    Consumer<ProxiedReplica> startOutage,
    Consumer<ProxiedReplica> endOutage)
    implements Drill {
  static final Drill FROZEN =
      new TimelyCancelDrill(
          "cancel-sigstop",
          "The only replica is frozen for 80 s; timely cancels must take effect.",
          40,
          Duration.ofSeconds(55),
          Duration.ofSeconds(80),
          replica -> replica.process().pause(),
          replica -> replica.process().resume());

  static final Drill TABLE_DOWN =
      new TimelyCancelDrill(
          "cancel-table-down",
          "DynamoDB is down until 10 s after the due time; timely cancels must take effect.",
          20,
          Duration.ofSeconds(44),
          Duration.ofSeconds(54),
          replica -> replica.dynamo().stop(),
          replica -> replica.dynamo().start());

  private static final Duration TIMEOUT_DELAY = Duration.ofSeconds(40);
  private static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(5);

  @Override
  public int run(DrillContext context) {
    Map<String, String> settings = context.enableEvents();
    PromotedSite.writeCheckpoint(context.site());
    Instant launched = Instant.now();
    ProxiedReplica replica = context.start(settings);
    context.awaitServing();
    // Storing the first messages takes longer on a busy machine, as the start of a replica does.
    Duration preparation = Duration.between(launched, Instant.now()).plusSeconds(15);

    var traffic = new TimelyCancelTraffic(context);
    Instant start = Instant.now().plus(preparation);
    Instant end = start.plus(outage);
    long due = start.plus(dueAfter).toEpochMilli();
    traffic.schedule("before", cancels / 2, due);
    context.awaitAccepted();
    Sleep.until(start);

    context.allowDuplicates(replica);
    startOutage.accept(replica);
    try {
      traffic.schedule("during", cancels / 2, due);
      traffic.cancel("before", cancels / 2, due);
      traffic.cancel("during", cancels / 2, due);
      for (Instant at = Instant.now(); at.isBefore(end); at = at.plus(RENEWAL_INTERVAL)) {
        Sleep.until(at);
        traffic.renewTimeouts(at.plus(TIMEOUT_DELAY).toEpochMilli());
      }
      Sleep.until(end);
    } finally {
      endOutage.accept(replica);
    }
    traffic.awaitLastTimeouts();
    traffic.checkResults();
    return 1;
  }
}
