package io.delayline.loadtest.drill;

import io.delayline.feature.tier.ReferenceRowFactory;
import io.delayline.testkit.RequestBreakpoint;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** All drills, in the order that {@code all} runs them. */
final class Drills {
  private static final int QUEUED_FROM = 3_000;
  private static final int QUEUED_TO = 7_000;
  private static final int PARKED_FROM = 10_000;
  private static final int PARKED_TO = 16_000;
  private static final String REFERENCE_ROW = ReferenceRowFactory.SORT_KEY_PREFIX;

  /** Tells a write of rows from one to the id index. */
  private static final String ROW = "\"bundle\"";

  static final List<Drill> ALL =
      List.of(
          new KillAtCallDrill(
              "kill-after-poll",
              "kill -9 when records are polled and nothing is in the delay queue yet.",
              _ -> RequestBreakpoint.before("SendMessageBatch"),
              QUEUED_FROM,
              QUEUED_TO),
          new KillAtCallDrill(
              "kill-after-park",
              "kill -9 after rows are written, before the frontier check.",
              context ->
                  RequestBreakpoint.after("BatchWriteItem")
                      .withBody(context.hasTier() ? REFERENCE_ROW : ROW),
              PARKED_FROM,
              PARKED_TO),
          new KillAtCallDrill(
              "kill-after-accept",
              "kill -9 when SQS has accepted a batch, before offsets are committed.",
              _ -> RequestBreakpoint.after("SendMessageBatch"),
              QUEUED_FROM,
              QUEUED_TO),
          new KillWhileHoldingDrill(
              "kill-while-holding", "kill -9 while records are in the delivery timer."),
          new KillAtCallDrill(
              "kill-before-delete",
              "kill -9 when Kafka has acknowledged, before the delete in SQS.",
              _ -> RequestBreakpoint.before("DeleteMessageBatch"),
              QUEUED_FROM,
              QUEUED_TO),
          new KillAtCallDrill(
              "kill-while-promoting",
              "kill -9 when a page is in the delay queue, before the cursor moves past it.",
              context ->
                  context.hasTier()
                      ? RequestBreakpoint.forPromoter().afterResponse(REFERENCE_ROW)
                      : RequestBreakpoint.forPromoter(),
              PARKED_FROM,
              PARKED_TO),
          new SigtermDrill(
              "sigterm", "SIGTERM under load, ten times; the queue depth must not change."),
          new BulkCancelDrill(
              "sigterm-bulk-cancel",
              "SIGTERM during 5,000 cancels by id; no delay may be repeated."),
          new RollingReplaceDrill(
              "rolling-replace", "Replaces each replica under load; delivery must stay on time."),
          new FailoverDrill(
              "failover", "kill -9 of one of two replicas; at most 15 s late and 150 duplicates."),
          new ScaleOutAndInDrill(
              "scale", "Scales from 2 to 6 replicas and back; on time and without duplicates."),
          new UpgradeDrill(),
          new DefaultsUpgradeDrill(),
          new SigstopDrill("sigstop", "A replica is frozen for longer than its leases."),
          new KafkaOutageDrill(
              "kafka-down", "Kafka is unavailable for 4 minutes while 5,000 records are due."),
          new KafkaLatencyDrill("kafka-slow", "Kafka has two seconds of latency for 2 minutes."),
          BrokerRestartDrill.ROLLING,
          BrokerRestartDrill.KILL,
          new DynamoDbOutageDrill("table-down", "DynamoDB is unavailable across two ticks."),
          TimelyCancelDrill.FROZEN,
          TimelyCancelDrill.TABLE_DOWN,
          new CancelIsolationDrill(),
          new SqsOutageDrill("queue-down", "SQS is unavailable for 3 minutes under load."),
          new S3OutageDrill(
              "s3-down", "S3 is unavailable for 3 minutes while its records are due."),
          new BlackHoleDrill("black-hole", "Kafka, SQS and DynamoDB do not respond for 3 minutes."),
          new RebalanceDrill("rebalances", "Twenty rebalances while partitions are paused."),
          new TargetIsolationDrill(),
          new RecoverDrill(Map.of()));

  private Drills() {}

  static Optional<Drill> named(String name) {
    return ALL.stream().filter(drill -> drill.name().equals(name)).findFirst();
  }
}
