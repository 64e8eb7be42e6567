package io.delayline.adapter.kafka.consumer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.relay.intake.RequestProgress;
import io.delayline.relay.intake.RequestProgress.Applied;
import io.delayline.relay.intake.SettledRanges;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestProgressMetadataTest {
  @ParameterizedTest
  @CsvSource({
    "8000, 1800000000, 0, ahead-v2:700:9000:4:0:2025b:-requests-v1-8000-1800000000-0 c/t",
    "800, 0, 1800000001, ahead-v2:700:9000:4:0:2025b:-requests-v1-800-0-1800000001_ c/t"
  })
  void readsAndWritesVersion1(long appliedBelow, long earliestDue, long busyAt, String stored) {
    var metadata =
        metadata(SettledRanges.NONE, new RequestProgress(appliedBelow, earliestDue, busyAt));

    assertThat(metadata.format(700)).isEqualTo(stored);
    assertThat(ReadAheadMetadata.of(new OffsetAndMetadata(700, stored))).contains(metadata);
  }

  @Test
  void readsTheRangesBesideTheProgress() {
    var random = new Random(1);
    for (int i = 0; i < 200; i++) {
      var ranges =
          new SettledRanges(
              random.longs(701, 9_000).distinct().limit(2L * i).sorted().boxed().toList(),
              List.of());
      var metadata =
          metadata(ranges, new RequestProgress(1L << random.nextInt(40), RequestProgress.NEVER, i));
      String stored = metadata.format(700);

      assertThat(ReadAheadMetadata.of(new OffsetAndMetadata(700, stored))).contains(metadata);
    }
  }

  @Test
  void readsAndWritesVersion1OfTheTargetsAndTheTableRead() {
    String stored =
        "ahead-v2:700:9000:4:0:2025b:-targets-v1-Kiw5MDAwLDYwMDAwMDAwMDAwMCBpbnZvaWNlcy5ldSw4MDAsMA"
            + "-table-v1-1800000002-requests-v1-800-0-0 c/t";
    Map<String, Applied> targets =
        Map.of("*", new Applied(9_000, RequestProgress.NEVER), "invoices.eu", new Applied(800, 0));
    var metadata =
        metadata(SettledRanges.NONE, new RequestProgress(800, 0, 0, targets, 1_800_000_002));

    assertThat(metadata.format(700)).isEqualTo(stored);
    assertThat(ReadAheadMetadata.of(new OffsetAndMetadata(700, stored))).contains(metadata);
  }

  @Test
  void readsAndWritesVersion1OfTheTargetsAlone() {
    String stored =
        "ahead-v2:700:9000:4:0:2025b:-targets-v1-Kiw5MDAwLDcgYSw4MDAsMA-requests-v1-800-0-0 c/t";
    Map<String, Applied> targets = Map.of("*", new Applied(9_000, 7), "a", new Applied(800, 0));
    var metadata = metadata(SettledRanges.NONE, new RequestProgress(800, 0, 0, targets, 0));

    assertThat(metadata.format(700)).isEqualTo(stored);
    assertThat(ReadAheadMetadata.of(new OffsetAndMetadata(700, stored))).contains(metadata);
  }

  @Test
  void readsAndWritesVersion2OfTheTargets() {
    String stored =
        "ahead-v2:700:9000:4:0:2025b:-targets-v2-Kiw5MDAwLDcgYS50Kiw4MDAsMA-requests-v1-800-0-0"
            + " c/t";
    Map<String, Applied> targets = Map.of("*", new Applied(9_000, 7), "a.t*", new Applied(800, 0));
    var metadata = metadata(SettledRanges.NONE, new RequestProgress(800, 0, 0, targets, 0));

    assertThat(metadata.format(700)).isEqualTo(stored);
    assertThat(ReadAheadMetadata.of(new OffsetAndMetadata(700, stored))).contains(metadata);
  }

  @Test
  void readsAndWritesVersion1OfTheTableReadAlone() {
    String stored = "ahead-v2:700:9000:4:0:2025b:-table-v1-1800000002-requests-v1-800-0-0 c/t";
    var metadata =
        metadata(SettledRanges.NONE, new RequestProgress(800, 0, 0, Map.of(), 1_800_000_002));

    assertThat(metadata.format(700)).isEqualTo(stored);
    assertThat(ReadAheadMetadata.of(new OffsetAndMetadata(700, stored))).contains(metadata);
  }

  @ParameterizedTest
  @ValueSource(strings = {"*,9,9 a*,1,1", "*,9,9 a,1", "a,1,1", ""})
  void allTargetsShareTheProgressIfTheNamesAreInvalid(String text) {
    String encoded = Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(UTF_8));

    assertThat(RequestProgressMetadata.parse("-targets-v1-" + encoded + "-requests-v1-1-2-0"))
        .map(RequestProgress::byTarget)
        .contains(Map.of("*", new Applied(1, 2)));
  }

  @Test
  void theTargetsFitBesideAHandover() {
    var random = new Random(1);
    for (int i = 1; i < 40; i++) {
      var ranges =
          new SettledRanges(
              random.longs(701, 90_000).distinct().limit(80L * i).sorted().boxed().toList(),
              List.of());
      Map<String, Applied> targets = new HashMap<>(Map.of("*", new Applied(9_000, 7)));
      IntStream.range(0, i)
          .forEach(n -> targets.put("topic-" + n, new Applied(n, RequestProgress.NEVER)));
      var progress = new RequestProgress(0, 7, 0, targets, i % 2);
      String stored = metadata(ranges, progress).format(700);

      var read = ReadAheadMetadata.of(new OffsetAndMetadata(700, stored)).orElseThrow();
      assertThat(stored).hasSizeLessThan(4_000);
      assertThat(ranges.polled()).startsWith(read.settled().polled().toArray(Long[]::new));
      assertThat(read.requests()).contains(progress);
    }
  }

  private static ReadAheadMetadata metadata(SettledRanges ranges, RequestProgress progress) {
    return new ReadAheadMetadata(9_000, 4, 0, "2025b", ranges, "c/t", Optional.of(progress));
  }
}
