package io.delayline.ops.query.overview;

import static io.delayline.codec.SampleMessages.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.backlog.BacklogSummary;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InstallationMonitorTest {
  @ParameterizedTest
  @CsvSource({"-P1D, PT5S", "P6D, PT5S", "P8D, PT30S"})
  void readsOnlyALongBacklogLessOften(Duration lastDueIn, Duration period) {
    var last = new BacklogMinute(NOON.plus(lastDueIn).getEpochSecond(), 600, 1);
    var counts = InstallationOverview.Backlog.of(BacklogSummary.of(List.of(last), NOON));

    assertThat(InstallationMonitor.periodAfter(counts)).isEqualTo(period);
    assertThat(counts.asOf()).isEqualTo(NOON);
  }
}
