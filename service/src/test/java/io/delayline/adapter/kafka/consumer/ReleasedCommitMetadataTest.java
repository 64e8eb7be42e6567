package io.delayline.adapter.kafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.compat.Released;
import io.delayline.relay.intake.RequestProgress;
import io.delayline.relay.intake.RequestProgress.Applied;
import io.delayline.relay.intake.SettledRanges;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.InflaterInputStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.Test;

/** A partition moves between a release and this version without repeating what was settled. */
class ReleasedCommitMetadataTest {
  private static final String FIXTURE = "0.3.0/kafka/commit-metadata.txt";
  private static final long COMMITTED = 700;
  private static final Map<String, Applied> TARGETS =
      Map.of(
          "orders.eu_1-a",
          new Applied(800, 1_800_000_000),
          RequestProgress.OTHER_TARGETS,
          new Applied(9_000, RequestProgress.NEVER));

  @Test
  void readsAndWritesVersion2() throws IOException {
    var handover =
        new SettledRanges(List.of(701L, 900L, 901L, 5_000_000_000L), List.of(9_001L, 9_200L));
    List<ReadAheadMetadata> forms =
        List.of(
            new ReadAheadMetadata(9_000, 4, 0, "2025b", SettledRanges.NONE, "cluster/topic"),
            new ReadAheadMetadata(9_000, 4, 800, "2025b", handover, "cluster/topic"));

    List<String> written = forms.stream().map(form -> form.format(COMMITTED)).toList();
    Released.recordIfRequested(FIXTURE, written);

    assertThat(inflated(written)).isEqualTo(inflated(Released.lines(FIXTURE)));
    assertThat(read(FIXTURE)).isEqualTo(forms);
  }

  @Test
  void readsAndWritesTheTimeSinceWhichRecordsWereRegular() {
    String fixture = "0.6.0/kafka/regular-since.txt";
    Instant since = Instant.parse("2100-03-01T10:00:00.250Z");

    Released.assertIdentical(fixture, List.of(RegularSinceMetadata.format(since, "cluster/topic")));

    var committed = new OffsetAndMetadata(COMMITTED, Released.lines(fixture).getFirst());
    assertThat(RegularSinceMetadata.of(committed)).contains(since);
  }

  @Test
  void readsAndWritesTheProgressOfRequests() {
    String fixture = "0.7.0/kafka/request-progress.txt";
    List<ReadAheadMetadata> forms =
        Stream.of(
                new RequestProgress(8_000, 1_800_000_000, 0),
                new RequestProgress(800, RequestProgress.ANY_TIME, 1_800_000_001), // is padded
                new RequestProgress(9_000, RequestProgress.NEVER, 0))
            .map(progress -> withProgress(SettledRanges.NONE, progress))
            .toList();

    Released.assertIdentical(fixture, forms.stream().map(form -> form.format(COMMITTED)).toList());

    assertThat(read(fixture)).isEqualTo(forms);
  }

  @Test
  void readsTheProgressOfRequestsInAHandover() {
    String fixture = "0.7.0/kafka/request-progress-handover.txt";
    var ranges = new SettledRanges(List.of(701L, 900L), List.of(9_001L, 9_200L));
    var handover = withProgress(ranges, new RequestProgress(8_000, 1_800_000_000, 0));

    Released.recordIfRequested(fixture, List.of(handover.format(COMMITTED)));

    assertThat(read(fixture)).containsExactly(handover);
  }

  @Test
  void readsAndWritesTheProgressOfEachTargetAndTheLastReadOfTheTable() {
    String fixture = "0.8.0/kafka/request-progress.txt";
    List<ReadAheadMetadata> forms =
        Stream.of(
                new RequestProgress(800, 1_800_000_000, 0, TARGETS, 0),
                new RequestProgress(800, 1_800_000_000, 0, Map.of(), 1_800_000_002),
                new RequestProgress(800, 1_800_000_000, 1_800_000_001, TARGETS, 1_800_000_002))
            .map(progress -> withProgress(SettledRanges.NONE, progress))
            .toList();

    Released.assertIdentical(fixture, forms.stream().map(form -> form.format(COMMITTED)).toList());

    assertThat(read(fixture)).isEqualTo(forms);
  }

  @Test
  void readsTheProgressOfEachTargetInAHandover() {
    String fixture = "0.8.0/kafka/request-progress-handover.txt";
    var ranges = new SettledRanges(List.of(701L, 900L), List.of(9_001L, 9_200L));
    var handover =
        withProgress(ranges, new RequestProgress(800, 1_800_000_000, 0, TARGETS, 1_800_000_002));

    Released.recordIfRequested(fixture, List.of(handover.format(COMMITTED)));

    assertThat(read(fixture)).containsExactly(handover);
  }

  @Test
  void readsAndWritesTheProgressOfTargetPrefixes() {
    String fixture = "0.9.0/kafka/request-progress.txt";
    Map<String, Applied> targets =
        Map.of(
            "billing.t*",
            new Applied(800, 1_800_000_000),
            "orders",
            new Applied(900, 1_800_000_005),
            RequestProgress.OTHER_TARGETS,
            new Applied(9_000, RequestProgress.NEVER));
    var progress = new RequestProgress(800, 1_800_000_000, 0, targets, 1_800_000_002);
    ReadAheadMetadata form = withProgress(SettledRanges.NONE, progress);

    Released.assertIdentical(fixture, List.of(form.format(COMMITTED)));

    assertThat(read(fixture)).containsExactly(form);
  }

  private static ReadAheadMetadata withProgress(SettledRanges ranges, RequestProgress progress) {
    return new ReadAheadMetadata(
        9_000, 4, 0, "2025b", ranges, "cluster/topic", Optional.of(progress));
  }

  private static List<ReadAheadMetadata> read(String fixture) {
    return Released.lines(fixture).stream()
        .map(line -> ReadAheadMetadata.of(new OffsetAndMetadata(COMMITTED, line)).orElseThrow())
        .toList();
  }

  /** Decompresses the ranges, because implementations of zlib differ. */
  private static List<String> inflated(List<String> lines) throws IOException {
    List<String> result = new ArrayList<>();
    for (String line : lines) {
      String[] fields = line.split("[: ]", -1);
      if (fields.length == 8) {
        byte[] ranges = Base64.getUrlDecoder().decode(fields[6]);
        try (var in = new InflaterInputStream(new ByteArrayInputStream(ranges))) {
          result.add(line.replace(fields[6], Arrays.toString(in.readAllBytes())));
        }
      } else {
        result.add(line);
      }
    }
    return result;
  }
}
