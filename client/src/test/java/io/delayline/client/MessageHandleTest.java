package io.delayline.client;

import static io.delayline.client.TestRecords.headers;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import java.net.URLDecoder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** ClientContractTest in the ops module compares a handle's due time with the relay's. */
class MessageHandleTest {
  private static final Instant DUE = Instant.parse("2027-03-01T10:00:00.250Z");
  private static final Schedule SCHEDULE = Schedule.at(DUE).withId("order-7");
  private static final Schedule LATER = Schedule.at(DUE.plusSeconds(1)).withId("order-7");
  private static final String TEXT = "v1/orders/order-7/key/2027-03-01T10:00:00.250Z";
  private static final MessageHandle<String> HANDLE =
      new MessageHandle<>("orders", "order-7", "key", DUE);

  private final DelayedRecordFactory records = new DelayedRecordFactory("delay");
  private final ProducerRecord<String, String> order =
      new ProducerRecord<>("orders", "key", "value");

  @Test
  void schedulesTheSameRecordAsDelay() {
    var scheduled = records.schedule(order, SCHEDULE);

    assertThat(scheduled.record()).isEqualTo(records.delay(order, SCHEDULE));
    assertThat(scheduled.handle()).isEqualTo(HANDLE);
  }

  @Test
  void includesTheRoundingAndTheSpreadInTheDueTime() {
    Schedule spread =
        Schedule.at(DUE.plusNanos(1)).withId("order-7").withSpread(Duration.ofHours(1));

    assertThat(records.schedule(order, spread).handle().due())
        .isEqualTo(DUE.plusMillis(1).plusSeconds(1865));
    assertThat(new MessageHandle<>("orders", "order-7", "key", DUE.minusNanos(1)))
        .isEqualTo(HANDLE);
  }

  @Test
  void cancelsByDueTimeWithTheKeyOfTheMessage() {
    var cancel = records.cancel(HANDLE);

    assertThat(cancel.key()).isEqualTo("key");
    assertThat(headers(cancel))
        .containsExactly(
            "delay-topic=orders",
            "delay-id=order-7",
            "delay-cancel=true",
            "delay-until=1803895200250");
  }

  @Test
  void reschedulingGivesANewHandle() {
    var moved = records.reschedule(HANDLE, order, LATER);

    assertThat(headers(moved.record()))
        .contains("delay-until=1803895201250", "delay-replaces=1803895200250");
    assertThat(moved.handle())
        .isEqualTo(new MessageHandle<>("orders", "order-7", "key", DUE.plusSeconds(1)));
  }

  @Test
  void refusesAHandleThatCouldMissItsMessage() {
    Schedule relative = Schedule.after(Duration.ofHours(1)).withId("7");
    Schedule series = Schedule.every(Duration.ofHours(1)).withStart(DUE).withId("7");

    assertRejected(() -> records.schedule(order, relative), "Use Schedule.at");
    assertRejected(() -> records.schedule(order, series), "many due times");
    assertRejected(() -> records.schedule(order, Schedule.at(DUE)), "Schedule.withId");
    assertRejected(() -> records.schedule(new ProducerRecord<>("orders", "v"), SCHEDULE), "a key");
  }

  @Test
  void refusesAReplacementForAnotherMessage() {
    var otherTarget = new ProducerRecord<>("invoices", "key", "value");
    var otherKey = new ProducerRecord<>("orders", "other", "value");

    assertRejected(() -> records.reschedule(HANDLE, otherTarget, LATER), "cannot replace");
    assertRejected(() -> records.reschedule(HANDLE, otherKey, LATER), "cannot replace");
    assertRejected(() -> records.reschedule(HANDLE, order, LATER.withId("8")), "cannot replace");
  }

  @Test
  void newContentForTheSameTimeIsDueAMillisecondLater() {
    for (Schedule schedule : List.of(SCHEDULE, SCHEDULE.withSpread(Duration.ofHours(1)))) {
      MessageHandle<String> old = records.schedule(order, schedule).handle();
      var moved = records.reschedule(old, order, schedule);

      assertThat(moved.handle().due()).isEqualTo(old.due().plusMillis(1));
      assertThat(headers(moved.record()))
          .contains("delay-until=1803895200251", "delay-replaces=" + old.due().toEpochMilli());
    }
  }

  @Test
  void comparesBinaryKeysByContent() {
    var binary = new ProducerRecord<>("orders", new byte[] {7}, "value");

    var moved = records.reschedule(HANDLE.mapKey(key -> new byte[] {7}), binary, LATER);

    assertThat(moved.record().key()).containsExactly(7);
  }

  /** Applications have stored these texts, so they must stay readable. */
  @Test
  void readsBothVersions() {
    var odd = new MessageHandle<>("a.b_c", "é /+%*~", "", DUE.minusMillis(250));
    String oddText = "v1/a.b_c/%C3%A9+%2F%2B%25*%7E//2027-03-01T10:00:00Z";

    assertThat(HANDLE.toText()).isEqualTo(TEXT);
    assertThat(MessageHandle.parse(TEXT)).isEqualTo(HANDLE);
    assertThat(odd.toText()).isEqualTo("v2/a.b_c/~C3~A9~20~2F~2B~25*~7E//2027-03-01T10:00:00Z");
    assertThat(MessageHandle.parse(odd.toText())).isEqualTo(odd);
    assertThat(MessageHandle.parse(oddText)).isEqualTo(odd);
  }

  @Test
  void theTextKeepsEveryIdKeyAndDueTime() {
    Random random = new Random(1);
    for (int i = 0; i < 2_000; i++) {
      Instant due = Instant.ofEpochMilli(random.nextLong(978_307_200_000L, 253_402_300_799_000L));
      String id = randomText(random, random.nextInt(1, 65));
      var handle = new MessageHandle<>("orders", id, randomText(random, random.nextInt(20)), due);

      assertThat(handle.toText()).matches("[!-~]+");
      assertThat(MessageHandle.parse(handle.toText())).isEqualTo(handle);
    }
  }

  @Test
  void aHandleSurvivesUrlDecodingOrIsRefused() {
    var phone = new MessageHandle<>("sms", "sms-+15550100", "key", DUE);
    assertThat(MessageHandle.parse(URLDecoder.decode(phone.toText(), UTF_8))).isEqualTo(phone);

    Random random = new Random(1);
    List<String> pieces = List.of("a", "+", "%", " ", "%2B", "%41", "/", "~", "~20", "é");
    for (int i = 0; i < 2_000; i++) {
      String id =
          random.ints(3, 0, pieces.size()).mapToObj(pieces::get).collect(Collectors.joining());
      var handle = new MessageHandle<>("orders", id, pieces.get(i % pieces.size()), DUE);
      String decoded = URLDecoder.decode(handle.toText(), UTF_8);
      if (!decoded.equals(handle.toText())) {
        assertRejected(() -> MessageHandle.parse(decoded), "is not a handle");
      }
    }
  }

  @Test
  void storesOtherKeysOnlyAfterAConversion() {
    MessageHandle<Long> handle = HANDLE.mapKey(key -> 7L);

    String text = handle.mapKey(String::valueOf).toText();

    assertThat(MessageHandle.parse(text).mapKey(Long::valueOf)).isEqualTo(handle);
    assertThatIllegalStateException().isThrownBy(handle::toText).withMessageContaining("mapKey");
  }

  @Test
  void rejectsEveryTruncatedText() {
    for (int length = 0; length < TEXT.length(); length++) {
      String text = TEXT.substring(0, length);
      assertRejected(() -> MessageHandle.parse(text), "in full");
    }
  }

  @Test
  void rejectsDamagedText() {
    for (String text :
        List.of(
            TEXT + " ",
            TEXT + "/",
            TEXT.replace("v1", "x"),
            TEXT.replace("orders", ""),
            TEXT.replace("order-7", ""),
            TEXT.replace("order-7", "x".repeat(257)),
            TEXT.replace("key", "%"),
            TEXT.replace("key", "%C3"),
            TEXT.replace("key", "a b"),
            TEXT.replace(".250", ".250001"),
            TEXT.replace("2027", "1970"))) {
      assertRejected(() -> MessageHandle.parse(text), "'" + text + "' is not a handle");
    }
  }

  @Test
  @SuppressWarnings("NullAway")
  void namesANullText() {
    assertThatNullPointerException()
        .isThrownBy(() -> MessageHandle.parse(null))
        .withMessage("the handle's text is null");
  }

  @Test
  void asksForAnUpgradeToReadALaterVersion() {
    assertRejected(() -> MessageHandle.parse("v3/anything"), "Upgrade the client");
  }

  /** Mixes ASCII, with its separators and control characters, and longer UTF-8 sequences. */
  private static String randomText(Random random, int codePoints) {
    var text = new StringBuilder();
    for (int i = 0; i < codePoints; i++) {
      text.appendCodePoint(
          switch (random.nextInt(4)) {
            case 0 -> random.nextInt(Character.MIN_SURROGATE);
            case 1 -> random.nextInt(Character.MAX_SURROGATE + 1, Character.MAX_CODE_POINT + 1);
            default -> random.nextInt(128);
          });
    }
    return text.toString();
  }

  private static void assertRejected(Runnable call, String message) {
    assertThatIllegalArgumentException().isThrownBy(call::run).withMessageContaining(message);
  }
}
