package io.delayline.relay.promote;

import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import io.delayline.relay.promote.DecodedRow.JoinedRows;
import io.delayline.relay.promote.PromoteMetrics.AsideReason;
import io.delayline.relay.queue.QueueLagTracker;
import io.delayline.relay.queue.QueueWriter;
import io.delayline.runtime.Backoff;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Sends a page's bundles to the delay queue until all are acknowledged, recomputing the delay for
 * each attempt. Overdue bundles get back-pressure while the drain lags, so that a backlog does not
 * delay the messages that are due now.
 */
public record RowPageEnqueuer(
    QueueWriter queue,
    RowDeadLetterer deadLetterer,
    QueueLagTracker lag,
    InstantSource wallClock,
    Supplier<Sleeper> sleepers,
    PromoteMetrics metrics) {
  private static final Backoff RETRY = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(5));
  private static final int MAX_ATTEMPTS = 12;
  private static final Duration BACK_PRESSURE_SLEEP = Duration.ofMillis(200);

  /** Back-pressure slows overdue rows but never stops them: the lag may have another cause. */
  private static final int MAX_BACK_PRESSURE_SLEEPS = 150;

  /**
   * Returns true once every bundle is acknowledged or dead-lettered. Gives up after {@value
   * #MAX_ATTEMPTS} attempts if nothing was sent. Once any bundle may have been enqueued, retries
   * for as long as the lease lasts, because the next promoter would send the whole page again.
   */
  boolean send(List<JoinedRows> bundles, TickLease lease) throws InterruptedException {
    Sleeper sleeper = sleepers.get();
    PageProgress page = new PageProgress(bundles);
    int failures = 0; // consecutive attempts without progress
    while (!page.remaining.isEmpty() && page.shouldRetry(failures)) {
      if (failures > 0) {
        sleeper.sleep(RETRY.delay(failures));
      }
      applyBackPressure(page.remaining, lease, sleeper);
      if (!page.mayContinue(lease)) {
        break;
      }
      int before = page.remaining.size();
      page.attempt(lease);
      failures = page.remaining.size() < before ? 0 : failures + 1;
    }
    if (!page.remaining.isEmpty()) { // the next promoter will resend the acknowledged bundles
      metrics.possibleDuplicates(page.accepted);
    }
    return page.remaining.isEmpty();
  }

  private void applyBackPressure(List<JoinedRows> remaining, TickLease lease, Sleeper sleeper)
      throws InterruptedException {
    boolean overdue = remaining.getFirst().due().isBefore(wallClock.instant());
    for (int i = 0;
        overdue && i < MAX_BACK_PRESSURE_SLEEPS && lag.isBehind() && lease.mayContinue();
        i++) {
      sleeper.sleep(BACK_PRESSURE_SLEEP);
    }
  }

  /** The progress of sending one page. */
  private final class PageProgress {
    private List<JoinedRows> remaining;
    private boolean partlySent;
    private int accepted;

    PageProgress(List<JoinedRows> bundles) {
      this.remaining = bundles;
    }

    boolean shouldRetry(int attempts) {
      return partlySent || attempts < MAX_ATTEMPTS;
    }

    /** A partly sent page is finished even during shutdown, to avoid duplicates. */
    boolean mayContinue(TickLease lease) {
      return partlySent ? lease.mayFinish() : lease.mayContinue();
    }

    /** Tries each remaining bundle once, checking the lease before each call. */
    void attempt(TickLease lease) throws InterruptedException {
      List<JoinedRows> toRetry = new ArrayList<>();
      int offset = 0;
      for (var batch : queue.batches(remaining.stream().map(JoinedRows::entry).toList())) {
        List<JoinedRows> bundles = remaining.subList(offset, offset + batch.size());
        offset += batch.size();
        toRetry.addAll(
            mayContinue(lease) ? applyOutcomes(bundles, queue.send(batch), lease) : bundles);
      }
      remaining = toRetry;
    }

    private List<JoinedRows> applyOutcomes(
        List<JoinedRows> bundles, List<SendOutcome> outcomes, TickLease lease)
        throws InterruptedException {
      List<JoinedRows> toRetry = new ArrayList<>();
      for (int i = 0; i < bundles.size(); i++) {
        JoinedRows bundle = bundles.get(i);
        switch (outcomes.get(i)) {
          case SendOutcome.Settled _ -> accepted(bundle);
          case SendOutcome.Retriable(String cause, boolean unknown, _, _) -> {
            partlySent |= unknown;
            metrics.possibleDuplicates(unknown ? bundle.records() : 0);
            toRetry.add(bundle);
          }
          case SendOutcome.PermanentFailure(Rejection rejection) ->
              toRetry.addAll(handleRejection(bundle, rejection, lease));
        }
      }
      return toRetry;
    }

    private void accepted(JoinedRows bundle) {
      partlySent = true;
      accepted += bundle.records();
      metrics.promoted(bundle);
    }

    /**
     * Splits a permanently rejected bundle into its rows, and dead-letters a single rejected row.
     */
    private List<JoinedRows> handleRejection(
        JoinedRows bundle, Rejection rejection, TickLease lease) throws InterruptedException {
      if (bundle.rows().size() > 1) {
        return bundle.split();
      }
      DecodedRow row = bundle.rows().getFirst();
      boolean deadLettered =
          deadLetterer.deadLetter(
              row.key(),
              row.bundle().bytes(),
              AsideReason.REJECTED_BY_SQS,
              rejection.detail(),
              lease);
      partlySent |= deadLettered;
      return deadLettered ? List.of() : List.of(bundle);
    }
  }
}
