package io.delayline.runtime;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The name and description of every meter. docs/operator/metrics.md is generated from this class.
 */
public final class MeterNames {
  private static final Map<String, String> DESCRIPTIONS = new ConcurrentHashMap<>();

  public static final String ACCEPTED =
      define(
          "delayline.records.accepted",
          "Valid messages read from the delay topics, excluding cancels.");

  public static final String REJECTED =
      define(
          "delayline.records.rejected", "Records acknowledged by a dead-letter topic, by reason.");

  public static final String DELIVERED =
      define(
          "delayline.records.delivered",
          "Records acknowledged by their target topic, by way (held, queue, table). Delays over"
              + " SHORT_DELAY_MAX + LEAD count as table.");

  public static final String REDELIVERED =
      define(
          "delayline.records.redelivered",
          "Possible duplicate deliveries: after a send or receive with an unknown outcome, a failed"
              + " cursor update, or a row written below the frontier.");

  public static final String LATENESS =
      define(
          "delayline.lateness",
          "Time from a message's due time, or from its record's timestamp if that is later, to the"
              + " acknowledgement of its delivery.");

  public static final String LATE =
      define(
          "delayline.records.late",
          "Deliveries with a lateness of over 2 s, except after a wait of under ten minutes"
              + " for a transaction in a delay topic with a list of targets.");

  public static final String EARLY =
      define(
          "delayline.records.early",
          "Records handed to the target's producer before they were due; normally 0.");

  public static final String TARGET_DELIVERED =
      define(
          "delayline.target.delivered",
          "Records delivered, by target. Topics not in METRIC_TARGETS are counted as other.");

  public static final String TARGET_LATE =
      define("delayline.target.late", "Records delivered more than 2 s late, by target.");

  public static final String BUNDLES =
      define(
          "delayline.bundles",
          "Bundles, by kind (received, rerouted, resent, returned, expired, unreadable, newer).");

  public static final String IN_FLIGHT_RECORDS =
      define("delayline.inflight.records", "Records in flight, by side (intake, drain).");

  public static final String IN_FLIGHT_BYTES =
      define(
          "delayline.inflight.bytes",
          "Upper estimate of the bytes in flight, by side (intake, drain).");

  public static final String HELD =
      define("delayline.held", "Records held in memory until their due time.");

  public static final String UNCOMMITTED =
      define(
          "delayline.uncommitted",
          "Polled records without a confirmed offset commit. A crash would duplicate them.");

  public static final String REREAD =
      define(
          "delayline.records.reread",
          "Settled records whose partition was reassigned before their commit was confirmed. The"
              + " new owner reads them again, which may cause duplicates.");

  public static final String KAFKA_LAG =
      define(
          "delayline.kafka.lag",
          "Consumer lag up to the last stable offset, summed over this replica's partitions."
              + " A replica without partitions"
              + " reports the lag of the unassigned ones.");

  public static final String SKIPPED =
      define(
          "delayline.records.skipped",
          "Records dead-lettered without their content because they exceed the read limit or are"
              + " corrupt. Only the delay topic has the original.");

  public static final String ASSIGNED =
      define(
          "delayline.partitions.assigned",
          "Partitions of the delay topics that this replica owns.");

  public static final String PAUSED =
      define("delayline.partitions.paused", "Owned partitions that are paused by back-pressure.");

  public static final String UNREADY =
      define(
          "delayline.unready",
          "1 while /health/ready returns 503, except during a requested stop; otherwise 0.");

  public static final String PROBLEMS =
      define(
          "delayline.problems",
          "Problems that need an operator, regardless of readiness. /api/status lists them.");

  public static final String CLOCK_SKEW =
      define(
          "delayline.clock.skew",
          "Local time minus AWS time in seconds; 0 within the measurement error.");

  public static final String PARKED =
      define("delayline.records.parked", "Records parked in rows above the frontier.");

  public static final String ROWS_WRITTEN =
      define("delayline.rows.written", "Rows written, including those below the frontier.");

  public static final String OVERFLOW =
      define(
          "delayline.overflow",
          "Bundles sent to the delay queue because the table was slow or failing.");

  public static final String LANDED =
      define(
          "delayline.landed",
          "Rows written below the frontier, whose bundles were therefore sent to the delay queue.");

  public static final String LARGE =
      define(
          "delayline.records.large",
          "Large records, by kind (stored, loaded, gone). Gone means a duplicate whose payload was"
              + " already deleted.");

  public static final String UNLOADED =
      define(
          "delayline.records.unloaded",
          "Large records and cancel records whose payload was evicted from memory while they wait"
              + " for DynamoDB.");

  public static final String CHUNKS =
      define("delayline.chunks", "Chunks of delivered large records, by kind (removed, left).");

  public static final String PARKING_RECORDS =
      define("delayline.parking.records", "Records waiting to be written to the table.");

  public static final String PARKING_RATE =
      define(
          "delayline.parking.rate",
          "The current rate limit for parking, in write units per second. Throttling lowers it.");

  // Promotion

  public static final String ROWS_PROMOTED =
      define("delayline.rows.promoted", "Rows whose bundle the delay queue has accepted.");

  public static final String RECORDS_PROMOTED =
      define("delayline.records.promoted", "Records in promoted rows.");

  public static final String ROWS_REMOVED =
      define("delayline.rows.removed", "Promoted rows deleted by the relay; 0 with CLEANUP=ttl.");

  public static final String ROWS_LEFT =
      define(
          "delayline.rows.left",
          "Promoted rows whose deletion failed or timed out. They may remain until their TTL.");

  public static final String ROWS_ASIDE =
      define(
          "delayline.rows.aside", "Rows dead-lettered, by reason: UNREADABLE or REJECTED_BY_SQS.");

  public static final String FRONTIER =
      define(
          "delayline.frontier",
          "The frontier last read by this replica, in epoch seconds; initially 0.");

  public static final String CURSOR_LOWEST =
      define(
          "delayline.cursor.lowest",
          "The lowest shard cursor last read by this replica, in epoch seconds; initially 0.");

  public static final String CURSOR_AGE =
      define(
          "delayline.cursor.age",
          "Promotion lag: seconds from the lowest cursor to the actual or expected frontier,"
              + " whichever is later. It is normally below two tick periods. Above SHORT_DELAY_MAX,"
              + " messages are late. It equals the uptime until the cursors are first read.");

  public static final String TICKS_POSTED =
      define(
          "delayline.ticks.posted",
          "Ticks published by this replica, including those that SQS deduplicated.");

  public static final String TICKS_RECEIVED =
      define("delayline.ticks.received", "Ticks received by this replica.");

  public static final String ASSIGNMENTS_RECEIVED =
      define("delayline.assignments.received", "Shard assignments received by this replica.");

  public static final String TICKS_GARBAGE =
      define("delayline.ticks.garbage", "Invalid messages deleted from the tick queue.");

  public static final String TICK_POSTED_AT =
      define(
          "delayline.tick.posted.at",
          "When this replica last published a tick, in epoch seconds; initially 0.");

  public static final String TICK_RECEIVED_AT =
      define(
          "delayline.tick.received.at",
          "When this replica last received a tick, in epoch seconds; initially 0.");

  // S3 tier

  public static final String TIER_RECORDS =
      define(
          "delayline.tier.records",
          "Records written to S3, by kind (stored, regrouped, large). The kind fallback counts"
              + " those that went to the table because S3 failed.");
  public static final String SLICES_LOST =
      define(
          "delayline.tier.slices.lost",
          "Reads that found an S3 slice missing or corrupt. The dead letter lacks its records.");
  public static final String S3_CALLS =
      define("delayline.s3.calls", "S3 calls including failures, by action and purpose.");
  public static final String S3_FAILURES =
      define("delayline.s3.failures", "Failed S3 calls, by action and purpose.");
  public static final String S3_BYTES =
      define("delayline.s3.bytes", "Bytes written to and read from S3, by action and purpose.");

  // Backlog

  public static final String BACKLOG_RECORDS =
      define(
          "delayline.backlog.records",
          "Waiting records of all replicas, by due: within 1m, 15m, 1h, 1d or 7d (cumulative), or"
              + " later. It omits overdue records and delays under a minute.");

  public static final String BACKLOG_CANCELLED =
      define("delayline.backlog.cancelled", "Waiting records that are cancelled or moved, by due.");

  public static final String BACKLOG_BYTES =
      define("delayline.backlog.bytes", "Key, value and header bytes of waiting records, by due.");

  public static final String BACKLOG_AS_OF =
      define(
          "delayline.backlog.at",
          "When this replica last read the backlog, in epoch seconds; initially 0.");

  public static final String BACKLOG_LAST =
      define(
          "delayline.backlog.last",
          "The minute in which the last waiting record is due, in epoch seconds; 0 if there is"
              + " none.");

  public static final String REPLICAS_NEEDED =
      define(
          "delayline.replicas.needed",
          "The replicas needed for undelivered bursts that are due within 20 minutes, at most"
              + " MAX_REPLICAS. It is 0 if one replica suffices, or if the backlog counts are"
              + " stale.");

  // Cancellation and events

  public static final String CANCEL_RESULTS =
      define(
          "delayline.cancels",
          "Results of cancel and replace records, including repeats, by answer (cancelled, moved,"
              + " too-late, not-found, stopped).");

  public static final String CANCELS_MISSED =
      define(
          "delayline.cancels.missed",
          "Messages delivered because their cancel named the right second but the wrong"
              + " millisecond.");

  public static final String CANCEL_WAIT =
      define(
          "delayline.cancels.wait",
          "How long due messages have waited for the replicas to read cancels, in the target that"
              + " has waited longest.");

  public static final String SERIES_CLAIMS =
      define(
          "delayline.series.claims",
          "Claims of occurrences, by result (granted, refused). A refused copy is a duplicate, or"
              + " belongs to a stopped or replaced series.");

  public static final String SERIES_MISSED =
      define(
          "delayline.series.missed",
          "Occurrences that were skipped because an earlier one was overdue.");

  public static final String SERIES_CONTINUED =
      define(
          "delayline.series.continued",
          "Overdue occurrences that the sweep sent again, because they were lost or delayed.");

  public static final String SERIES_ENDED =
      define(
          "delayline.series.ended",
          "Series that ended without a request, by reason (finished, purged, or an error code).");

  public static final String INDEXED =
      define(
          "delayline.records.indexed",
          "Messages, cancels and replacements written to the id index, including repeats.");

  public static final String CANCELLED =
      define(
          "delayline.records.cancelled",
          "Messages dropped because they were cancelled, including duplicates.");

  public static final String PURGED =
      define(
          "delayline.records.purged",
          "Messages dropped at their due time because they were purged, including duplicates.");

  public static final String PURGE_REVISION =
      define(
          "delayline.purge.revision",
          "The revision of this replica's copy of the purge rules; 0 until it has read a purge.");

  public static final String EVENTS_LOST =
      define(
          "delayline.events.lost", "Events dropped because the events topic was slow or failing.");

  // Retries

  public static final String RETRIES =
      define(
          "delayline.retries",
          "Retries scheduled, by policy and step. The step exhausted counts records with no retries"
              + " left.");

  public static final String OVERDUE =
      define(
          "delayline.retries.overdue",
          "Retries, by policy, whose backoff had elapsed when the relay read them,"
              + " because the record kept an old timestamp or intake was lagging.");

  // AWS calls and cost

  public static final String SQS_CALLS =
      define("delayline.sqs.calls", "SQS calls including failures, by action and purpose.");

  public static final String SQS_UNITS =
      define(
          "delayline.sqs.billed.units",
          "Billed SQS requests (one per 64 KiB, rounded up), by action and purpose (intake,"
              + " parking, promotion, drain, ticks, idle).");

  public static final String SQS_FAILURES =
      define(
          "delayline.sqs.failures", "Failed SQS calls and batch entries, by action and purpose.");

  public static final String SQS_THROTTLES =
      define(
          "delayline.sqs.throttles",
          "Failures caused by SQS or KMS throttling, by action and purpose.");

  public static final String DYNAMODB_CALLS =
      define(
          "delayline.dynamodb.calls", "DynamoDB calls including failures, by action and purpose.");

  public static final String DYNAMODB_FAILURES =
      define(
          "delayline.dynamodb.failures",
          "Failed DynamoDB calls and batch entries, by action and purpose.");

  public static final String DYNAMODB_THROTTLES =
      define(
          "delayline.dynamodb.throttles",
          "Throttled DynamoDB calls and unprocessed batch entries, by action, purpose and cause"
              + " (table, key_range, account, unknown).");

  public static final String DYNAMODB_WRITE_UNITS =
      define(
          "delayline.dynamodb.write.units",
          "Consumed write units (1 KB each) reported by DynamoDB, by action and purpose. DynamoDB"
              + " does not report failed conditional writes, which cost at least one unit.");

  public static final String DYNAMODB_READ_UNITS =
      define(
          "delayline.dynamodb.read.units",
          "Consumed read units (4 KB each) reported by DynamoDB, by action and purpose.");

  public static final String CLOUDWATCH_CALLS =
      define("delayline.cloudwatch.calls", "CloudWatch calls including failures.");

  public static final String CLOUDWATCH_FAILURES =
      define(
          "delayline.cloudwatch.failures",
          "Failed CloudWatch calls. Each loses one minute of metrics.");

  public static final String COST =
      define(
          "delayline.cost",
          "The cost of SQS, DynamoDB and S3 calls in USD, at the configured prices.");

  private MeterNames() {}

  /** Returns empty for meters that are not declared here. */
  public static Optional<String> description(String name) {
    return Optional.ofNullable(DESCRIPTIONS.get(name));
  }

  private static String define(String name, String description) {
    DESCRIPTIONS.put(name, description);
    return name;
  }
}
