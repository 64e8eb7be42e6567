package io.delayline.local.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.kafka.producer.KafkaDeadLetterSink;
import io.delayline.adapter.kafka.producer.RecordSender;
import io.delayline.local.Timing;
import io.delayline.model.DeadLetter;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import io.delayline.relay.delivery.DeadLetterSink;
import io.delayline.relay.delivery.DeadLetterSinkContract;
import io.delayline.relay.delivery.OutcomeCaptor;
import io.delayline.relay.delivery.WrittenRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class KafkaDeadLetterSinkIT extends DeadLetterSinkContract {
  @RegisterExtension static final SharedKafkaExtension KAFKA = new SharedKafkaExtension();

  private final SequencedMap<String, String> topics = topics();
  private final RecordSender sender =
      RecordSender.forDeadLetters(KAFKA.settings(), Timing.TIMEOUT, 0);

  @AfterEach
  void close() {
    sender.close(Timing.TIMEOUT);
  }

  @Override
  protected DeadLetterSink deadLetters() {
    return new KafkaDeadLetterSink(sender, topics);
  }

  @Override
  protected String delayTopic(int index) {
    return List.copyOf(topics.keySet()).get(index);
  }

  @Override
  protected List<WrittenRecord> written(int delayTopic) {
    return KAFKA.written(List.copyOf(topics.values()).get(delayTopic));
  }

  @Test
  void acceptsADeadLetterThatFitsOnlyCompressed() {
    OutcomeCaptor callback = new OutcomeCaptor();

    deadLetters().send(compressible(3_000_000), callback);

    assertThat(callback.await()).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(written(0))
        .singleElement()
        .matches(letter -> letter.hasKeyAndValue(null, new byte[3_000_000]));
  }

  @Test
  void acceptsAnOversizedDeadLetterOnceMaxRequestSizeIsRaised() {
    DeadLetter letter = compressible(70_000_000);
    OutcomeCaptor refused = new OutcomeCaptor();
    OutcomeCaptor taken = new OutcomeCaptor();

    deadLetters().send(letter, refused);
    RecordSender raised =
        RecordSender.forDeadLetters(
            KAFKA.settings(Map.of("max.request.size", "80000000")), Timing.TIMEOUT, 0);
    new KafkaDeadLetterSink(raised, topics).send(letter, taken);

    assertThat(refused.await())
        .isInstanceOfSatisfying(
            SendOutcome.PermanentFailure.class,
            never -> assertThat(never.rejection().detail()).contains("max.request.size"));
    assertThat(taken.await()).isEqualTo(SendOutcome.ACKNOWLEDGED);
    raised.close(Timing.TIMEOUT);
  }

  private static DeadLetter compressible(int bytes) {
    Rejection why = new Rejection(RejectReason.TOO_LARGE, "larger than every path can carry");
    return DeadLetter.ofBytes("delay-0-0", new byte[bytes], why);
  }

  private static SequencedMap<String, String> topics() {
    Map<String, String> aMebibyte = Map.of("max.message.bytes", "1048576");
    SequencedMap<String, String> topics = new LinkedHashMap<>();
    for (int i = 0; i < 2; i++) {
      topics.put(SharedKafkaExtension.uniqueName("delay"), KAFKA.createTopic("dead", 1, aMebibyte));
    }
    return topics;
  }
}
