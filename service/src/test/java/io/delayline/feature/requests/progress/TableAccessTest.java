package io.delayline.feature.requests.progress;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.relay.intake.MessageSource.PartitionProgress;
import io.delayline.relay.intake.PartitionOffsets;
import io.delayline.relay.intake.RequestProgress;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Two replicas read the table once a second, and see each other's commits. */
class TableAccessTest {
  private final ManualClock clock = new ManualClock(Instant.parse("2026-06-01T12:00:00Z"));
  private final TableAccess own = new TableAccess(new FakeHost(clock));
  private final TableAccess other = new TableAccess(new FakeHost(clock));

  @Test
  void aReplicaLeavesIfOnlyItsOwnReadsFailAndReturnsAfterASuccess() {
    run(15, false, true);
    assertThat(own.isCutOff()).isFalse();
    run(2, false, true);
    assertThat(own.isCutOff()).isTrue();
    assertThat(other.isCutOff()).isFalse();

    run(1, true, true);
    assertThat(own.isCutOff()).isFalse();
  }

  @Test
  void noReplicaLeavesInAnOutageOrIfOneRecoversAFewSecondsLater() {
    run(30, true, true);
    run(300, false, false);
    run(10, false, true);

    assertThat(own.isCutOff()).isFalse();
    assertThat(other.isCutOff()).isFalse();
  }

  @Test
  void nothingIsReadOrReportedWhileNoOwnerIsBusy() {
    run(1, true, true);
    own.update(List.of(commit(0, 0)));

    assertThat(own.needsReads()).isFalse();
    assertThat(own.readToReport()).isZero();
  }

  private void run(int seconds, boolean ownSucceeds, boolean otherSucceeds) {
    for (int i = 0; i < seconds; i++) {
      clock.advance(Duration.ofSeconds(1));
      List<PartitionProgress> commits =
          List.of(
              commit(clock.instant().getEpochSecond(), own.readToReport()),
              commit(0, other.readToReport()));
      own.update(commits);
      other.update(commits);
      if (ownSucceeds) {
        own.onRead();
      }
      if (otherSucceeds) {
        other.onRead();
      }
    }
  }

  private static PartitionProgress commit(long busyAt, long tableReadAt) {
    var requests = new RequestProgress(0, RequestProgress.NEVER, busyAt, Map.of(), tableReadAt);
    return new PartitionProgress(
        OptionalLong.of(1), 1, PartitionOffsets.at(0).with(Optional.of(requests)));
  }
}
