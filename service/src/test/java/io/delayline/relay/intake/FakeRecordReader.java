package io.delayline.relay.intake;

import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads single records of {@link FakeDelayTopics}. */
public final class FakeRecordReader implements RecordReader {
  private final FakeDelayTopics topics;
  private final List<RecordOrigin> reads = new ArrayList<>();
  private int failing;

  public FakeRecordReader(FakeDelayTopics topics) {
    this.topics = topics;
  }

  /** Makes the next {@code times} reads throw. */
  void fail(int times) {
    failing = times;
  }

  /** Returns all requested origins in order, including failed reads. */
  List<RecordOrigin> reads() {
    return reads;
  }

  @Override
  public Optional<SourceRecord> read(RecordOrigin origin) {
    reads.add(origin);
    if (failing > 0) {
      failing--;
      throw new ServiceUnavailableException("injected failure: no leader");
    }
    SourcePartition partition = new SourcePartition(origin.topic(), origin.partition());
    return topics.read(partition, origin.offset(), 1).stream()
        .filter(record -> record.origin().equals(origin))
        .findFirst();
  }
}
