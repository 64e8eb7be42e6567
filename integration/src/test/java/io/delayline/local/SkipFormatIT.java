package io.delayline.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.order.RecordPosition;
import io.delayline.testkit.DynamoJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Pins the index entry of a skipped occurrence. It has a {@code due}, which 0.8.0 requires. */
@ResourceLock(value = Resources.SYSTEM_PROPERTIES, mode = ResourceAccessMode.READ)
@Tag("contract")
class SkipFormatIT {
  private static final IndexEntry SKIP =
      IndexEntry.skip(
          new CancelKey("orders", new MessageId("daily", Instant.ofEpochSecond(4_076_283_967L))),
          new RecordPosition(
              Instant.ofEpochSecond(1_767_225_600), new RecordOrigin("delay", 3, 30)));

  @RegisterExtension static final DynamoTableFixture TABLE = new DynamoTableFixture();

  private static Map<String, AttributeValue> item() throws IOException {
    return DynamoJson.parse(Files.readString(Path.of("src/test/resources/series-skip-v1.jsonl")));
  }

  @Test
  void readsFormatVersion1() throws IOException {
    TABLE.put(item());

    assertThat(TABLE.stores().idIndex().entriesOf(SKIP.key(), 9)).containsExactly(SKIP);
  }

  @Test
  void writesFormatVersion1() throws IOException {
    TABLE.stores().idIndex().put(SKIP, Instant.ofEpochSecond(4_077_493_567L));

    assertThat(TABLE.items()).containsExactly(item());
  }
}
