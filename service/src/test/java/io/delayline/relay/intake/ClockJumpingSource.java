package io.delayline.relay.intake;

import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.relay.intake.MessageSource.PartitionProgress;
import io.delayline.relay.intake.MessageSource.RebalanceListener;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Sets the clock back during the first poll. */
final class ClockJumpingSource implements MessageSource {
  private final IntakeLoopFixture fixture;
  private boolean stepped;
  boolean failOnLeave;

  ClockJumpingSource(IntakeLoopFixture fixture) {
    this.fixture = fixture;
  }

  @Override
  public Duration session() {
    return fixture.source.session();
  }

  @Override
  public void join(RebalanceListener listener) {
    fixture.source.join(listener);
  }

  @Override
  public void leave() {
    if (failOnLeave) {
      throw new ServiceUnavailableException("no coordinator");
    }
    fixture.source.leave();
  }

  @Override
  public List<SourceRecord> poll(Set<SourcePartition> paused, Duration wait) {
    List<SourceRecord> records = fixture.source.poll(paused, wait);
    if (!stepped) {
      stepped = true;
      fixture.clock.step(Duration.ofHours(-1));
    }
    return records;
  }

  @Override
  public ReadAheadBatch readAhead(Set<SourcePartition> partitions, Duration wait) {
    return fixture.source.readAhead(partitions, wait);
  }

  @Override
  public void keepAlive(Duration wait) {
    fixture.source.keepAlive(wait);
  }

  @Override
  public void commit(Map<SourcePartition, PartitionOffsets> next, boolean wait) {
    fixture.source.commit(next, wait);
  }

  @Override
  public Map<SourcePartition, PartitionOffsets> changedPositions() {
    return fixture.source.changedPositions();
  }

  @Override
  public Map<SourcePartition, PartitionOffsets> acknowledged() {
    return fixture.source.acknowledged();
  }

  @Override
  public boolean commitHasFailed() {
    return fixture.source.commitHasFailed();
  }

  @Override
  public Map<SourcePartition, PartitionProgress> readGroupProgress() {
    return fixture.source.readGroupProgress();
  }

  @Override
  public void close() {
    fixture.source.close();
  }
}
