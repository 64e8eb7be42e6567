package io.delayline.relay.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.DeadLetter;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import io.delayline.model.SourceRecord;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * The {@link DeadLetterSink} contract. Subclasses provide two delay topics with separate
 * dead-letter topics.
 */
public abstract class DeadLetterSinkContract {
  private static final Rejection REJECTION =
      new Rejection(RejectReason.BAD_TIME, "delay-until ‘soon’ is invalid");

  protected abstract DeadLetterSink deadLetters();

  protected abstract String delayTopic(int index);

  /** The records that this test wrote to the delay topic's dead-letter topic. */
  protected abstract List<WrittenRecord> written(int delayTopic);

  @Test
  void writesTheOriginalRecordWithErrorHeaders() {
    byte[] key = {0, -1};
    byte[] value = {-128, 127};
    List<Header> headers =
        List.of(
            new Header(HeaderNames.UNTIL, "soon".getBytes(UTF_8)),
            new Header("mine", null),
            new Header(HeaderNames.DELAYED_ERROR, "old".getBytes(UTF_8)),
            new Header("mine", new byte[0]),
            new Header(HeaderNames.DELAYED_ID, "of an earlier round".getBytes(UTF_8)));

    assertThat(send(DeadLetter.of(record(1, key, value, headers), REJECTION)))
        .isEqualTo(SendOutcome.ACKNOWLEDGED);

    WrittenRecord letter = only(written(1));
    assertThat(letter.hasKeyAndValue(key, value)).isTrue();
    assertThat(WrittenRecord.inHex(letter.headers()))
        .startsWith(
            "delay-until=736f6f6e",
            "mine=null",
            "mine=",
            "delayed-id=6f6620616e206561726c69657220726f756e64")
        .hasSize(8);
    assertThat(letter.header(HeaderNames.DELAYED_ERROR)).isEqualTo("BAD_TIME");
    assertThat(letter.header(HeaderNames.DELAYED_ERROR_DETAIL)).isEqualTo(REJECTION.detail());
    assertThat(letter.header(HeaderNames.DELAYED_ORIGIN)).isEqualTo(delayTopic(1) + "-7-42");
    assertThat(written(0)).isEmpty();
  }

  @Test
  void preservesTombstones() {
    send(DeadLetter.of(record(0, null, null, List.of()), REJECTION));

    assertThat(only(written(0)).hasKeyAndValue(null, null)).isTrue();
  }

  @Test
  void usesTheFirstTopicForAnUnknownOrigin() {
    byte[] bytes = {1, 2, 3};

    Rejection reason = new Rejection(RejectReason.UNREADABLE, "not a bundle");
    assertThat(send(DeadLetter.ofBytes("queue message 7", bytes, reason)))
        .isEqualTo(SendOutcome.ACKNOWLEDGED);

    WrittenRecord letter = only(written(0));
    assertThat(letter.hasKeyAndValue(null, bytes)).isTrue();
    assertThat(letter.header(HeaderNames.DELAYED_ORIGIN)).isEqualTo("queue message 7");
  }

  @Test
  void usesOneDeadLetterTopicPerDelayTopic() {
    DeadLetter zero = DeadLetter.of(record(0, null, null, List.of()), REJECTION);
    DeadLetter one = DeadLetter.of(record(1, null, null, List.of()), REJECTION);

    assertThat(deadLetters().topicOf(zero))
        .isEqualTo(deadLetters().topicOf(zero))
        .isNotEqualTo(deadLetters().topicOf(one));
  }

  @Test
  void usesTheTopicNamedByTheRejection() {
    DeadLetter one = DeadLetter.of(record(1, null, null, List.of()), REJECTION);
    Rejection reason =
        new Rejection(
            RejectReason.RETRIES_EXHAUSTED, "failed", Optional.of(deadLetters().topicOf(one)));
    DeadLetter letter = DeadLetter.of(record(0, null, new byte[] {7}, List.of()), reason);

    assertThat(deadLetters().topicOf(letter)).isEqualTo(deadLetters().topicOf(one));
    assertThat(send(letter)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(only(written(1)).hasKeyAndValue(null, new byte[] {7})).isTrue();
    assertThat(written(0)).isEmpty();
  }

  private SourceRecord record(
      int topic, byte @Nullable [] key, byte @Nullable [] value, List<Header> headers) {
    RecordOrigin origin = new RecordOrigin(delayTopic(topic), 7, 42);
    return new SourceRecord(origin, Instant.ofEpochMilli(1_770_000_000_000L), key, value, headers);
  }

  private SendOutcome send(DeadLetter letter) {
    OutcomeCaptor callback = new OutcomeCaptor();
    deadLetters().send(letter, callback);
    return callback.await();
  }

  private static WrittenRecord only(List<WrittenRecord> records) {
    assertThat(records).hasSize(1);
    return records.getFirst();
  }
}
