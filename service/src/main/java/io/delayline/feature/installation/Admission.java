package io.delayline.feature.installation;

import io.delayline.runtime.ConfigurationException;
import io.delayline.runtime.Host;
import io.delayline.runtime.RateLimitedLogger;
import io.delayline.runtime.ReplicaLifecycle;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a replica may start, before it receives or reads anything. It also starts the
 * threads that report the problems with which the replica runs.
 *
 * @param refusesSharedResources false if another installation's resources only cause a warning
 */
public record Admission(boolean refusesSharedResources, ReplicaLifecycle lifecycle, Host host) {
  private static final Logger log = LoggerFactory.getLogger(Admission.class);

  /** How long a replica reports what may have expired before its start. */
  private static final Duration DOWNTIME_REPORT = Duration.ofDays(1);

  /**
   * Checks the topics, and returns the monitor of the faults with which the replica may start.
   *
   * @param faults reads the present faults of all topics
   * @param warnings reads further warnings, if the topics are admitted
   * @throws ConfigurationException if a fault refuses the start
   */
  public TopicMonitor admitTopics(
      TopicCheck check, Supplier<List<TopicFault>> faults, Supplier<List<String>> warnings) {
    TopicCheck.Verdict verdict = check.run(faults.get());
    verdict.throwIfRefused();
    verdict.warnings().forEach(fault -> log.warn("{}", fault.message()));
    warnings.get().forEach(log::warn);
    var monitor = new TopicMonitor(verdict.problems(), faults);
    watch("topics", monitor::problems, monitor::repeat);
    return monitor;
  }

  /**
   * Checks the other resources, and claims them.
   *
   * @return the guard of the delay topics; empty if a stop was requested meanwhile
   * @throws ConfigurationException if the replica would strand, repeat or misdeliver messages
   */
  public Optional<OffsetGuard> admit(Installation own, RemovedTopicCheck removedTopics)
      throws InterruptedException {
    StartCheck.Verdict verdict = awaitVerdict(own);
    if (lifecycle.stopRequested()) {
      return Optional.empty();
    }
    verdict.ownership().warnings().forEach(line -> log.warn("{}", line));
    if (refusesSharedResources && !verdict.refusals().isEmpty()) {
      throw new ConfigurationException(verdict.refusals());
    }
    verdict.ownership().problems().forEach(line -> log.warn("{}", line));

    var changeCheck = new ChangeCheck(own, host.wall());
    var changes = new ChangeMonitor(changeCheck::run);
    changes.show(verdict.changes());
    watch("changes", changes::problems, pause -> changes.follow(changeCheck, pause));

    OffsetGuard offsets = guardOffsets(own);
    var replacements =
        new ReplacementMonitor(
            own,
            host.wall(),
            refusesSharedResources ? lifecycle::fail : it -> log.error("Note that {}.", it));
    if (verdict.transientFailures().isEmpty()) { // Otherwise they would prolong the wait.
      reportDowntime(own);
      replacements.check();
    }
    watch("replacements", replacements::problems, replacements::repeat);

    var removed = new ChangeMonitor(removedTopics::run);
    watch(
        "removed-topics",
        removed::problems,
        pause -> {
          removed.check(); // It can make thousands of reads, which must not delay the start.
          removed.repeat(pause);
        });
    return Optional.of(offsets);
  }

  private StartCheck.Verdict awaitVerdict(Installation own) throws InterruptedException {
    var check = new StartCheck(own, StartCheck.Caller.REPLICA, host.wall());
    Consumer<String> onWait = found -> log.info("The replica has found {}", found);
    StartCheck.Verdict verdict = check.run(onWait, lifecycle::awaitStop);
    while (!verdict.isDecided() && refusesSharedResources && !lifecycle.stopRequested()) {
      verdict.transientFailures().forEach(line -> log.error("{} Start-up keeps retrying.", line));
      verdict = check.run(onWait, lifecycle::awaitStop);
    }
    return verdict;
  }

  private void reportDowntime(Installation own) {
    var downtime = new ChangeMonitor(new DowntimeCheck(own, host.wall())::run);
    downtime.check();
    Instant end = host.wall().instant().plus(DOWNTIME_REPORT);
    lifecycle.addProblemSource(
        () -> host.wall().instant().isBefore(end) ? downtime.problems() : List.of());
  }

  private OffsetGuard guardOffsets(Installation own) throws InterruptedException {
    var warnings = new RateLimitedLogger(host.nanos(), log::warn);
    var guard =
        new OffsetGuard(
            own, StartCheck.Caller.REPLICA, host.wall(), line -> warnings.log("offsets", line));
    guard.start(lifecycle::awaitStop).forEach(line -> log.warn("{}", line));
    guard.problems().forEach(line -> log.error("{}", line));
    watch("offsets", guard::problems, guard::repeat);
    return guard;
  }

  private interface Repetition {
    void run(Pause pause) throws InterruptedException;
  }

  private void watch(String thread, Supplier<List<String>> problems, Repetition checks) {
    lifecycle.addProblemSource(problems);
    host.start(
        thread,
        () -> {
          try {
            checks.run(lifecycle::awaitStop);
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
          }
        });
  }
}
