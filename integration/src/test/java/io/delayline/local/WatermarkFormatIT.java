package io.delayline.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.marker.Lane;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.marker.Watermarks;
import io.delayline.testkit.DynamoJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Pins the stored format of the cancel watermark with lanes and skipped partitions. */
@ResourceLock(value = Resources.SYSTEM_PROPERTIES, mode = ResourceAccessMode.READ)
@Tag("contract")
class WatermarkFormatIT {
  private static final Path FIXTURE = Path.of("src/test/resources/watermark-lanes-v1.jsonl");
  private static final Path SKIPPED = Path.of("src/test/resources/watermark-skipped-v1.jsonl");

  @RegisterExtension static final DynamoTableFixture TABLE = new DynamoTableFixture();

  /** A lane that is raised first also creates {@code second}, which earlier releases require. */
  static Stream<Arguments> items() throws IOException {
    List<String> lines = Files.readAllLines(FIXTURE);
    Watermarks oneLane = Watermarks.NONE.raise(Lane.except(List.of("invoices")), 1_800_000_020);
    Watermarks twoLanes =
        oneLane
            .raise(Lane.ALL, 1_800_000_000)
            .raise(Lane.except(List.of("invoices", "billing.*")), 1_800_000_030);
    return Stream.of(
        Arguments.of(twoLanes, DynamoJson.parse(lines.get(0))),
        Arguments.of(oneLane, DynamoJson.parse(lines.get(1))),
        Arguments.of(
            Watermarks.NONE.raise(Lane.ALL, 1_800_000_000).skipUpTo(1_800_000_025),
            DynamoJson.parse(Files.readAllLines(SKIPPED).getFirst())));
  }

  @ParameterizedTest
  @MethodSource("items")
  void readsFormatVersion1(Watermarks watermarks, Map<String, AttributeValue> item) {
    TABLE.put(item);

    assertThat(TABLE.stores().markerStore().readWatermarks()).isEqualTo(watermarks);
  }

  @ParameterizedTest
  @MethodSource("items")
  void writesFormatVersion1(Watermarks watermarks, Map<String, AttributeValue> item) {
    MarkerStore store = TABLE.stores().markerStore();
    if (watermarks.skippedBefore() > 0) {
      store.raiseSkipped(watermarks.skippedBefore());
    }
    if (watermarks.ofAll() > 0) {
      store.raiseWatermark(Lane.ALL, watermarks.ofAll());
    }
    watermarks.lanes().forEach(store::raiseWatermark);

    assertThat(TABLE.items()).containsExactly(item);
  }
}
