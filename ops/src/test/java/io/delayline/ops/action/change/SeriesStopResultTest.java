package io.delayline.ops.action.change;

import static io.delayline.ops.fact.series.SeriesFixture.START;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.ops.fact.series.SeriesFixture;
import io.delayline.order.DelayTopicLog;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SeriesStopResultTest {
  private static final int STOP = 59;

  private final SeriesFixture fixture = new SeriesFixture();
  private final IndexEntry definition = fixture.everyMinute("a", 0);

  @Test
  void isUndecidedUntilTheSeriesHasEnded() {
    assertThat(result()).isEmpty();

    fixture.stop(definition, STOP);
    assertThat(result().orElseThrow().outcome()).isEqualTo(ChangeOutcome.STOPPED);
    assertThat(result().orElseThrow().lastDue()).isEqualTo(START.plusSeconds(STOP));
  }

  @Test
  void namesTheOccurrenceThatWasAlreadyClaimed() {
    fixture.claim(definition, 60);
    fixture.stop(definition, STOP);

    assertThat(result().orElseThrow().lastDue()).isEqualTo(START.plusSeconds(60));
    assertThat(result().orElseThrow().detail()).contains("already started to deliver");
  }

  @Test
  void warnsThatANewerDefinitionHasRestartedTheSeries() {
    fixture.stop(definition, STOP);
    fixture.everyMinute("a", STOP + 1);

    assertThat(result().orElseThrow().detail()).contains("has started a new series");
  }

  @Test
  void secondStopIsNoSuccess() {
    fixture.stop(definition, STOP - 1);

    assertThat(result().orElseThrow().alreadyCancelled()).isTrue();
  }

  @Test
  void aStopWithASlowClockCoversTheDefinitionAtAnEarlierOffset() {
    var request = new RecordPosition(START.minusSeconds(4), SeriesFixture.at(STOP).origin());
    assertThat(result(request)).isEmpty();
    fixture.end(definition, -4);
    assertThat(result(request).orElseThrow().outcome()).isEqualTo(ChangeOutcome.STOPPED);
  }

  private Optional<ChangeResult> result() {
    return result(SeriesFixture.at(STOP));
  }

  private Optional<ChangeResult> result(RecordPosition request) {
    return SeriesStopResult.of(
        request,
        new WriteOrder(List.of(new DelayTopicLog("delay", "log", Instant.EPOCH))),
        fixture.query.definitions("reports", "a"),
        ChangeResult.decided(request, List.of(), null));
  }
}
