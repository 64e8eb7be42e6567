package io.delayline.relay.intake;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.model.Header;
import io.delayline.model.SourcePartition;
import java.time.Instant;
import java.util.List;

class FakeRecordReaderTest extends RecordReaderContract {
  private final FakeDelayTopics topics = new FakeDelayTopics(2, "delay");

  @Override
  protected RecordReader reader() {
    return new FakeRecordReader(topics);
  }

  @Override
  protected String topic() {
    return "delay";
  }

  @Override
  protected void write(int partition, Instant timestamp, Header header, String... values) {
    for (String value : values) {
      topics.add(
          new SourcePartition("delay", partition),
          timestamp,
          null,
          value.getBytes(UTF_8),
          List.of(header));
    }
  }

  @Override
  protected void expire(int partition, long before) {
    topics.expire(new SourcePartition("delay", partition), before);
  }
}
