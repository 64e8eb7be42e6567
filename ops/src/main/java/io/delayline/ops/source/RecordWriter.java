package io.delayline.ops.source;

import io.delayline.adapter.kafka.KafkaErrorClassifier;
import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.model.ServiceUnavailableException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;

/** Writes the records of a command to one topic, and explains a failure. */
public final class RecordWriter {
  private RecordWriter() {}

  /**
   * Writes the records in order, and waits for all acknowledgements.
   *
   * @throws ServiceUnavailableException if a write fails; the others may have succeeded
   */
  public static List<RecordMetadata> write(
      Producer<byte[], byte[]> producer, List<ProducerRecord<byte[], byte[]>> records) {
    try {
      List<Future<RecordMetadata>> writes = new ArrayList<>();
      for (var record : records) {
        writes.add(producer.send(record));
        if (writes.getLast().state() == Future.State.FAILED) {
          break; // Each further send could block until its timeout.
        }
      }
      List<RecordMetadata> written = new ArrayList<>();
      for (var write : writes) {
        written.add(write.get());
      }
      return written;
    } catch (InterruptException e) {
      throw e;
    } catch (ExecutionException | KafkaException e) {
      // If the broker has already refused the producer, send throws instead of failing its future.
      throw new ServiceUnavailableException(describeFailure(records.getFirst().topic(), e), e);
    } catch (InterruptedException e) {
      throw new InterruptException(e);
    }
  }

  /** Names the topic, the cause and the fix of a failed write. */
  public static String describeFailure(String topic, Exception error) {
    return KafkaProblems.explain(error)
        .orElse(
            "Producing to topic %s failed. Check the brokers, the topic's limits and your permission to write to it. Cause: %s"
                .formatted(topic, KafkaErrorClassifier.unwrap(error).getMessage()));
  }
}
