package io.delayline.feature.installation;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Decides whether a replica may start, for the replica itself and for {@code delayline check}. Not
 * thread-safe.
 *
 * <p>A failed reading decides nothing, and is repeated. There are two exceptions, which end with a
 * warning. A denied or malformed reading is not repeated, because some permissions are optional. An
 * installation whose resources have not changed stops waiting after {@link #OUTAGE_TIME}, because
 * it must be able to replace its replicas during an outage.
 */
public final class StartCheck {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /** Readings that fail for this long count as an outage. */
  private static final Duration OUTAGE_TIME = Duration.ofSeconds(15);

  /** How long one run repeats readings that keep failing. */
  private static final Duration FAILURE_TIMEOUT = Duration.ofMinutes(1);

  /** Who makes the check. */
  public enum Caller {
    /** Claims the table and the queues if it may start. */
    REPLICA,
    /** Changes nothing, and also looks for other readers of the topics that the group has read. */
    COMMAND
  }

  /**
   * What the check has found.
   *
   * @param ownership whether the resources are another installation's
   * @param changes what the settings leave behind; empty if the resources are another's
   * @param isDecided false if readings keep failing, so that a replica must go on waiting
   */
  public record Verdict(Findings ownership, Findings changes, boolean isDecided) {
    public List<String> refusals() {
      return Stream.concat(ownership.refusals().stream(), changes.refusals().stream()).toList();
    }

    /** Describes the readings that have failed, but may succeed later. */
    public List<String> transientFailures() {
      return Stream.of(ownership, changes).flatMap(it -> it.transientFailures().stream()).toList();
    }
  }

  private final Installation own;
  private final Caller caller;
  private final InstantSource wall;
  private final TableActivity activity;

  public StartCheck(Installation own, Caller caller, InstantSource wall) {
    this.own = own;
    this.caller = caller;
    this.wall = wall;
    this.activity = new TableActivity(wall);
  }

  /**
   * Blocks while readings fail, and for about a tick period if only the ticks can show whether
   * other replicas still run.
   *
   * @param onWait is told what the check has found, if it has to wait
   */
  public Verdict run(Consumer<String> onWait, Pause pause) throws InterruptedException {
    Optional<Instant> failingSince = Optional.empty();
    for (int attempt = 0; ; attempt++) {
      Instant now = wall.instant();
      Verdict verdict = read();
      List<String> failures = verdict.transientFailures();
      if (!verdict.refusals().isEmpty() || (verdict.isDecided() && failures.isEmpty())) {
        return new Verdict(verdict.ownership(), verdict.changes(), true);
      }
      failingSince = failures.isEmpty() ? Optional.empty() : Optional.of(failingSince.orElse(now));
      Duration failing = Duration.between(failingSince.orElse(now), wall.instant());
      if (!failures.isEmpty() && failing.compareTo(OUTAGE_TIME) >= 0) {
        activity.noteOutage();
        if (verdict.isDecided() && own.hasRunBefore()) {
          return verdict;
        }
      }
      if (attempt == 0) {
        onWait.accept(
            failures.isEmpty()
                ? "signs of another installation; waiting to see whether it is running"
                : "no answer yet; retrying. " + failures.getFirst());
      }
      if (failing.compareTo(FAILURE_TIMEOUT) >= 0 || pause.await(POLL_INTERVAL)) {
        return new Verdict(verdict.ownership(), verdict.changes(), false);
      }
    }
  }

  private Verdict read() {
    var check = new OwnershipCheck(own, activity);
    Findings ownership = check.run(caller == Caller.COMMAND);
    ownership.check(
        "the table was restored from a backup",
        () -> new ReplacementCheck(own, wall).tableRefusal().ifPresent(ownership::refusal));
    if (!ownership.refusals().isEmpty() || check.isUndecided()) {
      return new Verdict(ownership, new Findings(), !check.isUndecided());
    }
    var verdict = new Verdict(ownership, new ChangeCheck(own, wall).run(), true);
    if (caller == Caller.REPLICA
        && verdict.refusals().isEmpty()
        && verdict.transientFailures().isEmpty()) {
      new ResourceClaim(own, wall).run(check, ownership);
    }
    return verdict;
  }
}
