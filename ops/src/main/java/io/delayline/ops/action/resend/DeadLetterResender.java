package io.delayline.ops.action.resend;

import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.ops.source.Cluster;
import io.delayline.relay.intake.RecordReader;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Resends dead letters exactly once, even if interrupted. A record and its resend marker are
 * written in one transaction, and a fixed transactional ID allows one resender per deployment.
 */
public final class DeadLetterResender implements AutoCloseable {
  /** Keeps transactions short, because replicas cannot read past an open one. */
  private static final int BATCH_RECORDS = 100;

  private static final long BATCH_BYTES = 4 << 20;
  private static final int MAX_COMMIT_ATTEMPTS = 5;
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  /** See {@link WithdrawalCheck#requireNoNewRequest}. */
  interface Precondition {
    void check(List<PlannedResend> batch, Set<RecordOrigin> own)
        throws ResendRecordBuilder.NotResendableException;
  }

  private final Set<RecordOrigin> written = ConcurrentHashMap.newKeySet();
  private final Producer<byte[], byte[]> producer;
  private final RecordReader reader;
  private final ResendRecordBuilder recordBuilder;
  private final InstantSource wall;

  DeadLetterResender(
      Producer<byte[], byte[]> producer,
      RecordReader reader,
      ResendRecordBuilder recordBuilder,
      InstantSource wall) {
    this.producer = producer;
    this.reader = reader;
    this.wall = wall;
    this.recordBuilder = recordBuilder;
  }

  /**
   * Fences any other resender and aborts its open transaction.
   *
   * @param reader fetches the dead letters' payloads
   */
  public static DeadLetterResender open(
      Cluster cluster, RecordReader reader, ResendRecordBuilder recordBuilder, InstantSource wall) {
    String id = "delayline-dead-letters-" + cluster.groupId();
    Producer<byte[], byte[]> producer = cluster.producer(id);
    try {
      producer.initTransactions();
    } catch (KafkaException e) {
      producer.close(CLOSE_TIMEOUT);
      throw e;
    }
    return new DeadLetterResender(producer, reader, recordBuilder, wall);
  }

  /**
   * Resends dead letters in order, and dismisses the withdrawn ones.
   *
   * @param precondition must hold when the copies have their offsets
   * @return the error for each dead letter that was not resent
   * @throws ConfigurationException if another resender has fenced this one
   * @throws ServiceUnavailableException if the outcome of the last transaction is unknown
   */
  Map<RecordOrigin, String> send(
      List<PlannedResend> letters, Precondition precondition, Consumer<ResendProgress> progress) {
    progress.accept(new ResendProgress(letters.size(), 0, 0));
    int handled = 0;
    Map<RecordOrigin, String> failed = new LinkedHashMap<>();
    var distinct = new DistinctCopies(letters, recordBuilder);
    for (List<PlannedResend> batch : batches(letters)) {
      if (sendTransaction(batch, distinct, precondition).isPresent()) {
        // Retries individually, to isolate the failure.
        batch.forEach(resend ->
            sendTransaction(List.of(resend), distinct, precondition)
                .ifPresent(error -> failed.put(resend.letter().position(), error)));
      }
      handled += batch.size();
      progress.accept(new ResendProgress(letters.size(), handled - failed.size(), failed.size()));
    }
    return failed;
  }

  private static List<List<PlannedResend>> batches(List<PlannedResend> letters) {
    List<List<PlannedResend>> batches = new ArrayList<>();
    long bytes = Long.MAX_VALUE;
    for (PlannedResend resend : letters) {
      if (bytes > BATCH_BYTES || batches.getLast().size() == BATCH_RECORDS) {
        batches.add(new ArrayList<>());
        bytes = 0;
      }
      batches.getLast().add(resend);
      bytes += resend.letter().bytes();
    }
    return batches;
  }

  /** Sends a batch atomically; returns the error if it failed. */
  private Optional<String> sendTransaction(
      List<PlannedResend> batch, DistinctCopies distinct, Precondition precondition) {
    boolean isOpen = false;
    try {
      List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
      for (PlannedResend resend : batch) {
        List<SourceRecord> copies =
            recordBuilder.build(read(reader, resend), resend, wall.instant());
        distinct.of(resend.letter(), copies).stream()
            .map(DeadLetterResender::toProducerRecord)
            .forEach(records::add);
        records.add(
            resend.isWithdrawn()
                ? MarkerRecords.dismissalOf(resend.letter(), /* undo= */ false)
                : MarkerRecords.markerOf(resend.letter()));
      }
      precondition.check(batch, written); // Leaves little to read while the transaction is open.
      producer.beginTransaction();
      isOpen = true;
      records.forEach(this::write);
      producer.flush();
      precondition.check(batch, written);
      commit();
      return Optional.empty();
    } catch (ResendRecordBuilder.NotResendableException e) {
      abortIf(isOpen);
      return Optional.of(String.valueOf(e.getMessage()));
    } catch (ProducerFencedException | InvalidProducerEpochException e) {
      throw new ConfigurationException(
          "Resend stopped: another delayline dead-letters resend has fenced this one. Run the "
              + "command again after it ends; records already resent are skipped.",
          e);
    } catch (KafkaException e) {
      abortIf(isOpen);
      return Optional.of(KafkaProblems.explain(e).orElseGet(() -> describeRootCause(e)));
    }
  }

  private void abortIf(boolean isOpen) {
    if (isOpen) {
      producer.abortTransaction();
    }
  }

  /** A failed send fails the commit. */
  private void write(ProducerRecord<byte[], byte[]> record) {
    var _ =
        producer.send(
            record,
            (at, failure) -> {
              if (failure == null) {
                written.add(new RecordOrigin(at.topic(), at.partition(), at.offset()));
              }
            });
  }

  @SuppressWarnings("NullAway") // Kafka takes null for the key and the value
  private static ProducerRecord<byte[], byte[]> toProducerRecord(SourceRecord copy) {
    var record = new ProducerRecord<>(copy.origin().topic(), copy.key(), copy.value());
    copy.headers().forEach(header -> record.headers().add(header.name(), header.value()));
    return record;
  }

  static SourceRecord read(RecordReader reader, PlannedResend resend)
      throws ResendRecordBuilder.NotResendableException {
    return reader
        .read(resend.letter().position())
        .orElseThrow(() ->
            new ResendRecordBuilder.NotResendableException(
                "The record is no longer in the dead-letter topic."));
  }

  /** Retries after a timeout: Kafka does not allow aborting a commit whose outcome is unknown. */
  private void commit() {
    for (int i = 1; i <= MAX_COMMIT_ATTEMPTS; i++) {
      try {
        producer.commitTransaction();
        return;
      } catch (TimeoutException e) {
        if (i == MAX_COMMIT_ATTEMPTS) {
          throw new ServiceUnavailableException(
              "Committing the resend transaction timed out; its outcome is unknown. Run the "
                  + "command again; records already resent are skipped.",
              e);
        }
      }
    }
  }

  private static String describeRootCause(Throwable e) {
    Throwable cause = e.getCause();
    return cause == null
        ? "Kafka rejected the record: " + e.getMessage()
        : describeRootCause(cause);
  }

  @Override
  public void close() {
    producer.close(CLOSE_TIMEOUT);
  }
}
