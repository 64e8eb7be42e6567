package io.delayline.ops.fact.topic;

import static io.delayline.ops.OpsFixtures.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.RecordOrigin;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.OpsFixtures;
import io.delayline.ops.fact.topic.WrittenRangeScan.ScanCoverage;
import io.delayline.ops.source.InMemoryCluster;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WrittenRangeScanTest {
  private static final SourcePartition DELAY = new SourcePartition("delay", 0);
  private static final InstantSource WALL = InstantSource.fixed(NOON);

  private final InMemoryCluster cluster = new InMemoryCluster(WALL).withTopics("delay");
  private final List<Long> offsets = new ArrayList<>();

  @Test
  void visitsTheTargetsMessagesInTheRange() {
    write("orders", 61, 60, 30, 29);
    write("billing", 45);
    write("orders", 45);

    assertThat(scanMinutesAgo(60, 30)).isEqualTo(new ScanCoverage(true, false, 0));
    assertThat(offsets).containsExactly(1L, 2L, 5L);
  }

  @Test
  void countsTheOffsetsOfARangeThatItCouldNotReadInTime() {
    write("orders", 70, 60, 50, 40, 20);
    cluster.readInTime(1);

    assertThat(scanMinutesAgo(60, 30)).isEqualTo(new ScanCoverage(false, false, 3));
  }

  @Test
  void aPartitionThatWasIdleHasLostNothingOfTheRange() {
    write("orders", 10 * 24 * 60, 40);
    cluster.deleteBefore(DELAY, 1);

    assertThat(scanMinutesAgo(60, 30).mayBeDeleted()).isFalse();
    assertThat(scanMinutesAgo(8 * 24 * 60, 30).mayBeDeleted()).isTrue();
  }

  @Test
  void aLimitOnTheSizeOrUnknownConfigsLeaveADoubt() {
    write("orders", 50, 40);
    cluster.deleteBefore(DELAY, 1);

    cluster.configure("delay", "retention.bytes", "10");
    assertThat(scanMinutesAgo(60, 30).mayBeDeleted()).isTrue();
    cluster.hideConfigs("delay");
    assertThat(scanMinutesAgo(60, 30).mayBeDeleted()).isTrue();
    assertThat(scanMinutesAgo(39, 30).mayBeDeleted()).isFalse();
  }

  private void write(String target, int... minutesAgo) {
    for (int minutes : minutesAgo) {
      cluster.append(
          DELAY,
          new SourceRecord(
              new RecordOrigin("delay", 0, 0),
              ago(minutes),
              null,
              null,
              OpsFixtures.headers("delay-topic", target, "delay-for", "30d")));
    }
  }

  private ScanCoverage scanMinutesAgo(int from, int to) {
    return new WrittenRangeScan(cluster, OpsFixtures.sharedSettings(Map.of()), WALL)
        .run(
            new PurgeRange("orders", ago(from), ago(to)),
            Duration.ofSeconds(10),
            message -> offsets.add(message.source().origin().offset()));
  }

  private static Instant ago(int minutes) {
    return NOON.minus(Duration.ofMinutes(minutes));
  }
}
