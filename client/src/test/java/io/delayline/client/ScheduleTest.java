package io.delayline.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class ScheduleTest {
  private static final Instant DUE = Instant.parse("2027-03-01T10:00:00Z");
  private static final Duration HOUR = Duration.ofHours(1);

  private final DelayedRecordFactory records = new DelayedRecordFactory("delay");
  private final ProducerRecord<String, String> order = new ProducerRecord<>("orders", "value");

  @Test
  void refusesAnInvalidSeriesAtTheCall() {
    Schedule hourly = Schedule.every(HOUR);

    assertRefused(() -> Schedule.every(Duration.ofMillis(9_999)), "at least 10 seconds");
    assertRefused(() -> Schedule.cron("0 0 9 * * MON"), "Leave out seconds");
    assertRefused(() -> Schedule.cron("0 9 ? * MON"), "Quartz");
    assertRefused(() -> Schedule.cron("0 9 1 * MON"), "Set one of them to *");
    assertRefused(() -> Schedule.cron("0 9 29 2 *"), "a date that every year has");
    assertRefused(() -> Schedule.cron("0 22-2 * * *"), "runs backwards");
    assertRefused(() -> Schedule.cron("@daily", ZoneId.of("+01:00")), "not a region");
    assertRefused(() -> records.delay(order, hourly), "Schedule.withId");
    assertRefused(
        () -> records.reschedule(order, hourly.withId("7"), DUE), "Omit the old due time");
    assertThatIllegalStateException()
        .isThrownBy(() -> Schedule.at(DUE).withEnd(DUE))
        .withMessageContaining("Only a series");
  }

  @Test
  void limitsTheSpread() {
    assertRefused(
        () -> Schedule.at(DUE).withSpread(Duration.ofMillis(999)), "one second to one day");
    assertRefused(
        () -> Schedule.at(DUE).withSpread(Duration.ofDays(1).plusNanos(1)),
        "one second to one day");
  }

  @Test
  void comparesTheOldDueTimeWithTheSpreadOne() {
    Schedule spread = Schedule.at(DUE).withId("order-7").withSpread(HOUR);

    assertThat(records.reschedule(order, spread, DUE).headers())
        .map(Header::key)
        .contains("delay-replaces", "delay-spread");
    assertRefused(
        () -> records.reschedule(order, spread, DUE.plusSeconds(1865)), "equals the old one");
  }

  @Test
  void aNewScheduleRemovesTheHeadersOfAnEarlierOne() {
    Schedule series =
        Schedule.cron("@daily", ZoneId.of("Europe/Berlin"))
            .withSpread(HOUR)
            .withEnd(DUE)
            .withId("7");
    var copy =
        new ProducerRecord<>(
            "orders", null, "key", "value", records.delay(order, series).headers());

    assertThat(records.delay(copy, DUE).headers())
        .map(Header::key)
        .containsExactlyInAnyOrder("delay-topic", "delay-id", "delay-until");
  }

  private static void assertRefused(ThrowingCallable call, String message) {
    assertThatIllegalArgumentException().isThrownBy(call).withMessageContaining(message);
  }
}
