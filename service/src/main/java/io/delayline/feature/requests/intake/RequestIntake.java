package io.delayline.feature.requests.intake;

import io.delayline.feature.requests.check.CancellationCheck;
import io.delayline.feature.requests.progress.TableAccess;
import io.delayline.feature.requests.watermark.WatermarkLimit;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SourcePartition;
import io.delayline.relay.intake.IntakeExtension;
import io.delayline.relay.intake.RecordAcceptor;
import io.delayline.runtime.Host;
import java.util.Collection;
import java.util.function.BooleanSupplier;

/**
 * Adds requests to a replica's intake: their steps, their back-pressure, and the tracking of their
 * progress.
 */
public final class RequestIntake implements IntakeExtension {
  private final RequestSteps steps;
  private final RecordAcceptor acceptor;
  private final WatermarkLimit limit;
  private final TableAccess table;
  private final boolean tracksProgress;
  private final Host host;
  private final EarlyRequests early;
  private boolean isReadAheadBehind;

  /**
   * @param tracksProgress whether commits report how far the requests are applied
   */
  public RequestIntake(
      RequestSteps steps,
      RecordAcceptor acceptor,
      WatermarkLimit limit,
      TableAccess table,
      boolean tracksProgress,
      Host host) {
    this.steps = steps;
    this.acceptor = acceptor;
    this.limit = limit;
    this.table = table;
    this.tracksProgress = tracksProgress;
    this.host = host;
    this.early = new EarlyRequests(steps.indexer(), host.nanos());
  }

  @Override
  public IntakeExtension.Assignment onAssigned(
      SourcePartition partition, BooleanSupplier isActive) {
    return tracksProgress
        ? new RequestTracker(partition, isActive, steps, early, acceptor, table, host)
        : (record, _) -> steps.stepFor(record);
  }

  @Override
  public void onReleased(Collection<SourcePartition> partitions) {
    early.dropUnowned();
    partitions.forEach(each -> steps.indexer().unanswered().forget(each.topic(), each.partition()));
  }

  @Override
  public boolean mustLeaveGroup() {
    return table.isCutOff();
  }

  @Override
  public boolean isFull() {
    return steps.indexer().isFull() || pausesEarlyRequests();
  }

  @Override
  public void afterReadAhead(boolean isBehind) {
    isReadAheadBehind = isBehind;
    steps.indexer().pauseBulkWork(isBehind);
    early.joinWaitingMessages();
    early.startNext(isBehind);
  }

  /** A bulk of requests by id yields to the read-ahead, as any other backfill does. */
  private boolean pausesEarlyRequests() {
    return isReadAheadBehind && early.hasBacklog();
  }

  @Override
  public void beforeLeaving() {
    steps.indexer().pauseBulkWork(false);
  }

  /**
   * Under overload, small sends for these messages would take the calls that their cancels need.
   */
  @Override
  public boolean waitsAnyway(DelayedMessage message) {
    return limit.holdsBack(message.target().topic(), message.dueSecond())
        && CancellationCheck.canBeCancelled(message)
        && message.due().isBefore(host.wall().instant());
  }
}
