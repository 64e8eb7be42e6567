package io.delayline.loadtest.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SeriesLedgerTest {
  private static final long PAYLOAD = 7;

  /** Six occurrences, due at 3, 13, … 53 s. The replica is down from 20 to 35 s. */
  private static final SeriesLedger.Phases PHASES =
      new SeriesLedger.Phases(0, 20_000, 35_000, 60_000);

  private final SeriesLedger ledger = new SeriesLedger(Duration.ofSeconds(10));

  @BeforeEach
  void define() {
    ledger.recordDefinition("a", 0, PAYLOAD);
  }

  @Test
  void separatesTheOutageFromOtherOccurrences() {
    deliver(3_000, 3_010);
    deliver(13_000, 13_020);
    deliver(23_000, 35_000);
    deliver(23_000, 35_500);
    deliver(43_000, 43_005);
    assertThat(ledger.isComplete(PHASES.end())).isFalse();
    deliver(53_000, 53_000);

    SeriesLedger.Totals totals = ledger.totals(PHASES);

    assertThat(ledger.isComplete(PHASES.end())).isTrue();
    assertThat(
            List.of(totals.expected(), totals.delivered(), totals.skipped(), totals.duplicates()))
        .containsExactly(6L, 5L, 1L, 1L);
    assertThat(totals.lost() + totals.early() + totals.altered() + totals.skippedOutsideOutage())
        .isZero();
    assertThat(totals.outage().records()).isEqualTo(1);
    assertThat(totals.others().max()).isEqualTo(20);
  }

  @Test
  void gapAfterAPunctualOccurrenceAndAnEndedSeriesAreLosses() {
    ledger.recordDefinition("never", 0, PAYLOAD);
    deliver(3_000, 3_000);
    deliver(23_000, 23_000);

    assertThat(ledger.totals(PHASES).lost()).isEqualTo(4 + 6);
  }

  @Test
  void tellsSilentSeriesFromThoseWithGaps() {
    ledger.recordDefinition("never", 0, PAYLOAD);
    deliver(3_000, 3_000);
    deliver(13_000, 35_000);
    deliver(43_000, 43_000);
    assertThat(ledger.survival(PHASES.end()).silent()).containsExactly("a", "never");
    deliver(53_000, 53_000);

    assertThat(ledger.survival(PHASES.end()))
        .isEqualTo(new SeriesLedger.Survival(List.of("never"), 2, 2));
  }

  @Test
  void reportsEarlyAndWrongDeliveries() {
    deliver(3_000, 2_999);
    deliver(14_000, 14_000);
    ledger.recordDelivery("a@13000", 13_000, 13_000, PAYLOAD + 1);
    ledger.recordDelivery("a@3000", 13_000, 13_000, PAYLOAD);

    SeriesLedger.Totals totals = ledger.totals(PHASES);

    assertThat(totals.early()).isEqualTo(1);
    assertThat(totals.altered()).isEqualTo(3);
  }

  private void deliver(long due, long appended) {
    ledger.recordDelivery("a@" + due, due, appended, PAYLOAD);
  }
}
