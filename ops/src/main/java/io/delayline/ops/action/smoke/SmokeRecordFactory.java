package io.delayline.ops.action.smoke;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.config.Config;
import io.delayline.feature.purge.PurgeMonitor;
import io.delayline.feature.requests.headers.SeriesHeaderParser;
import io.delayline.feature.tier.SliceSchedule;
import io.delayline.model.HeaderNames;
import io.delayline.model.RetryPolicy;
import io.delayline.model.Spread;
import io.delayline.ops.action.smoke.SmokeRecord.Outcome;
import io.delayline.ops.fact.settings.DelayTopicSelector;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Builds records that take a given path under an installation's settings. */
final class SmokeRecordFactory {
  /** A record still takes its path if a replica reads it this much later than it was built. */
  private static final Duration MARGIN = Duration.ofSeconds(10);

  private static final int RECORDS_PER_ROUTE = 5;
  private static final int VALUE_BYTES = 32;

  /** Above DynamoDB's item limit of 400 KB, and below Kafka's default limit of 1 MB. */
  private static final int LARGE_VALUE_BYTES = 500_000;

  /** Fits a bundle, and costs less in S3 than in the table. */
  private static final int SLICE_VALUE_BYTES = 30_000;

  private static final Duration SPREAD_WINDOW = Duration.ofSeconds(5);

  private final Config config;
  private final String target;
  private final String delayTopic;
  private final Duration maxLateness;
  private final Random random = new Random();

  /** Throws {@link IllegalArgumentException} if no delay topic allows the target. */
  SmokeRecordFactory(Config config, String target, Duration maxLateness) {
    this.config = config;
    this.maxLateness = maxLateness;
    this.target = target;
    this.delayTopic = new DelayTopicSelector(config).require(target);
  }

  String delayTopic() {
    return delayTopic;
  }

  /** Returns the records in the order to send them; none if the settings disable the path. */
  List<SmokeRecord> records(SmokePath path, Instant now) {
    Duration lead = config.shortDelay().lead();
    Duration queueRange = config.shortDelay().shortDelayMax();
    Instant queued = now.plus(lead).plus(Collections.min(List.of(MARGIN, queueRange)));
    Instant parked = now.plus(lead).plus(queueRange).plus(MARGIN);
    Instant cancellable = now.plus(config.cancelPolicy().guaranteedMargin()).plus(MARGIN);
    boolean cancels = config.cancellation().mode().acceptsCancels();
    return switch (path) {
      case HELD -> several(now.plus(lead));
      case QUEUE -> several(queued);
      case PARKED -> parked(parked);
      case S3 -> inSlice(parked);
      case LARGE -> List.of(message(newKey(), queued, LARGE_VALUE_BYTES, Outcome.DELIVERED));
      case REJECTED ->
          List.of(
              with(
                  untimed(newKey(), now, VALUE_BYTES, Outcome.DEAD_LETTERED),
                  HeaderNames.FOR,
                  "smoke test"));
      case CANCEL -> cancels ? cancel(cancellable) : List.of();
      case RESCHEDULE -> cancels ? reschedule(cancellable) : List.of();
      case SPREAD -> spread(queued.minus(SPREAD_WINDOW));
      case SERIES -> series(queued);
      case RETRY -> retry(now);
      case PURGE -> purge(now.plus(PurgeMonitor.PROPAGATION_TIME).plus(MARGIN));
    };
  }

  private List<SmokeRecord> several(Instant due) {
    return Stream.generate(() -> message(newKey(), due, VALUE_BYTES, Outcome.DELIVERED))
        .limit(RECORDS_PER_ROUTE)
        .toList();
  }

  /** Includes a large record, which waits in S3 if the installation has a bucket. */
  private List<SmokeRecord> parked(Instant due) {
    SmokeRecord large = message(newKey(), due, LARGE_VALUE_BYTES, Outcome.DELIVERED);
    return Stream.concat(several(due).stream(), Stream.of(large)).toList();
  }

  /**
   * Adds a window, because a slice is parked only if its whole window is out of the queue's range.
   */
  private List<SmokeRecord> inSlice(Instant parked) {
    if (config.tier().bucket().isEmpty() || !config.tier().writes()) {
      return List.of();
    }
    Instant due =
        parked.plusSeconds(
            new SliceSchedule(config.shortDelay().limits(), InstantSource.fixed(parked))
                .windowSeconds());
    return Stream.generate(SmokeRecordFactory::newKey)
        .limit(RECORDS_PER_ROUTE)
        .map(id -> with(message(id, due, SLICE_VALUE_BYTES, Outcome.DELIVERED), HeaderNames.ID, id))
        .toList();
  }

  /** Returns the message to purge, and one that must arrive although it is written just after. */
  private List<SmokeRecord> purge(Instant due) {
    return List.of(
        message(newKey(), due, VALUE_BYTES, Outcome.NOT_DELIVERED),
        message(newKey(), due, VALUE_BYTES, Outcome.DELIVERED));
  }

  /** Includes a message that is not cancelled, so that a stopped relay does not pass. */
  private List<SmokeRecord> cancel(Instant due) {
    String id = newKey();
    return List.of(
        identified(id, due, Outcome.NOT_DELIVERED),
        with(identified(id, due, Outcome.NOT_DELIVERED), HeaderNames.CANCEL, "true"),
        identified(newKey(), due, Outcome.DELIVERED));
  }

  private List<SmokeRecord> reschedule(Instant due) {
    String id = newKey();
    return List.of(
        identified(id, due, Outcome.NOT_DELIVERED),
        with(
            identified(id, due.plusSeconds(1), Outcome.DELIVERED),
            HeaderNames.REPLACES,
            due.toEpochMilli()));
  }

  /** Omits ids without an offset, which would pass if the header had no effect. */
  private List<SmokeRecord> spread(Instant earliest) {
    return Stream.generate(SmokeRecordFactory::newKey)
        .filter(id -> Spread.offset(target, id, SPREAD_WINDOW).isPositive())
        .limit(RECORDS_PER_ROUTE)
        .map(id -> {
          SmokeRecord smoke = identified(id, earliest, Outcome.DELIVERED);
          with(smoke, HeaderNames.SPREAD, SPREAD_WINDOW.toSeconds() + "s");
          return smoke.dueAt(earliest.plus(Spread.offset(target, id, SPREAD_WINDOW)));
        })
        .toList();
  }

  /**
   * The series has an end, in case this command is killed. A late occurrence skips the following
   * ones, so the end leaves a successor even after the allowed lateness.
   */
  private List<SmokeRecord> series(Instant first) {
    if (!config.cancellation().idIndex().matches(target)) {
      return List.of();
    }
    Duration interval = SeriesHeaderParser.MIN_INTERVAL;
    long successors = maxLateness.plus(MARGIN.dividedBy(2)).dividedBy(interval) + 1;
    Instant last = first.plus(interval.multipliedBy(successors));
    SmokeRecord definition = identified(newKey(), first, Outcome.DELIVERED);
    with(definition, HeaderNames.EVERY, interval.toSeconds() + "s");
    with(definition, HeaderNames.ENDS, last.toEpochMilli() + 1);
    return List.of(definition.dueAt(last));
  }

  /** Returns the request that stops the series of a definition. */
  SmokeRecord stop(SmokeRecord definition) {
    String id = definition.id().delayId();
    SmokeRecord request = untimed(id, definition.due(), 0, Outcome.NOT_DELIVERED);
    return with(with(request, HeaderNames.ID, id), HeaderNames.CANCEL, "true");
  }

  /** Uses the policy with the shortest first delay. */
  private List<SmokeRecord> retry(Instant now) {
    return config.rules().retries().entrySet().stream()
        .map(policy ->
            with(
                untimed(
                    newKey(),
                    now.plus(maxFirstDelay(policy.getValue())),
                    VALUE_BYTES,
                    Outcome.DELIVERED),
                HeaderNames.RETRY,
                policy.getKey()))
        .min(Comparator.comparing(SmokeRecord::due))
        .stream()
        .toList();
  }

  private static Duration maxFirstDelay(RetryPolicy policy) {
    return policy.steps().getFirst().multipliedBy(100L + RetryPolicy.MAX_JITTER).dividedBy(100);
  }

  private SmokeRecord identified(String id, Instant due, Outcome expected) {
    return with(message(id, due, VALUE_BYTES, expected), HeaderNames.ID, id);
  }

  private SmokeRecord message(String key, Instant due, int bytes, Outcome expected) {
    return with(untimed(key, due, bytes, expected), HeaderNames.UNTIL, due.toEpochMilli());
  }

  private SmokeRecord untimed(String key, Instant due, int bytes, Outcome expected) {
    byte[] value = new byte[bytes];
    random.nextBytes(value);
    var record = new ProducerRecord<>(delayTopic(), key.getBytes(UTF_8), value);
    // A W3C trace context that is not sampled, so that it starts no trace in a consumer.
    String trace =
        "00-%016x%016x-%016x-00".formatted(random.nextLong(), random.nextLong(), random.nextLong());
    SmokeRecord traced =
        with(new SmokeRecord(record, due, expected), SmokeRecord.TRACE_HEADER, trace);
    return with(traced, HeaderNames.TOPIC, target);
  }

  private static SmokeRecord with(SmokeRecord smoke, String header, Object value) {
    smoke.record().headers().add(header, value.toString().getBytes(UTF_8));
    return smoke;
  }

  private static String newKey() {
    return "smoke-" + UUID.randomUUID();
  }
}
