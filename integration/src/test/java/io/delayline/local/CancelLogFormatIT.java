package io.delayline.local;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.luben.zstd.Zstd;
import io.delayline.feature.requests.check.CancelStatusQuery;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.FixtureMarkers;
import io.delayline.feature.requests.marker.MarkerPack;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.feature.requests.marker.MarkerRange;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.Sleeper;
import io.delayline.testkit.DynamoJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Pins the stored format of packs in the log, in a window and under a second. */
@ResourceLock(value = Resources.SYSTEM_PROPERTIES, mode = ResourceAccessMode.READ)
@Tag("contract")
class CancelLogFormatIT {
  private static final Path FIXTURE = Path.of("src/test/resources/cancel-log-v1.jsonl");
  private static final Instant DUE = Instant.parse("2026-06-01T12:01:02.250Z");
  private static final RecordPosition WRITTEN =
      new RecordPosition(DUE.minusSeconds(3_600), new RecordOrigin("delay", 3, 12_345_678_901L));

  private static final CancelKey UNDECIDED = subject("undecided");
  private static final CancelKey IN_LOG = subject("größe 😀@#");
  private static final CancelKey IN_WINDOW = subject("window");
  private static final CancelKey IN_SECOND = subject("second");

  @RegisterExtension static final DynamoTableFixture TABLE = new DynamoTableFixture();

  private static CancelKey subject(String id) {
    return new CancelKey("orders", new MessageId(id, DUE));
  }

  /** Returns a marker of each form. */
  private static List<CancelMarker> markers(CancelKey subject) {
    return List.of(
        FixtureMarkers.cancelling(subject, WRITTEN),
        FixtureMarkers.tagged(subject, WRITTEN, ""),
        FixtureMarkers.cancellingOnly(subject, WRITTEN));
  }

  @Test
  void readsFormatVersion1() throws IOException {
    MarkerStore store = TABLE.stores().markerStore();
    List<CancelMarker> effective = new ArrayList<>();
    fixture().forEach(TABLE::put);

    fixture().stream()
        .map(item -> MarkerPlace.parse(text(item, "pk")).orElseThrow())
        .distinct()
        .flatMap(place -> FixtureMarkers.readPacks(store, MarkerRange.all(place)).stream())
        .forEach(pack -> effective.addAll(pack.effectiveMarkers()));

    List<CancelKey> cancelled = List.of(IN_LOG, IN_WINDOW, IN_SECOND);
    assertThat(effective)
        .containsExactlyInAnyOrderElementsOf(
            cancelled.stream().flatMap(subject -> markers(subject).stream()).toList());
    var status = new CancelStatusQuery(store, Sleeper::real);
    assertThat(cancelled).allMatch(subject -> status.isCancelled(subject, WRITTEN, false));
    assertThat(status.isCancelled(UNDECIDED, WRITTEN, false)).isFalse();
  }

  @Test
  void writesFormatVersion1() throws IOException {
    MarkerStore store = TABLE.stores().markerStore();
    MarkerPack decided = FixtureMarkers.logPack(markers(IN_LOG), 1);
    store.appendPack(decided);
    store.decidePack(decided, MarkerState.CANCELLED);
    store.appendPack(FixtureMarkers.logPack(markers(UNDECIDED), 2));
    store.putPacks(
        List.of(
            FixtureMarkers.windowPack(markers(IN_WINDOW)),
            FixtureMarkers.secondPack(markers(IN_SECOND))),
        Duration.ofDays(22));

    assertThat(TABLE.items())
        .map(CancelLogFormatIT::decompressed)
        .containsExactlyInAnyOrderElementsOf(
            fixture().stream().map(CancelLogFormatIT::decompressed).toList());
  }

  /**
   * Another zstd version may write a different frame. That changes the hash in the sort key of a
   * copy, and the shard of a window.
   */
  static String decompressed(Map<String, AttributeValue> item) {
    byte[] pack = Objects.requireNonNull(item.get("pack")).b().asByteArray();
    byte[] frame = Arrays.copyOfRange(pack, 1, pack.length);
    byte[] raw = Zstd.decompress(frame, (int) Zstd.getFrameContentSize(frame));
    Map<String, AttributeValue> plain = new HashMap<>(item);
    plain.put("pack", AttributeValue.fromS(pack[0] + " " + HexFormat.of().formatHex(raw)));
    plain.put(
        "pk",
        AttributeValue.fromS(
            text(item, "pk").replaceFirst("^(cancelwindow1#\\d+#)[0-3]$", "$1<shard>")));
    plain.put(
        "sk",
        AttributeValue.fromS(
            text(item, "sk").replaceFirst("(^|#|^to=\\S+ |#to=\\S+ )[0-9a-f]{32}$", "$1<hash>")));
    return DynamoJson.toJson(plain);
  }

  private static String text(Map<String, AttributeValue> item, String name) {
    return Objects.requireNonNull(item.get(name)).s();
  }

  private static List<Map<String, AttributeValue>> fixture() throws IOException {
    List<Map<String, AttributeValue>> items = new ArrayList<>();
    for (String line : Files.readAllLines(FIXTURE)) {
      items.add(DynamoJson.parse(line));
    }
    return items;
  }
}
