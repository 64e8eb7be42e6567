package io.delayline.client;

import static io.delayline.client.TestRecords.consumed;
import static io.delayline.client.TestRecords.headers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.time.Duration;
import java.time.Instant;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** ClientContractTest in the ops module checks what the relay makes of these records. */
class DelayedRecordFactoryTest {
  private static final Instant DUE = Instant.ofEpochMilli(1_803_895_200_000L);
  private static final Exception FAILURE = new Exception("boom");

  private final DelayedRecordFactory records = new DelayedRecordFactory("delay");
  private final ProducerRecord<String, String> order =
      new ProducerRecord<>("orders", "key", "value");

  @Test
  void movesTopicAndPartitionIntoHeadersAndLeavesTheOriginalAlone() {
    var original =
        new ProducerRecord<>(
            "orders", 7, 1L, "key", "value", consumed("in", "a=1", "b=", "a=2").headers());

    var delayed = records.delay(original, Duration.ofSeconds(90));

    assertThat(delayed)
        .isEqualTo(new ProducerRecord<>("delay", null, null, "key", "value", delayed.headers()));
    assertThat(headers(delayed))
        .containsExactly(
            "delay-topic=orders", "a=1", "b=", "a=2", "delay-partition=7", "delay-for=90000ms");
    assertThat(headers(original)).containsExactly("a=1", "b=", "a=2");
  }

  @Test
  void dropsContradictingHeadersButKeepsTheId() {
    var old = consumed("in", "delay-topic=old", "delay-level=1", "delay-cancel=true", "delay-id=7");

    var delayed = records.delay(new ProducerRecord<>("orders", null, "k", "v", old.headers()), DUE);

    assertThat(headers(delayed))
        .containsExactly("delay-topic=orders", "delay-id=7", "delay-until=1803895200000");
  }

  @Test
  void roundsUpAndTreatsANegativeDelayAsZero() {
    assertThat(headers(records.delay(order, DUE.plusNanos(1))))
        .contains("delay-until=1803895200001");
    assertThat(headers(records.delay(order, Duration.ofNanos(1)))).contains("delay-for=1ms");
    assertThat(headers(records.delay(order, Duration.ofDays(-1)))).contains("delay-for=0ms");
  }

  @Test
  void cancelsAndReschedulesByIdAlone() {
    Schedule schedule = Schedule.at(DUE).withId("7").withExpiry(Duration.ofSeconds(1));

    assertThat(headers(records.cancel("orders", null, "7")))
        .containsExactly("delay-topic=orders", "delay-id=7", "delay-cancel=true");
    assertThat(headers(records.reschedule(order, schedule)))
        .containsExactly(
            "delay-topic=orders",
            "delay-until=1803895200000",
            "delay-id=7",
            "delay-expires-after=1000ms",
            "delay-replaces=any");
  }

  @Test
  void retriesToTheSamePartitionOnlyWithinTheSameTopic() {
    var failed = consumed("orders", "a=1", "delay-for=1s");

    assertThat(headers(records.retry(failed, "fast", FAILURE)))
        .containsExactly(
            "delay-topic=orders",
            "a=1",
            "delay-partition=3",
            "delay-retry=fast",
            "delay-failure=java.lang.Exception: boom");
    assertThat(headers(records.retry(failed, "fast", FAILURE, "own")))
        .contains("delay-topic=own")
        .doesNotContain("delay-partition=3");
  }

  @Test
  void shortensALongFailureBetweenCharacters() {
    var retry = records.retry(consumed("orders"), "fast", new Exception("😀".repeat(10_000)));

    assertThat(headers(retry)).contains("delay-failure=java.lang.Exception: " + "😀".repeat(479));
  }

  @Test
  void describesAFailureWithoutTextByItsClass() {
    assertThat(headers(records.retry(consumed("orders"), "fast", new NullPointerException())))
        .contains("delay-failure=java.lang.NullPointerException");
    assertThat(headers(records.retry(consumed("orders"), "fast", new MessageOnlyException())))
        .contains("delay-failure=" + MessageOnlyException.class.getName());
  }

  /** Prints only its message, which is null. */
  private static final class MessageOnlyException extends Exception {
    private static final long serialVersionUID = 1L;

    @Override
    @SuppressWarnings({"NullAway", "OverrideThrowableToString"}) // as applications do it
    public String toString() {
      return getMessage();
    }
  }

  /** Flink serializes the functions of a job, and with them their factory. */
  @Test
  void buildsTheSameRecordsAfterJavaSerialization() throws Exception {
    var bytes = new ByteArrayOutputStream();
    try (var out = new ObjectOutputStream(bytes)) {
      out.writeObject(records);
    }
    try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
      var copy = (DelayedRecordFactory) in.readObject();

      assertThat(copy.delay(order, DUE)).isEqualTo(records.delay(order, DUE));
      assertThat(copy.cancel("orders", null, "7")).isEqualTo(records.cancel("orders", null, "7"));
    }
  }

  @Test
  void rejectsWhatTheRelayWouldDeadLetter() {
    Schedule schedule = Schedule.at(DUE);

    assertRejected(() -> records.delay(records.delay(order, DUE), DUE), "is the delay topic");
    assertRejected(() -> records.reschedule(order, schedule), "Schedule.withId");
    assertRejected(() -> records.reschedule(order, schedule.withId("7"), DUE), "equals the old");
    assertRejected(() -> records.cancel("orders", "key", ""), "0 bytes");
    assertRejected(() -> records.retry(consumed("orders"), " ", FAILURE), "retry policy");
    assertRejected(() -> schedule.withId("é".repeat(129)), "258 bytes");
    assertRejected(() -> schedule.withExpiry(Duration.ZERO), "positive");
    assertRejected(() -> Schedule.at(Instant.ofEpochMilli(DUE.getEpochSecond())), "1970");
    assertRejected(() -> Schedule.at(Instant.MAX), "9999");
    assertRejected(() -> Schedule.after(Duration.ofSeconds(Long.MAX_VALUE)), "9999");
  }

  private static void assertRejected(Runnable call, String message) {
    assertThatIllegalArgumentException().isThrownBy(call::run).withMessageContaining(message);
  }
}
