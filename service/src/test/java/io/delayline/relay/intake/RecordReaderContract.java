package io.delayline.relay.intake;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The contract of {@link RecordReader}. */
public abstract class RecordReaderContract {
  private static final Instant CREATED = Instant.parse("2026-06-01T12:00:00.123Z");
  private static final Header HEADER = new Header("own", "value".getBytes(UTF_8));

  /** The reader under test. */
  protected abstract RecordReader reader();

  /** A topic with two partitions, empty at first. */
  protected abstract String topic();

  /** Appends records of these values, as one batch where there are batches. */
  protected abstract void write(int partition, Instant timestamp, Header header, String... values);

  /** Deletes the records below the offset, as retention would. */
  protected abstract void expire(int partition, long before);

  private @Nullable String read(int partition, long offset) {
    Optional<SourceRecord> found = reader().read(new RecordOrigin(topic(), partition, offset));
    return found.map(record -> new String(record.value(), UTF_8)).orElse(null);
  }

  @Test
  void readsAnyRecordInAnyOrder() {
    write(0, CREATED, HEADER, "a", "b", "c");
    write(1, CREATED, HEADER, "d");
    write(0, CREATED, HEADER, "e");
    assertThat(read(0, 1)).isEqualTo("b");
    assertThat(read(1, 0)).isEqualTo("d");
    assertThat(read(0, 3)).isEqualTo("e");
    assertThat(read(0, 0)).isEqualTo("a");
    assertThat(read(0, 0)).isEqualTo("a");
  }

  @Test
  void preservesOriginTimestampAndHeaders() {
    write(1, CREATED, HEADER, "a", "b");
    RecordOrigin origin = new RecordOrigin(topic(), 1, 1);
    SourceRecord record = reader().read(origin).orElseThrow();
    assertThat(record.origin()).isEqualTo(origin);
    assertThat(record.timestamp()).isEqualTo(CREATED);
    assertThat(record.key()).isNull();
    assertThat(record.headers())
        .singleElement()
        .satisfies(header -> {
          assertThat(header.name()).isEqualTo(HEADER.name());
          assertThat(header.value()).isEqualTo(HEADER.value());
        });
  }

  @Test
  void returnsEmptyForMissingOffset() {
    write(0, CREATED, HEADER, "a", "b");
    write(0, CREATED, HEADER, "c");
    expire(0, 2);
    assertThat(read(0, 1)).as("expired").isNull();
    assertThat(read(0, 2)).isEqualTo("c");
    assertThat(read(0, 7)).as("beyond the end offset").isNull();
  }
}
