package io.delayline.ops.action.send;

import io.delayline.feature.requests.headers.SeriesHeaderParser;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.ops.action.send.SendResult.SendFailure;
import io.delayline.ops.action.send.SendResult.SentRecord;
import io.delayline.ops.base.BadInputException;
import io.delayline.ops.source.RecordWriter;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;

/**
 * Produces a stream of records, and stops at the first that fails. The producer's buffer bounds the
 * memory. An instance sends one stream.
 */
public final class BulkSender {
  private static final int MAX_IN_FLIGHT = 10_000;
  private static final int MAX_RECENT_DELAYS = 50_000;
  private static final int SHOWN_OCCURRENCES = 3;
  private static final String INTERRUPTED = "The command was interrupted.";

  private final Producer<byte[], byte[]> producer;
  private final RecordChecker checker;
  private final StopSignal stop;
  private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);
  private final Acknowledgements acks = new Acknowledgements();

  /** The ids and delays that may still get the same timestamp as the next record. */
  private final Set<List<Object>> recentDelays = new HashSet<>();

  /** That of the last record. */
  private String delayTopic = "";

  private BiConsumer<OutgoingRecord, RecordMetadata> onWritten = (_, _) -> {};

  public BulkSender(Producer<byte[], byte[]> producer, RecordChecker checker, StopSignal stop) {
    this.producer = producer;
    this.checker = checker;
    this.stop = stop;
  }

  /** Reports each acknowledged record, on the producer's thread. */
  void onWritten(BiConsumer<OutgoingRecord, RecordMetadata> listener) {
    onWritten = listener;
  }

  /**
   * Blocks until Kafka has answered for every record that was produced.
   *
   * @param rate records per second; 0 for unlimited
   */
  public SendResult send(RecordSource source, int rate, Consumer<String> progress) {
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
        // A fixed schedule keeps the average rate after a stall.
        long dueNanos = rate == 0 ? 0 : TimeUnit.SECONDS.toNanos(index) / rate;
        if (stop.isRaisedWithin(Duration.ofNanos(startNanos + dueNanos - System.nanoTime()))) {
          acks.fail(index, source.line(), INTERRUPTED, false);
          break;
        }
        produce(next.get(), index, source.line());
        last = next.get();
        first = first == null ? last : first;
        progress.accept(index + 1 + " sent");
      }
    } catch (BadInputException e) {
      String error =
          stop.isRaisedWithin(Duration.ZERO) ? INTERRUPTED : String.valueOf(e.getMessage());
      acks.fail(index, source.line(), error, false);
    } catch (KafkaException e) {
      acks.fail(index, source.line(), RecordWriter.describeFailure(delayTopic, e), false);
    } catch (ConfigurationException | ServiceUnavailableException e) {
      acks.fail(index, source.line(), String.valueOf(e.getMessage()), false);
    }
    producer.flush();
    return acks.result(first, last, index - 1);
  }

  private void produce(OutgoingRecord record, long index, long line) {
    SourceRecord draft = checker.check(record, line);
    delayTopic = draft.origin().topic();
    separateFromEqualDelay(record);
    var produced =
        new ProducerRecord<byte[], byte[]>(
            delayTopic, partitionOf(record), record.key(), record.value());
    draft.headers().forEach(header -> produced.headers().add(header.name(), header.value()));
    inFlight.acquireUninterruptibly();
    var _ =
        producer.send(
            produced,
            (metadata, error) -> {
              if (error == null) {
                acks.succeed(index, line, metadata);
                onWritten.accept(record, metadata);
              } else {
                String cause = RecordWriter.describeFailure(produced.topic(), error);
                acks.fail(index, line, cause, error instanceof RetriableException);
              }
              inFlight.release();
            });
    if (checker.forecast().topic(draft.origin().topic()).mayBeTooLarge(draft)) {
      producer.flush(); // If the broker refuses it, no later record must be on its way.
    }
  }

  /** The records of an id must keep their order, as a series and its skips do in an export. */
  private @Nullable Integer partitionOf(OutgoingRecord record) {
    Optional<IndexKey> id = record.key() == null ? record.indexKey() : Optional.empty();
    int partitions = id.isEmpty() ? 0 : producer.partitionsFor(delayTopic).size();
    return partitions == 0
        ? null
        : Math.floorMod(id.orElseThrow().delayId().hashCode(), partitions);
  }

  /**
   * Two messages with one id and one delay need different timestamps. Otherwise they share their
   * {@code delayed-id}, and a consumer that drops duplicates handles only one.
   */
  private void separateFromEqualDelay(OutgoingRecord record) {
    Header due = record.due();
    if (due == null || due.name().equals(HeaderNames.UNTIL) || !record.isPlainMessage()) {
      return;
    }
    record
        .indexKey()
        .map(key -> List.<Object>of(key, due.text()))
        .filter(delay -> !recentDelays.add(delay) || recentDelays.size() > MAX_RECENT_DELAYS)
        .ifPresent(delay -> {
          producer.flush(); // With LogAppendTime, a batch has one timestamp.
          var _ = stop.isRaisedWithin(Duration.ofMillis(1));
          recentDelays.clear();
          recentDelays.add(delay);
        });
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

    /** The last record that was written, or that timed out and so may have been. */
    private long maybeWrittenIndex = -1;

    private long maybeWrittenLine;

    synchronized void succeed(long index, long line, RecordMetadata metadata) {
      sent++;
      markMaybeWritten(index, line);
      if (index == 0) {
        first = metadata;
      }
      if (index > highestIndex) {
        highestIndex = index;
        highest = metadata;
      }
    }

    synchronized void fail(long index, long line, String message, boolean maybeWritten) {
      if (maybeWritten) {
        markMaybeWritten(index, line);
      }
      if (index < failedIndex) {
        failedIndex = index;
        failedLine = line;
        error = message;
      }
    }

    private void markMaybeWritten(long index, long line) {
      maybeWrittenIndex = Math.max(maybeWrittenIndex, index);
      maybeWrittenLine = Math.max(maybeWrittenLine, line);
    }

    synchronized boolean hasFailed() {
      return error != null;
    }

    synchronized SendResult result(
        @Nullable OutgoingRecord firstRecord, @Nullable OutgoingRecord lastRecord, long lastIndex) {
      boolean resumable = maybeWrittenIndex < failedIndex;
      return new SendResult(
          sent,
          sentRecord(firstRecord, first),
          sentRecord(lastRecord, highestIndex == lastIndex ? highest : null),
          checker.rejections(),
          error == null
              ? null
              : new SendFailure(
                  failedLine == 0 ? null : failedLine,
                  error,
                  resumable,
                  resumable || failedLine == 0 ? null : maybeWrittenLine));
    }

    private @Nullable SentRecord sentRecord(
        @Nullable OutgoingRecord record, @Nullable RecordMetadata metadata) {
      if (record == null || metadata == null) {
        return null;
      }
      var origin = new RecordOrigin(metadata.topic(), metadata.partition(), metadata.offset());
      Instant written = Instant.ofEpochMilli(metadata.timestamp());
      Optional<DelayedMessage> message =
          checker.forecast().decode(record.asRead(origin, written)).messageToDeliver();
      List<Instant> occurrences =
          message.flatMap(SeriesHeaderParser::recurrenceOf).stream()
              .flatMap(series -> series.allAfter(Instant.MIN).limit(SHOWN_OCCURRENCES))
              .toList();
      return new SentRecord(
          origin,
          written,
          record.id(),
          message.map(DelayedMessage::due).orElse(null),
          occurrences,
          message
              .filter(each -> SeriesHeaderParser.lacksStart(each.source().headers()))
              .isPresent());
    }
  }
}
