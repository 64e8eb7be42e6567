package io.delayline.ops.action.purge;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.Header;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.MessageView;
import io.delayline.ops.cli.text.PurgeText;
import io.delayline.ops.fact.topic.PurgeRange;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessageCountsTest {
  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
  private static final PurgeRange RANGE = new PurgeRange("orders", NOW, NOW);
  private static final Header EVERY = Header.of("delay-every", "1m");

  private final MessageCounts counts = new MessageCounts(RANGE, NOW);

  @Test
  void countsEachSeriesOnceAcrossKafkaAndTheTable() {
    counts.add(message("resent", EVERY));
    counts.add(message("resent", EVERY));
    counts.add(message("only-in-kafka", EVERY));
    var parked = new MessageCounts(RANGE, NOW);
    parked.add(message("resent", EVERY));
    parked.add(message("only-parked", Header.of("delay-cron", "0 9 * * *")));
    parked.add(message("single", Header.of("Delay-Every", "the user's own")));

    counts.merge(parked);

    PurgePreview preview = counts.toPreview(List.of());
    assertThat(preview.series()).isEqualTo(3);
    assertThat(preview.seriesIds()).containsExactly("only-in-kafka", "only-parked", "resent");
    assertThat(preview.pending()).isEqualTo(1);
    assertThat(preview.examples()).map(MessageView::id).containsExactly("single");
    assertThat(preview.complete()).isTrue();
  }

  @Test
  void reportsALowerBoundForTooManySeries() {
    for (int i = 0; i <= MessageCounts.MAX_SERIES; i++) {
      counts.add(message("series-" + i, EVERY));
    }

    PurgePreview preview = counts.toPreview(List.of());
    assertThat(preview.series()).isEqualTo(MessageCounts.MAX_SERIES);
    assertThat(preview.complete()).isFalse();
    assertThat(PurgeText.preview(preview))
        .contains(
            "  at least 100,000 series, which it ends unless they were defined again later:",
            "    series-0",
            "    and 99,980 more, which --json lists")
        .hasSizeLessThan(30);
  }

  @Test
  void omitsASeriesThatWasDefinedAgainAfterTheRange() {
    counts.add(message("redefined", EVERY, NOW.plusMillis(1)));
    counts.add(message("redefined", EVERY));
    counts.add(message("ended", EVERY));
    counts.add(message("later", EVERY, NOW.plusMillis(1)));

    assertThat(PurgeText.preview(counts.toPreview(List.of())))
        .endsWith("  1 series, which it ends:", "    ended");
  }

  @Test
  void omitsASeriesThatHasEndedAlready() {
    counts.add(message("stopped", EVERY));
    counts.add(message("running", EVERY));
    counts.removeSeries((id, _) -> id.equals("stopped"));

    assertThat(counts.toPreview(List.of()).seriesIds()).containsExactly("running");
  }

  private static MessageView message(String id, Header header) {
    return message(id, header, NOW);
  }

  private static MessageView message(String id, Header header, Instant written) {
    var source =
        new SourceRecord(new RecordOrigin("delay", 0, 1), written, null, null, List.of(header));
    var target = new DeliveryTarget("orders", null);
    return MessageView.of(
        new DelayedMessage(source, target, new MessageId(id, NOW.plusSeconds(60))), false);
  }
}
