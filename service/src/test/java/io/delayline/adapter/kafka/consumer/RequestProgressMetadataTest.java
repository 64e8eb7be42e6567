package io.delayline.adapter.kafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.relay.intake.RequestProgress;
import io.delayline.relay.intake.SettledRanges;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestProgressMetadataTest {
  /** What the releases from 0.3.0 to 0.6.0 accept. Group 6 has the ranges. */
  private static final Pattern RELEASED =
      Pattern.compile(
          "ahead-v2:(\\d{1,18}):(\\d{1,18}):(\\d{1,9}):(\\d{1,18}):(\\w+)(?::([\\w-]+))? (\\S+)");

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
  void earlierReleasesStillReadTheRanges() {
    var random = new Random(1);
    for (int i = 0; i < 200; i++) {
      var ranges =
          new SettledRanges(
              random.longs(701, 9_000).distinct().limit(2L * i).sorted().boxed().toList(),
              List.of());
      var metadata =
          metadata(ranges, new RequestProgress(1L << random.nextInt(40), RequestProgress.NEVER, i));
      String stored = metadata.format(700);

      Matcher released = RELEASED.matcher(stored);
      assertThat(released.matches()).isTrue();
      assertThat(SettledRanges.decode(released.group(6))).isEqualTo(ranges);
      assertThat(ReadAheadMetadata.of(new OffsetAndMetadata(700, stored))).contains(metadata);
    }
  }

  private static ReadAheadMetadata metadata(SettledRanges ranges, RequestProgress progress) {
    return new ReadAheadMetadata(9_000, 4, 0, "2025b", ranges, "c/t", Optional.of(progress));
  }
}
