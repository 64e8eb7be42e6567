package io.delayline.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.compat.Released;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** A handle that an application stored with one version names the same message in another. */
class ReleasedHandlesTest {
  private static final String FIXTURE = "0.5.0/client/handles.txt";
  private static final Instant DUE = Instant.parse("2100-03-01T10:00:00Z");

  @Test
  void writesAndReadsTheReleasedHandles() {
    List<MessageHandle<String>> handles =
        List.of(
            handle("customer-7", Schedule.at(DUE).withId("whole-second")),
            handle("customer-7", Schedule.at(DUE.plusNanos(1)).withId("rounded")),
            handle("customer-7", Schedule.at(DUE).withId("spread").withSpread(Duration.ofHours(1))),
            handle("a/b +%2F*~\n", Schedule.at(DUE.plusMillis(250)).withId("größe 😀/@#")));

    // The last handle has a plus, so its new text has version 2.
    assertThat(handles.subList(0, 3))
        .map(MessageHandle::toText)
        .isEqualTo(Released.lines(FIXTURE).subList(0, 3));

    assertThat(Released.lines(FIXTURE)).map(MessageHandle::parse).isEqualTo(handles);
  }

  @Test
  void writesAndReadsVersion2() {
    String fixture = "0.6.0/client/handles.txt";
    List<MessageHandle<String>> handles =
        List.of(
            handle("customer-7", Schedule.at(DUE).withId("+49 30 1234")),
            handle("100%", Schedule.at(DUE).withId("~20")),
            handle("a/b +%2F*~\n", Schedule.at(DUE.plusMillis(250)).withId("größe 😀/@#")));

    Released.assertIdentical(fixture, handles.stream().map(MessageHandle::toText).toList());

    assertThat(Released.lines(fixture)).map(MessageHandle::parse).isEqualTo(handles);
  }

  private static MessageHandle<String> handle(String key, Schedule schedule) {
    var record = new ProducerRecord<>("orders.eu", key, "value");
    return new DelayedRecordFactory("delay").schedule(record, schedule).handle();
  }
}
