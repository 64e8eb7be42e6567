package io.delayline.loadtest.drill;

import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromS;

import io.delayline.local.Tables;
import io.delayline.local.drill.Arrival;
import io.delayline.local.drill.Site;
import io.delayline.model.HeaderNames;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Sends records that a purge covers, to a target of their own. */
final class PurgedTraffic {
  private final DrillContext context;
  private final String target;
  private final AtomicLong ids = new AtomicLong();
  private Instant inEffectSince = Instant.MIN;

  PurgedTraffic(DrillContext context) {
    this.context = context;
    this.target = context.site().target("purged", 1);
  }

  /** A purge also covers later records that have a timestamp in its range. */
  void send(Instant written, Instant due) {
    Map<String, String> headers = Map.of(HeaderNames.UNTIL, due.toString());
    context.requests().send(target, "purged-" + ids.incrementAndGet(), headers, written);
  }

  /**
   * Stores a purge of the last hour, and waits until the replicas have read it. The command would
   * take 20 s longer, for its preview and its confirmation.
   */
  void purge() {
    long now = System.currentTimeMillis();
    long hour = Duration.ofHours(1).toMillis();
    Map<String, AttributeValue> rule =
        Map.of(
            "id", fromS("5f3a9c1e"),
            "target", fromS(target),
            "from", number(now - hour),
            "to", number(now),
            "created", number(now),
            "expires", number(now + 24 * hour));
    Map<String, AttributeValue> item =
        Map.of(
            "pk", fromS("purges"),
            "sk", fromS("rules"),
            "version", number(1),
            "revision", number(1),
            "rules", AttributeValue.fromL(List.of(AttributeValue.fromM(rule))));
    try (DynamoDbClient dynamo = Tables.client(context.testbed().world().dynamo())) {
      dynamo.putItem(request -> request.tableName(context.site().table()).item(item));
    }
    DrillContext.await(
        "the replicas have read the purge",
        Site.START_LIMIT,
        () ->
            context.replicas().stream()
                .allMatch(replica -> replica.counters().sum("delayline_purge_revision") > 0));
    inEffectSince = Instant.now();
  }

  private static AttributeValue number(long value) {
    return AttributeValue.fromN(Long.toString(value));
  }

  /** Repeats the purge as an operator does. */
  void purgeWithCommand() {
    context
        .shell(Map.of())
        .run("delayline purge " + target + " --written-from 1h --written-to now --yes");
  }

  /**
   * Fails the drill if one of the records was delivered. That is only a timing problem if the
   * record was due before the replicas had read the purge.
   */
  void check() {
    List<Arrival> arrivals = context.arrivals(target);
    if (arrivals.stream().map(RequestSender::dueOf).anyMatch(inEffectSince::isBefore)) {
      context.reportProblem("purged records were delivered: " + arrivals);
    } else {
      context.checkAtMost(
          "the number of records that arrived before the purge", arrivals.size(), 0);
    }
  }
}
