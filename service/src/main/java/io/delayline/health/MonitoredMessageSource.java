package io.delayline.health;

import io.delayline.model.SourceLog;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.relay.intake.MessageSource;
import io.delayline.relay.intake.MessageSource.BackgroundCall;
import io.delayline.relay.intake.MessageSource.PartitionProgress;
import io.delayline.relay.intake.MessageSource.RebalanceListener;
import io.delayline.relay.intake.PartitionOffsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Records the results of calls to a {@link MessageSource}. Used by one thread at a time. */
public record MonitoredMessageSource(MessageSource delegate, MonitoredResource topics)
    implements MessageSource {
  /**
   * The consumer throws each error once and returns empty polls until the next response arrives.
   * Empty polls therefore count as successful only after this long without an error.
   */
  private static final Duration ERROR_FREE = Duration.ofSeconds(8);

  @Override
  public Duration session() {
    return delegate.session();
  }

  @Override
  public void reportIrregularRecords(Supplier<Instant> last, InstantSource wall) {
    delegate.reportIrregularRecords(last, wall);
  }

  @Override
  public void watchLogs(Consumer<SourceLog> listener) {
    delegate.watchLogs(listener);
  }

  @Override
  public void join(RebalanceListener ownership) {
    delegate.join(ownership);
  }

  @Override
  public void leave() {
    topics.run(ExternalCall.LEAVE_GROUP, delegate::leave);
  }

  @Override
  public List<SourceRecord> poll(Set<SourcePartition> paused, Duration wait) {
    return monitorPoll(() -> delegate.poll(paused, wait));
  }

  @Override
  public ReadAheadBatch readAhead(Set<SourcePartition> partitions, Duration wait) {
    return topics.get(
        ExternalCall.READ_AHEAD,
        () -> delegate.readAhead(partitions, wait),
        _ ->
            topics.failedWithin(ExternalCall.READ_AHEAD, ERROR_FREE)
                ? CallResult.INCONCLUSIVE
                : CallResult.SUCCESS);
  }

  @Override
  public void keepAlive(Duration wait) {
    monitorPoll(() -> {
      delegate.keepAlive(wait);
      return List.of();
    });
  }

  private List<SourceRecord> monitorPoll(Supplier<List<SourceRecord>> poll) {
    List<SourceRecord> records = topics.get(ExternalCall.POLL, poll, this::pollResult);
    Map<BackgroundCall, String> failures = delegate.failures();
    for (BackgroundCall call : BackgroundCall.values()) {
      String cause = failures.get(call);
      topics.record(
          outsideCall(call), cause == null ? CallResult.SUCCESS : CallResult.failure(cause));
    }
    return records;
  }

  private static ExternalCall outsideCall(BackgroundCall call) {
    return switch (call) {
      case FETCH -> ExternalCall.FETCH;
      case COMMIT -> ExternalCall.COMMIT;
      case LAG -> ExternalCall.READ_LAG;
      case BLOCKED_FETCH -> ExternalCall.READ_COMMITTED;
    };
  }

  private CallResult pollResult(List<SourceRecord> records) {
    return records.isEmpty() && topics.failedWithin(ExternalCall.POLL, ERROR_FREE)
        ? CallResult.INCONCLUSIVE
        : CallResult.SUCCESS;
  }

  @Override
  public void commit(Map<SourcePartition, PartitionOffsets> next, boolean wait) {
    if (wait) {
      topics.run(ExternalCall.COMMIT, () -> delegate.commit(next, true));
    } else {
      delegate.commit(next, false);
    }
  }

  @Override
  public Map<SourcePartition, PartitionOffsets> changedPositions() {
    return delegate.changedPositions();
  }

  @Override
  public Map<SourcePartition, PartitionOffsets> acknowledged() {
    return delegate.acknowledged();
  }

  @Override
  public boolean commitHasFailed() {
    return delegate.commitHasFailed();
  }

  @Override
  public Map<BackgroundCall, String> failures() {
    return delegate.failures();
  }

  /** Not monitored, because the measurement of the lag reports the failures of the same calls. */
  @Override
  public Map<SourcePartition, PartitionProgress> readGroupProgress() {
    return delegate.readGroupProgress();
  }

  @Override
  public int groupSize() {
    return delegate.groupSize();
  }

  @Override
  public Optional<Set<String>> otherMembers() {
    return delegate.otherMembers();
  }

  @Override
  public boolean membersSupportLanes() {
    return delegate.membersSupportLanes();
  }

  @Override
  public boolean membersHonourCancels() {
    return delegate.membersHonourCancels();
  }

  @Override
  public void close() {
    delegate.close();
  }
}
