package io.delayline.adapter.kafka.producer;

import io.delayline.model.DeadLetter;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.SendOutcome;
import io.delayline.relay.delivery.DeadLetterSink;
import io.delayline.relay.delivery.OutgoingHeaders;
import java.util.SequencedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes a dead letter to the topic that it names, or else to its delay topic's dead-letter topic.
 *
 * @param topics the dead-letter topic of each delay topic; the first is the default
 */
public record KafkaDeadLetterSink(RecordSender sender, SequencedMap<String, String> topics)
    implements DeadLetterSink {

  @Override
  public void send(DeadLetter letter, Consumer<SendOutcome> callback) {
    sender.sendToAnyPartition(
        new RecordSender.OutgoingRecord(
            new DeliveryTarget(topicOf(letter), null),
            letter.key(),
            letter.value(),
            OutgoingHeaders.rejected(letter)),
        callback);
  }

  @Override
  public String topicOf(DeadLetter letter) {
    return letter.rejection().topic().orElseGet(() -> topicOf(letter.delayTopic()));
  }

  private String topicOf(@Nullable String delayTopic) {
    String topic = delayTopic == null ? null : topics.get(delayTopic);
    return topic == null ? topics.firstEntry().getValue() : topic;
  }
}
