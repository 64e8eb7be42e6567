package io.delayline.loadtest.cost;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.model.HeaderNames;
import java.time.Instant;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Generates the records of a {@link TemplateLoad}, and their cancels. */
record TemplateRecords(TemplateLoad load, String delayTopic, String target, Random random) {
  private static final int KEY_BYTES = 16;
  private static final int VALUE_BYTES = 1_000 - KEY_BYTES;

  ProducerRecord<byte[], byte[]> message(Instant due) {
    var record = new ProducerRecord<>(delayTopic, bytes(KEY_BYTES), bytes(VALUE_BYTES));
    record.headers().add(HeaderNames.TOPIC, target.getBytes(UTF_8));
    record.headers().add(HeaderNames.UNTIL, Long.toString(due.toEpochMilli()).getBytes(UTF_8));
    if (load.cancelledPercent() > 0) {
      var id = new UUID(random.nextLong(), random.nextLong());
      record.headers().add(HeaderNames.ID, id.toString().getBytes(UTF_8));
    }
    return record;
  }

  /** Returns a cancel for the load's share of the messages. */
  Optional<ProducerRecord<byte[], byte[]>> cancelByDueTime(ProducerRecord<byte[], byte[]> message) {
    if (random.nextInt(100) >= load.cancelledPercent()) {
      return Optional.empty();
    }
    var cancel = new ProducerRecord<>(delayTopic, message.key(), new byte[0]);
    message.headers().forEach(cancel.headers()::add);
    cancel.headers().add(HeaderNames.CANCEL, "true".getBytes(UTF_8));
    return Optional.of(cancel);
  }

  /** Like {@link #cancelByDueTime}, without the due time. */
  Optional<ProducerRecord<byte[], byte[]>> cancelById(ProducerRecord<byte[], byte[]> message) {
    var cancel = cancelByDueTime(message);
    cancel.ifPresent(record -> record.headers().remove(HeaderNames.UNTIL));
    return cancel;
  }

  private byte[] bytes(int count) {
    byte[] bytes = new byte[count];
    random.nextBytes(bytes);
    return bytes;
  }
}
