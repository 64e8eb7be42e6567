package io.delayline.feature.backlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.backlog.BacklogSummary.BucketTotal;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class BacklogSummaryTest {
  private static final Instant NOON = Instant.parse("2027-01-04T12:00:00Z");

  @Test
  void countsRecordsUntilTheirDueSecond() {
    var minute = new BacklogMinute(NOON.getEpochSecond(), 600, 60_000, 1L << 50);

    assertThat(amountsAt(45, minute)).contains(new BucketTotal("1m", 600, 60_000, 0));
    assertThat(amountsAt(51, minute)).contains(new BucketTotal("1m", 0, 0, 0));
  }

  @Test
  void putsARecordAndItsBytesIntoTheSameBuckets() {
    var minute = BacklogMinute.of(NOON.plusSeconds(940), 100);

    assertThat(amountsAt(20, minute))
        .contains(new BucketTotal("15m", 0, 0, 0), new BucketTotal("1h", 1, 100, 0));
    assertThat(amountsAt(45, minute)).contains(new BucketTotal("15m", 1, 100, 0));
  }

  @Test
  void proratesAMinuteWhoseDueSecondsAreUnknown() {
    var minute = new BacklogMinute(NOON.getEpochSecond(), 600, 60_000);

    assertThat(amountsAt(45, minute)).contains(new BucketTotal("1m", 150, 15_000, 0));
  }

  private static List<BucketTotal> amountsAt(int second, BacklogMinute minute) {
    return BacklogSummary.of(List.of(minute), NOON.plusSeconds(second)).amounts();
  }
}
