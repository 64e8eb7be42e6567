package io.delayline.adapter.aws.cloudwatch;

import static io.delayline.adapter.aws.cloudwatch.PublishedMetric.counter;
import static io.delayline.adapter.aws.cloudwatch.PublishedMetric.gauge;
import static io.delayline.adapter.aws.cloudwatch.PublishedMetric.nonzeroGauge;

import io.delayline.adapter.aws.ThrottleCause;
import io.delayline.feature.backlog.BacklogSummary;
import io.delayline.model.RejectReason;
import io.delayline.relay.delivery.DeliveryMetrics;
import io.delayline.runtime.MeterNames;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The metrics published to CloudWatch. The list is fixed because each metric is billed: no topic,
 * error or replica adds to it.
 */
final class PublishedMetrics {
  private static final String SECONDS = "Seconds";

  /** The values of the {@code action} dimension for SQS throttles. */
  static final List<String> SQS_CALLS =
      List.of(
          "ChangeMessageVisibility",
          "ChangeMessageVisibilityBatch",
          "DeleteMessage",
          "DeleteMessageBatch",
          "GetQueueAttributes",
          "GetQueueUrl",
          "ListQueueTags",
          "ReceiveMessage",
          "SendMessage",
          "SendMessageBatch",
          "TagQueue");

  /** The values of the {@code action} dimension for DynamoDB throttles. */
  static final List<String> DYNAMODB_CALLS =
      List.of(
          "BatchWriteItem",
          "DeleteItem",
          "DescribeTable",
          "DescribeTimeToLive",
          "ExecuteStatement",
          "GetItem",
          "PutItem",
          "Query",
          "UpdateItem");

  /** The metrics that the alarms and scaling policies of the Terraform module read. */
  static final Set<String> ALARMS =
      Set.of(
          MeterNames.ACCEPTED,
          MeterNames.DELIVERED,
          MeterNames.LATE,
          MeterNames.EARLY,
          MeterNames.REJECTED,
          MeterNames.SKIPPED,
          MeterNames.SLICES_LOST,
          MeterNames.KAFKA_LAG,
          MeterNames.CANCEL_WAIT,
          MeterNames.CURSOR_AGE,
          MeterNames.CLOCK_SKEW,
          MeterNames.UNREADY,
          MeterNames.PROBLEMS,
          MeterNames.TICKS_GARBAGE,
          MeterNames.REPLICAS_NEEDED,
          MeterNames.COST);

  private PublishedMetrics() {}

  /** Like {@link #all}, without the metrics that neither an alarm nor {@code targets} asks for. */
  static List<PublishedMetric> forAlarms(List<String> targets) {
    List<PublishedMetric> fixed = all(List.of());
    return all(targets).stream()
        .filter(each -> ALARMS.contains(each.meter()) || !fixed.contains(each))
        .toList();
  }

  /** Returns all metrics, including per-topic counters for {@code targets}. */
  static List<PublishedMetric> all(List<String> targets) {
    Stream<PublishedMetric> perTarget =
        targets.isEmpty()
            ? Stream.empty()
            : Stream.of(MeterNames.TARGET_DELIVERED, MeterNames.TARGET_LATE)
                .map(meter -> counter(meter).by("target", withOthers(targets)));
    return Stream.of(records().stream(), waiting().stream(), calls().stream(), perTarget)
        .flatMap(metrics -> metrics)
        .toList();
  }

  private static List<PublishedMetric> records() {
    return List.of(
        new PublishedMetric(
            MeterNames.LATENESS,
            PublishedMetric.MetricType.DISTRIBUTION,
            "Milliseconds",
            List.of()),
        counter(MeterNames.ACCEPTED),
        counter(MeterNames.DELIVERED),
        counter(MeterNames.LATE),
        counter(MeterNames.EARLY),
        counter(MeterNames.REDELIVERED),
        counter(MeterNames.REREAD),
        counter(MeterNames.SKIPPED),
        counter(MeterNames.REJECTED).by("reason", names(RejectReason.values())),
        gauge(MeterNames.HELD),
        gauge(MeterNames.IN_FLIGHT_BYTES, "Bytes"),
        gauge(MeterNames.UNCOMMITTED),
        gauge(MeterNames.KAFKA_LAG),
        nonzeroGauge(MeterNames.CANCEL_WAIT, SECONDS),
        gauge(MeterNames.CLOCK_SKEW, SECONDS),
        gauge(MeterNames.UNREADY),
        gauge(MeterNames.PROBLEMS));
  }

  private static List<PublishedMetric> waiting() {
    return List.of(
        gauge(MeterNames.BACKLOG_RECORDS).by("due", BacklogSummary.LABELS),
        gauge(MeterNames.BACKLOG_LAST, SECONDS),
        gauge(MeterNames.REPLICAS_NEEDED),
        counter(MeterNames.PARKED),
        counter(MeterNames.RECORDS_PROMOTED),
        counter(MeterNames.ROWS_WRITTEN),
        counter(MeterNames.ROWS_PROMOTED),
        counter(MeterNames.ROWS_REMOVED),
        counter(MeterNames.ROWS_LEFT),
        counter(MeterNames.CHUNKS),
        counter(MeterNames.SLICES_LOST),
        counter(MeterNames.OVERFLOW),
        counter(MeterNames.LANDED),
        gauge(MeterNames.PARKING_RATE, "Count/Second"),
        counter(MeterNames.TICKS_POSTED),
        counter(MeterNames.TICKS_RECEIVED),
        counter(MeterNames.TICKS_GARBAGE),
        gauge(MeterNames.FRONTIER, SECONDS),
        gauge(MeterNames.CURSOR_LOWEST, SECONDS),
        gauge(MeterNames.CURSOR_AGE, SECONDS));
  }

  private static List<PublishedMetric> calls() {
    return List.of(
        counter(MeterNames.SQS_UNITS),
        counter(MeterNames.SQS_FAILURES),
        counter(MeterNames.SQS_THROTTLES).by("action", SQS_CALLS),
        counter(MeterNames.DYNAMODB_WRITE_UNITS),
        counter(MeterNames.DYNAMODB_READ_UNITS),
        counter(MeterNames.DYNAMODB_FAILURES),
        counter(MeterNames.DYNAMODB_THROTTLES)
            .by("cause", ThrottleCause.labels())
            .by("action", DYNAMODB_CALLS),
        counter(MeterNames.COST));
  }

  private static List<String> withOthers(List<String> targets) {
    return Stream.concat(targets.stream(), Stream.of(DeliveryMetrics.OTHER_TARGETS)).toList();
  }

  private static List<String> names(Enum<?>[] constants) {
    return Arrays.stream(constants).map(Enum::name).toList();
  }
}
