package io.delayline.local.drill;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.zip.CRC32C;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * A record read from its target topic.
 *
 * @param delayedId its {@code delayed-id}, in which the {@link #NAME_HEADER} replaces a generated
 *     id
 * @param origin its position in the delay topic, {@code <topic>-<partition>-<offset>}
 * @param appendedMillis the record's timestamp; the broker's clock with {@code LogAppendTime}
 * @param fingerprint checksum of the key and value
 */
public record Arrival(String delayedId, String origin, long appendedMillis, long fingerprint) {
  /** Identifies a record that has no {@code delay-id}. */
  static final String NAME_HEADER = "drill-name";

  public static Arrival of(ConsumerRecord<byte[], byte[]> record) {
    return new Arrival(
        delayedId(record),
        header(record, "delayed-origin"),
        record.timestamp(),
        fingerprint(record.key(), record.value()));
  }

  private static String delayedId(ConsumerRecord<byte[], byte[]> record) {
    String id = header(record, "delayed-id");
    String generated = header(record, "delayed-origin") + "@";
    return record.headers().lastHeader(NAME_HEADER) != null && id.startsWith(generated)
        ? header(record, NAME_HEADER) + "@" + id.substring(generated.length())
        : id;
  }

  private static String header(ConsumerRecord<byte[], byte[]> record, String name) {
    Header header = record.headers().lastHeader(name);
    return header == null ? "without " + name : new String(header.value(), UTF_8);
  }

  public static long fingerprint(byte @Nullable [] key, byte @Nullable [] value) {
    CRC32C crc = new CRC32C();
    for (byte[] part : new byte @Nullable [][] {key, value}) {
      crc.update(part == null ? 0 : 1);
      if (part != null) {
        crc.update(part);
      }
    }
    return crc.getValue();
  }
}
