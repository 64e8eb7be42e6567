package io.delayline.ops.send;

import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.headers.SeriesHeaderParser;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.SourceRecord;
import io.delayline.model.TimeZoneRules;
import io.delayline.ops.send.SendResult.SendFailure;
import io.delayline.ops.send.SendResult.SentRecord;
import io.delayline.ops.terminal.ProgressReporter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;

/**
 * Produces a stream of records, and stops at the first that fails. The producer's buffer bounds the
 * memory. An instance sends one stream.
 */
public final class BulkSender {
  private static final int MAX_IN_FLIGHT = 10_000;
  private static final int SHOWN_OCCURRENCES = 3;

  /** The header of a Kafka batch, and the least that it adds to one record. */
  private static final int BATCH_OVERHEAD_BYTES = 68;

  private final Producer<byte[], byte[]> producer;
  private final String delayTopic;
  private final long maxRecordBytes;
  private final RejectionForecast forecast;
  private final Consumer<String> warnings;
  private final Map<RejectReason, Long> rejections = new EnumMap<>(RejectReason.class);
  private final Set<String> zoneWarnings = new HashSet<>();
  private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);
  private final Acknowledgements acks = new Acknowledgements();

  /**
   * @param warnings receives the first expected rejection of each kind, and each misleading zone
   */
  public BulkSender(
      Producer<byte[], byte[]> producer,
      String delayTopic,
      TopicFacts delayTopicFacts,
      RejectionForecast forecast,
      Consumer<String> warnings) {
    this.producer = producer;
    this.delayTopic = delayTopic;
    this.maxRecordBytes = delayTopicFacts.maxRecordBytes();
    this.forecast = forecast;
    this.warnings = warnings;
  }

  /**
   * Blocks until Kafka has answered for every record that was produced.
   *
   * @param rate records per second; 0 for unlimited
   */
  public SendResult send(RecordSource source, int rate, ProgressReporter progress) {
    long startNanos = System.nanoTime();
    long index = 0;
    OutgoingRecord first = null;
    OutgoingRecord last = null;
    try {
      for (; !acks.hasFailed(); index++) {
        Optional<OutgoingRecord> next = source.next();
        if (next.isEmpty()) {
          break;
        }
        awaitSendTime(startNanos, index, rate);
        produce(next.get(), index, source.line());
        last = next.get();
        first = first == null ? last : first;
        progress.update(index + 1 + " sent");
      }
    } catch (BadInputException e) {
      acks.fail(index, source.line(), String.valueOf(e.getMessage()), false);
    }
    producer.flush();
    return acks.result(first, last, index - 1);
  }

  private void produce(OutgoingRecord record, long index, long line) {
    Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    SourceRecord draft = record.asRead(new RecordOrigin(delayTopic, 0, 0), now);
    // The broker would refuse it only after later records are on their way.
    if (draft.size() + BATCH_OVERHEAD_BYTES > maxRecordBytes) {
      throw new BadInputException(
          "The record has %d bytes, which is too large for topic %s. Shorten it, or raise the topic's max.message.bytes from %d."
              .formatted(draft.size(), delayTopic, maxRecordBytes));
    }
    forecast
        .check(draft)
        .filter(rejection -> rejections.merge(rejection.reason(), 1L, Long::sum) == 1)
        .ifPresent(rejection ->
            warnings.accept(
                "The record%s will be rejected with %s. %s"
                    .formatted(
                        line == 0 ? "" : " on line " + line,
                        rejection.reason(),
                        rejection.detail())));
    SeriesHeaderParser.recurrenceOf(draft.headers(), now, record.target(), "")
        .flatMap(TimeZoneRules::signWarning)
        .filter(zoneWarnings::add)
        .ifPresent(warnings);
    var produced = new ProducerRecord<byte[], byte[]>(delayTopic, record.key(), record.value());
    draft.headers().forEach(header -> produced.headers().add(header.name(), header.value()));
    inFlight.acquireUninterruptibly();
    var _ =
        producer.send(
            produced,
            (metadata, error) -> {
              inFlight.release();
              if (error == null) {
                acks.succeed(index, metadata);
              } else {
                acks.fail(index, line, describe(error), error instanceof RetriableException);
              }
            });
  }

  private String describe(Exception error) {
    return KafkaProblems.explain(error)
        .orElse(
            "Producing to topic %s failed. Check the brokers, the topic's limits and your permission to write to it. Cause: %s"
                .formatted(delayTopic, error.getMessage()));
  }

  /** Follows a fixed schedule, so that the average rate holds after a stall. */
  private static void awaitSendTime(long startNanos, long index, int rate) {
    if (rate == 0) {
      return;
    }
    long sendAt = startNanos + TimeUnit.SECONDS.toNanos(index) / rate;
    for (long left = sendAt - System.nanoTime(); left > 0; left = sendAt - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
  }

  /** Collects Kafka's answers, which arrive on the producer's thread and in any order. */
  private final class Acknowledgements {
    private long sent;
    private @Nullable RecordMetadata first;
    private @Nullable RecordMetadata highest;
    private long highestIndex = -1;
    private long failedIndex = Long.MAX_VALUE;
    private long failedLine;
    private @Nullable String error;

    /** A record that timed out may have been written. */
    private boolean uncertain;

    synchronized void succeed(long index, RecordMetadata metadata) {
      sent++;
      if (index == 0) {
        first = metadata;
      }
      if (index > highestIndex) {
        highestIndex = index;
        highest = metadata;
      }
    }

    synchronized void fail(long index, long line, String message, boolean maybeWritten) {
      uncertain |= maybeWritten;
      if (index < failedIndex) {
        failedIndex = index;
        failedLine = line;
        error = message;
      }
    }

    synchronized boolean hasFailed() {
      return error != null;
    }

    synchronized SendResult result(
        @Nullable OutgoingRecord firstRecord, @Nullable OutgoingRecord lastRecord, long lastIndex) {
      return new SendResult(
          sent,
          sentRecord(firstRecord, first),
          sentRecord(lastRecord, highestIndex == lastIndex ? highest : null),
          rejections,
          error == null
              ? null
              : new SendFailure(
                  failedLine == 0 ? null : failedLine,
                  error,
                  highestIndex < failedIndex && !uncertain));
    }

    private @Nullable SentRecord sentRecord(
        @Nullable OutgoingRecord record, @Nullable RecordMetadata metadata) {
      if (record == null || metadata == null) {
        return null;
      }
      var origin = new RecordOrigin(metadata.topic(), metadata.partition(), metadata.offset());
      Instant written = Instant.ofEpochMilli(metadata.timestamp());
      Optional<DelayedMessage> message =
          forecast.decode(record.asRead(origin, written)).messageToDeliver();
      List<Instant> occurrences =
          message.flatMap(SeriesHeaderParser::recurrenceOf).stream()
              .flatMap(series -> series.allAfter(Instant.MIN).limit(SHOWN_OCCURRENCES))
              .toList();
      return new SentRecord(
          origin, written, record.id(), message.map(DelayedMessage::due).orElse(null), occurrences);
    }
  }
}
