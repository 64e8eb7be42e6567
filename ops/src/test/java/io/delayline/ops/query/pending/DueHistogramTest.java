package io.delayline.ops.query.pending;

import static io.delayline.ops.OpsFixtures.NOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.feature.backlog.BacklogMinute;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DueHistogramTest {
  private final TestTable table = new TestTable();

  private static Instant at(int minute) {
    return NOON.plus(Duration.ofMinutes(minute));
  }

  @Test
  void sumsTheMinutesOfEachBucketAndFindsItsPeak() {
    Map.of(9, 100, 10, 2, 14, 5, 20, 100)
        .forEach((minute, records) ->
            table
                .backlog()
                .add(List.of(new BacklogMinute(at(minute).getEpochSecond(), records, 10))));
    assertThat(
            DueHistogram.read(
                    table.backlog()::read,
                    at(10).plusSeconds(5),
                    at(20),
                    Duration.ofMinutes(5),
                    NOON)
                .buckets())
        .containsExactly(
            new DueHistogram.DueBucket(at(10), 7, 20, 0, 5, at(14)),
            new DueHistogram.DueBucket(at(15), 0, 0, 0, 0, null));
  }

  @Test
  void omitsMinutesThatHavePassed() {
    table
        .backlog()
        .add(
            List.of(
                new BacklogMinute(at(0).getEpochSecond(), 100, 10),
                new BacklogMinute(at(1).getEpochSecond(), 2, 10)));
    assertThat(
            DueHistogram.read(
                    table.backlog()::read,
                    NOON,
                    at(5),
                    Duration.ofMinutes(5),
                    at(1).plusSeconds(30))
                .buckets())
        .containsExactly(new DueHistogram.DueBucket(NOON, 2, 10, 0, 2, at(1)));
  }

  @Test
  void omitsTheCurrentMinuteOnceItsRecordsAreDue() {
    table.backlog().add(List.of(BacklogMinute.of(NOON.plusSeconds(10), 1)));
    Duration step = Duration.ofMinutes(1);

    assertThat(
            DueHistogram.read(table.backlog()::read, NOON, at(1), step, NOON.plusSeconds(11))
                .buckets())
        .containsExactly(new DueHistogram.DueBucket(NOON, 0, 0, 0, 0, null));
  }

  @ParameterizedTest
  @CsvSource({"10, PT0S", "10, PT90S", "0, PT1M", "1501, PT1M"})
  void rejectsInvalidRangesAndSteps(int minutes, Duration step) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> DueHistogram.read(table.backlog()::read, NOON, at(minutes), step, NOON));
  }
}
