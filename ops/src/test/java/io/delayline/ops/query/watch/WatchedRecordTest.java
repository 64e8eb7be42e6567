package io.delayline.ops.query.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WatchedRecordTest {
  private static final Instant DUE = Instant.parse("2026-11-30T12:00:00Z");

  @Test
  void parsesIdAndLateness() {
    WatchedRecord arrival = WatchedRecordFixtures.delivered(DUE, 12, 5_000);

    assertThat(arrival.id()).contains("order-7");
    assertThat(arrival.lateness()).contains(Duration.ofMillis(12));
    assertThat(arrival.position()).isEqualTo("orders-1-17");
  }

  @Test
  void anIdMayContainAnAtSign() {
    assertThat(WatchedRecordFixtures.on("orders", DUE, "delayed-id", "a@b@1767225600000").id())
        .contains("a@b");
  }

  @Test
  void parsesRejectionReason() {
    WatchedRecord arrival =
        WatchedRecordFixtures.on(
            "delay.dlt",
            DUE,
            "delayed-error",
            "BAD_TIME",
            "delayed-error-detail",
            "no zone",
            "delayed-origin",
            "delay-0-4");

    assertThat(arrival.error()).contains(new WatchedRecord.ErrorHeaders("BAD_TIME", "no zone"));
    assertThat(arrival.id()).contains("delay-0-4");
    assertThat(arrival.lateness()).isEmpty();
  }

  @Test
  void ignoresErrorHeaderOnTargetTopic() {
    WatchedRecord arrival =
        WatchedRecordFixtures.on(
            "orders", DUE, "delayed-error", "BAD_TIME", "delayed-id", "order-7@1");

    assertThat(arrival.error()).isEmpty();
  }

  @Test
  void ignoresDueHeaderOnDeadLetter() {
    WatchedRecord arrival =
        WatchedRecordFixtures.on(
            "delay.dlt", DUE, "delayed-error", "BAD_TIME", "delayed-until", "1");

    assertThat(arrival.due()).isEmpty();
    assertThat(arrival.error()).isPresent();
  }

  @ParameterizedTest
  @ValueSource(strings = {"orders/0", "orders/1@5", "invoices/1@4 orders/1@5", "\"orders/0\""})
  void ignoresHeadersInheritedFromADeliveryToAnotherTopic(String trace) {
    String[] headers = {
      "delayed-id", "order-7@5",
      "delayed-until", "5",
      "delayed-created", "1",
      "delayed-origin", "delay-0-4",
      "delayed-trace", trace
    };

    WatchedRecord copy = WatchedRecordFixtures.on("invoices", DUE, headers);
    assertThat(copy.isFromRelay()).isFalse();
    assertThat(List.of(copy.id(), copy.due(), copy.created(), copy.origin()))
        .allMatch(Optional::isEmpty);

    WatchedRecord delivery = WatchedRecordFixtures.on("orders", DUE, headers);
    assertThat(delivery.id()).contains("order-7");
    assertThat(delivery.due()).contains(Instant.ofEpochMilli(5));
  }

  @Test
  void aDeadLetterKeepsTheIdOfItsLastDelivery() {
    WatchedRecord letter =
        WatchedRecordFixtures.on(
            "delay.dlt",
            DUE,
            "delayed-error",
            "EXPIRED",
            "delayed-id",
            "order-7@5",
            "delayed-trace",
            "orders/1@5");

    assertThat(letter.id()).contains("order-7");
  }

  @Test
  void ignoresADueTimeWhoseLatenessWouldOverflow() {
    assertThat(WatchedRecordFixtures.on("orders", DUE, "delayed-until", "" + Long.MIN_VALUE).due())
        .isEmpty();
  }

  @Test
  void toleratesMalformedHeaders() {
    WatchedRecord arrival =
        WatchedRecordFixtures.on("orders", DUE, "delayed-until", "soon", "delayed-id", "");

    assertThat(arrival.due()).isEmpty();
    assertThat(arrival.id()).contains("");
  }
}
