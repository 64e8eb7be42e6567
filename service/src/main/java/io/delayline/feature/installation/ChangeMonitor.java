package io.delayline.feature.installation;

import io.delayline.runtime.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs and shows what a check of the settings finds. It repeats the check while there is a problem
 * or a transient failure, and while a change is deployed, because the old replicas still store
 * messages under the former settings.
 */
public final class ChangeMonitor {
  private static final Logger log = LoggerFactory.getLogger(ChangeMonitor.class);

  private static final Backoff PAUSES = new Backoff(Duration.ofSeconds(30), Duration.ofMinutes(10));

  /** The number of checks after a change of the settings. They span about 15 minutes. */
  private static final int CHECKS_DURING_DEPLOYMENT = 5;

  private static final Duration JOURNAL_INTERVAL = Duration.ofMinutes(2);

  private final Supplier<Findings> check;
  private Set<String> failedChecks = Set.of();
  private boolean isFirst = true;
  private boolean isDeployingChange;
  private volatile Findings latest = new Findings();

  public ChangeMonitor(Supplier<Findings> check) {
    this.check = check;
  }

  /** Makes one check. Calls must not overlap. */
  public void check() {
    show(check.get());
  }

  /** Takes the result of a check that was already made. */
  public void show(Findings findings) {
    boolean isIncomplete =
        findings.hasTransientFailure() || !failedChecks.containsAll(findings.failedChecks());
    if (isFirst || isIncomplete || latest.hasTransientFailure()) {
      findings.warnings().forEach(line -> log.warn("{}", line));
    }
    findings.problems().forEach(line -> log.error("{}", line));
    if (isIncomplete && !latest.problems().isEmpty()) {
      findings.keepProblemsOf(latest); // A failed check does not show that its problem is over.
    } else if (!findings.hasTransientFailure()) {
      failedChecks = findings.failedChecks();
    }
    latest = findings;
    isFirst = false;
    // A failure can hide a change, which later checks miss because this replica has recorded it.
    isDeployingChange |= findings.isChange() || findings.hasTransientFailure();
  }

  /** Blocks while further checks are needed. */
  public void repeat(Pause pause) throws InterruptedException {
    for (int i = 1;
        (isDeployingChange && i <= CHECKS_DURING_DEPLOYMENT)
            || !problems().isEmpty()
            || latest.hasTransientFailure();
        i++) {
      if (pause.await(PAUSES.delay(i))) {
        return;
      }
      check();
    }
  }

  /**
   * Like {@link #repeat}, but blocks until the stop. It checks again whenever the journal has
   * returned to these settings, because an abandoned deployment can leave messages behind.
   */
  public void follow(ChangeCheck changes, Pause pause) throws InterruptedException {
    Optional<Instant> checked = Optional.empty();
    repeat(pause);
    while (!pause.await(JOURNAL_INTERVAL)) {
      Optional<Instant> since = latestSince(changes);
      if (since.isPresent() && !since.equals(checked)) {
        checked = since;
        isDeployingChange = false;
        check();
        repeat(pause);
      }
    }
  }

  private static Optional<Instant> latestSince(ChangeCheck changes) {
    try {
      return changes.latestSince();
    } catch (RuntimeException e) { // The entry may be of a later release.
      log.debug("Reading the recorded settings failed", e);
      return Optional.empty();
    }
  }

  /** Returns the problems that the latest check has found. Thread-safe. */
  public List<String> problems() {
    return latest.problems();
  }
}
