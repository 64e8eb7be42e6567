package io.delayline.ops.fact.stored;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.RowPartitionKey;
import io.delayline.ops.cli.text.InspectionText;
import io.delayline.ops.query.inspect.CheckpointReport;
import io.delayline.relay.checkpoint.CheckpointSnapshot;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.checkpoint.Frontier;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PromotionProgressTest {
  private static final Instant TICK = Instant.parse("2026-01-01T00:00:00Z");
  private static final Duration PERIOD = Duration.ofMinutes(1);
  private static final Duration AHEAD = Duration.ofMinutes(15);

  /** Progress some time after the last tick, with shard 1 lagging by 30 seconds. */
  private static PromotionProgress at(Duration later) {
    Frontier frontier = new Frontier(TICK.plus(AHEAD).getEpochSecond(), 2);
    var cursors = Map.of(0, Cursor.at(frontier.second()), 1, Cursor.at(frontier.second() - 30));
    long goal =
        CheckpointSnapshot.expectedSecond(frontier.second(), TICK.plus(later), PERIOD, AHEAD);
    return new PromotionProgress(
        new CheckpointSnapshot(frontier, cursors, List.of()), goal, PERIOD);
  }

  @Test
  void measuresLagAgainstFrontierWhileTicksArrive() {
    PromotionProgress progress = at(Duration.ofSeconds(50));
    assertThat(InspectionText.lines(CheckpointReport.of(progress)))
        .containsExactly(
            "2 shards; frontier at 2026-01-01T00:15:00Z (rows due earlier are eligible for"
                + " promotion)",
            "shard 0  promoted up to 2026-01-01T00:15:00Z, 0 s behind",
            "shard 1  promoted up to 2026-01-01T00:14:30Z, 30 s behind");
    assertThat(progress.maxLagSeconds()).isEqualTo(30);
    assertThat(progress.stallWarning()).isEmpty();
  }

  @Test
  void lagGrowsWithoutTicks() {
    PromotionProgress progress = at(Duration.ofHours(6));
    assertThat(progress.maxLagSeconds()).isEqualTo(6 * 3600 - 60 + 30);
    assertThat(progress.shards().getFirst().lagSeconds()).isEqualTo(21_540);
    assertThat(progress.stallWarning())
        .hasValueSatisfying(why -> assertThat(why).contains("not advanced for 21600 s"));
  }

  @Test
  void rowsBehindCursorCountAsPromoted() {
    PromotionProgress progress = at(Duration.ZERO);
    long promoted = progress.promotedBefore();
    assertThat(progress.isPromoted(new RowPartitionKey(promoted, 0), "a")).isTrue();
    assertThat(progress.isPromoted(new RowPartitionKey(promoted, 1), "a")).isFalse();
    assertThat(progress.isPromoted(new RowPartitionKey(promoted - 1, 1), "a")).isTrue();
  }

  @Test
  void oneLateTickIsNotAStall() {
    assertThat(at(PERIOD.multipliedBy(2)).stallWarning()).isEmpty();
    assertThat(at(PERIOD.multipliedBy(2).plusSeconds(1)).stallWarning()).isPresent();
  }
}
