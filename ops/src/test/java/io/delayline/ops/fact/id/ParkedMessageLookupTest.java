package io.delayline.ops.fact.id;

import static io.delayline.ops.fact.id.ParkedMessageFixture.written;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.purge.PurgeRule;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.DelayedMessage;
import io.delayline.order.RecordPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ParkedMessageLookupTest {
  private final ParkedMessageFixture table = new ParkedMessageFixture();

  private ParkedMessageLookup.ParkedState find() {
    return table.parked().find("orders", ParkedMessageFixture.ID);
  }

  @Test
  void findsRecordWrittenAfterCancellation() {
    table.park("a", written(90));
    table.table.editor().cancel(written(80));
    assertThat(find().active()).isEmpty();
    assertThat(find().cancelled()).isPresent();

    table.park("b", written(70));
    assertThat(find().active())
        .hasValueSatisfying(row -> assertThat(row.message()).isEqualTo(written(70)));
    table.park("c", written(85)); // read late, and cancelled as well
    assertThat(find().active())
        .hasValueSatisfying(row -> assertThat(row.message()).isEqualTo(written(70)));
  }

  @Test
  void prefersTheCopyThatWasSentAgainAfterAPurge() {
    Instant purged = written(90).source().timestamp();
    table.stores.table.setPurges(
        List.of(
            new PurgeRule(
                "p",
                "orders",
                purged,
                purged,
                purged,
                ParkedMessageFixture.DUE.plus(Duration.ofDays(1)))));
    table.park("a", written(90));
    assertThat(find().active()).map(row -> row.message()).contains(written(90));

    table.park("b", written(70));
    assertThat(find().active()).map(row -> row.message()).contains(written(70));
  }

  @Test
  void appliesTheRuleForOccurrencesToAParkedOccurrence() {
    DelayedMessage occurrence = table.stores.define(written(70));
    table.park("a", occurrence);
    table.stores.markDefinition(occurrence, MarkerState.CANCELLED);
    assertThat(find().active()).as("the move was refused").isPresent();

    table
        .stores
        .table
        .idIndex()
        .end(SeriesStore.entryOf(occurrence), written(60).source().timestamp(), SeriesState.OPEN);
    assertThat(find().active()).as("the series is stopped").isEmpty();
    assertThat(find().dropped()).contains(RecordPosition.of(occurrence.source()));
  }

  @Test
  void prefersUnpromotedRow() {
    table.promote("a");
    table.park("a", written(90));
    assertThat(find().active()).hasValueSatisfying(row -> assertThat(row.isPromoted()).isTrue());
    table.park("b", written(80));
    assertThat(find().active()).hasValueSatisfying(row -> assertThat(row.isPromoted()).isFalse());
  }
}
