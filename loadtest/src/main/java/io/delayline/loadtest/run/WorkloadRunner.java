package io.delayline.loadtest.run;

import io.delayline.loadtest.deployment.SystemUnderTest;
import io.delayline.loadtest.result.RunResult;
import io.delayline.loadtest.workload.Workload;
import io.delayline.local.drill.Counters;
import io.delayline.runtime.AwsPrices;
import io.delayline.testkit.Sleep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends a workload to a deployment and measures its delivery.
 *
 * @param timeout how long to wait for missing records after the latest due time or delivery
 */
public record WorkloadRunner(SystemUnderTest system, AwsPrices prices, Duration timeout) {
  public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(60);

  private static final String RELAY_CLOCK_NOTE =
      "Lateness is based on the relays' clocks. To use the broker's clock, set"
          + " message.timestamp.type=LogAppendTime on the target topics.";

  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /** Allows late duplicates to arrive and the relays to delete settled messages. */
  private static final Duration DUPLICATE_WAIT = Duration.ofSeconds(2);

  private static final double SECOND_MILLIS = 1_000;

  /**
   * The result of one workload.
   *
   * @param counters the increase of the relays' counters during the run
   * @param notes warnings for the user
   * @param cancelsPerSecond 0 unless the workload cancels its records by id
   */
  public record WorkloadResult(
      RunResult run, Counters counters, List<String> notes, double cancelsPerSecond) {
    public WorkloadResult {
      notes = List.copyOf(notes);
    }

    /** The result of a workload without cancels by id. */
    public WorkloadResult(RunResult run, Counters counters, List<String> notes) {
      this(run, counters, notes, 0);
    }
  }

  public WorkloadResult run(String name, Workload workload) {
    WorkloadTracker tracker =
        new WorkloadTracker("run" + Long.toString(System.currentTimeMillis(), 36), workload);
    Counters before = system.counters();
    try (DeliveryCollector collector = DeliveryCollector.of(system, tracker);
        WorkloadSender sender = new WorkloadSender(system, tracker);
        ResourceSampler sampler = new ResourceSampler(system);
        RunProgressBar _ = RunProgressBar.start(name, workload, tracker)) {
      WorkloadSender.SendSummary sent = sender.send(workload);
      double intake = awaitAll(tracker, collector, sent);
      Counters counters = system.counters().since(before);
      RunResult run =
          new RunResult(
              name,
              workload.toString(),
              system.relays().size(),
              tracker.outcome(intake),
              tracker.tiers(),
              tracker.seconds(),
              sampler.samples(),
              RunCosts.of(counters, prices));
      List<String> notes = notes(tracker, collector, sent, intake);
      if (workload.ids() != Workload.IdUsage.CANCELLED_AFTERWARDS) {
        return new WorkloadResult(run, counters, notes);
      }
      double cancels = cancelAll(sender, workload);
      notes.add("%,.0f records per second were cancelled by id.".formatted(cancels));
      return new WorkloadResult(run, counters, notes, cancels);
    }
  }

  /** Returns the rate of {@code cancelled} results until all cancels are committed or time out. */
  private double cancelAll(WorkloadSender sender, Workload workload) {
    Counters before = system.counters();
    WorkloadSender.SendSummary sent = sender.cancelAll(workload);
    try (CommitWatcher commits = new CommitWatcher(system, sent.lastOffsets())) {
      long elapsedMillis;
      do {
        Sleep.forDuration(POLL_INTERVAL);
        elapsedMillis = System.currentTimeMillis() - sent.startMillis();
      } while (commits.committedAtMillis() == 0 && elapsedMillis < timeout.toMillis());
      double cancelled =
          system.counters().since(before).sum("delayline_cancels_total", "answer=\"cancelled\"");
      return cancelled * SECOND_MILLIS / elapsedMillis;
    }
  }

  /**
   * Waits for completion or the timeout. Returns the intake rate per second, or 0 if offsets remain
   * uncommitted.
   */
  private double awaitAll(
      WorkloadTracker tracker, DeliveryCollector collector, WorkloadSender.SendSummary sent) {
    try (CommitWatcher commits = new CommitWatcher(system, sent.lastOffsets())) {
      long sentMillis = System.currentTimeMillis();
      while ((!tracker.isComplete()
              || (tracker.notAwaited() > 0 && commits.committedAtMillis() == 0))
          && System.currentTimeMillis()
              < Math.max(sentMillis, tracker.lastActivityMillis()) + timeout.toMillis()) {
        collector.throwIfFailed();
        Sleep.forDuration(POLL_INTERVAL);
      }
      Sleep.forDuration(DUPLICATE_WAIT);
      long settled = commits.committedAtMillis();
      return settled == 0
          ? 0
          : (tracker.awaited() + tracker.notAwaited())
              * SECOND_MILLIS
              / Math.max(1, settled - sent.startMillis());
    }
  }

  private static List<String> notes(
      WorkloadTracker tracker,
      DeliveryCollector collector,
      WorkloadSender.SendSummary sent,
      double intake) {
    List<String> notes = new ArrayList<>();
    tracker
        .deadLetters()
        .forEach((code, records) ->
            notes.add("%,d records were rejected: %s.".formatted(records, code)));
    if (sent.behindMillis() > DUPLICATE_WAIT.toMillis()) {
      notes.add(
          "Sending fell up to %,d ms behind schedule: this machine or Kafka is saturated. Lower --rate."
              .formatted(sent.behindMillis()));
    }
    if (tracker.notAwaited() > 0) {
      notes.add(
          "%,d more records were sent but not awaited: the intake rate includes them, and their delivery is not checked."
              .formatted(tracker.notAwaited()));
    }
    if (!collector.hasBrokerTimestamps()) {
      notes.add(RELAY_CLOCK_NOTE);
    }
    if (intake == 0) {
      notes.add(
          "The relays' consumer group has not committed all records, so the intake rate is unknown."
              + " Check --group and that the relays are running.");
    }
    return notes;
  }
}
