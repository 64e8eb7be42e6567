package io.delayline.relay.delivery;

import io.delayline.model.DeadLetter;
import java.time.Instant;
import java.util.List;

class FakeDeadLetterSinkTest extends DeadLetterSinkContract {
  private final FakeDeadLetterSink letters = new FakeDeadLetterSink();

  @Override
  protected DeadLetterSink deadLetters() {
    return letters;
  }

  @Override
  protected String delayTopic(int index) {
    return "delay-" + index;
  }

  @Override
  protected List<WrittenRecord> written(int delayTopic) {
    return letters.letters().stream()
        .filter(letter -> belongsTo(letter, delayTopic))
        .map(letter ->
            new WrittenRecord(
                0, Instant.EPOCH, letter.key(), letter.value(), OutgoingHeaders.rejected(letter)))
        .toList();
  }

  private boolean belongsTo(DeadLetter letter, int delayTopic) {
    String topic = letter.delayTopic() == null ? delayTopic(0) + ".dlt" : letters.topicOf(letter);
    return topic.equals(delayTopic(delayTopic) + ".dlt");
  }
}
