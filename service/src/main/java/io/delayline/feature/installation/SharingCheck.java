package io.delayline.feature.installation;

import io.delayline.feature.installation.InstallationSettings.QueueSetting;
import io.delayline.feature.installation.RivalSearch.Evidence;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Finds the resources that a replica would share with another running installation. It changes
 * nothing. Not thread-safe.
 *
 * <p>A failed reading decides nothing, and is repeated. There are two exceptions, which end with a
 * warning, and apply only without a sign of another installation. A denied or malformed reading is
 * not repeated, because some permissions are optional. An installation that has run before stops
 * waiting after {@link #OUTAGE_TIME}, because it must be able to replace its replicas during an
 * outage.
 */
public final class SharingCheck {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /** Readings that fail for this long count as an outage. */
  static final Duration OUTAGE_TIME = Duration.ofSeconds(15);

  /** How long one run repeats a reading that keeps failing. */
  private static final Duration FAILURE_TIMEOUT = Duration.ofMinutes(1);

  /**
   * Selects the delay topics that are searched for other readers. Such a search examines all groups
   * of the cluster.
   */
  public enum Scope {
    UNREAD_TOPICS,
    ALL_TOPICS
  }

  /** Waits between two readings. */
  public interface Pause {
    /** Returns true if the check is no longer wanted. */
    boolean await(Duration time) throws InterruptedException;
  }

  private final Installation own;
  private final InstantSource wall;
  private final TableActivity activity;
  private final List<Question> questions = new ArrayList<>();

  public SharingCheck(Installation own, Scope scope, InstantSource wall) {
    this.own = own;
    this.wall = wall;
    this.activity = new TableActivity(wall);
    var search = new RivalSearch(own, activity, wall);
    Supplier<Set<String>> topics =
        scope == Scope.ALL_TOPICS ? own.settings()::delayTopics : own::unreadTopics;
    questions.add(new Question("uses the table", search::checkTable));
    questions.add(new Question("uses the consumer group", search::checkGroup));
    questions.add(
        new Question("reads the delay topics", seen -> search.checkTopics(topics.get(), seen)));
    if (scope == Scope.ALL_TOPICS) {
      // This call is not made at every start, because its denials would fill the audit log.
      questions.add(new Question("reads the delay topics", _ -> own.groups().requireAllVisible()));
    }
    for (QueueSetting queue : own.settings().queues()) {
      questions.add(new Question("uses the queues", seen -> search.checkQueue(queue, seen)));
    }
  }

  /**
   * Returns one problem for each shared resource, and for each necessary reading that keeps
   * failing. If a resource has another owner, the call blocks until that owner is seen to run or to
   * have stopped, which takes about one tick period.
   *
   * @param onWait is told what the check has found, if it has to wait
   */
  public Findings run(Consumer<String> onWait, Pause pause) throws InterruptedException {
    questions.forEach(Question::ask);
    Optional<Question> open = questions.stream().filter(question -> question.isOpen).findFirst();
    if (open.isPresent()) {
      onWait.accept(open.get().reasonToWait());
      if (awaitAnswers(pause) && !hasFoundRival()) {
        questions.forEach(Question::ask); // Another installation may have started during the wait.
        awaitAnswers(pause);
      }
    }
    var findings = new Findings();
    questions.forEach(question -> question.addTo(findings));
    return findings;
  }

  /** Whether the last run has neither found nor ruled out another installation. */
  public boolean isUndecided() {
    return !hasFoundRival() && questions.stream().anyMatch(question -> question.isOpen);
  }

  /**
   * Returns the tables whose resources this replica may claim. If any read has failed, the result
   * contains at most the replica's own table.
   */
  public Set<String> abandonedTables() {
    boolean isComplete = questions.stream().allMatch(question -> question.failure.isEmpty());
    return questions.stream()
        .flatMap(question -> question.evidence.abandonedTables.stream())
        .filter(table -> isComplete || table.equals(own.table().name()))
        .collect(Collectors.toSet());
  }

  private boolean hasFoundRival() {
    return questions.stream().anyMatch(question -> !question.evidence.problems.isEmpty());
  }

  /** Returns whether every question is settled. */
  private boolean awaitAnswers(Pause pause) throws InterruptedException {
    Instant earliestTimeout = wall.instant().plus(FAILURE_TIMEOUT);
    while (true) {
      List<Question> open = questions.stream().filter(question -> question.isOpen).toList();
      if (open.isEmpty()) {
        return true;
      }
      boolean hasTimedOut =
          wall.instant().isAfter(earliestTimeout)
              && open.stream().anyMatch(question -> question.hasFailedFor(FAILURE_TIMEOUT));
      if (hasTimedOut || pause.await(POLL_INTERVAL)) {
        return false;
      }
      open.forEach(Question::ask);
    }
  }

  /** The latest failure of a reading, and since when the reading has not succeeded. */
  private record FailedReading(RuntimeException cause, Instant since) {}

  /** Whether another installation uses one resource. */
  private final class Question {
    private final String text;
    private final Consumer<Evidence> reading;
    private Evidence evidence = new Evidence();
    private Optional<FailedReading> failure = Optional.empty();
    private boolean isSuspected;
    private boolean isOpen;

    Question(String use, Consumer<Evidence> reading) {
      this.text = "another installation " + use;
      this.reading = reading;
    }

    void ask() {
      Instant since = failure.map(FailedReading::since).orElseGet(wall::instant);
      evidence = new Evidence();
      try {
        reading.accept(evidence);
        failure = Optional.empty();
        isOpen = evidence.isUndecided;
        isSuspected = isOpen;
      } catch (RuntimeException e) {
        failure = Optional.of(new FailedReading(e, since));
        isSuspected = (isSuspected || evidence.isSuspicious) && !evidence.isExplained;
        boolean isOutage = Findings.isTransient(e) && hasFailedFor(OUTAGE_TIME);
        if (isOutage) {
          activity.noteOutage();
        }
        isOpen = isSuspected || (isOutage ? !mayStartDuringOutage() : Findings.isTransient(e));
      }
    }

    private boolean mayStartDuringOutage() {
      return questions.stream().noneMatch(question -> question.isSuspected) && own.hasRunBefore();
    }

    boolean hasFailedFor(Duration time) {
      return failure.filter(it -> !wall.instant().isBefore(it.since().plus(time))).isPresent();
    }

    String reasonToWait() {
      return failure
          .map(it ->
              Findings.printable(
                  "no answer yet to whether %s; retrying. Cause: %s"
                      .formatted(text, it.cause().getMessage())))
          .orElse("signs of another installation; waiting to see whether it is running");
    }

    void addTo(Findings findings) {
      evidence.problems.forEach(findings::problem);
      if (failure.isPresent() && isOpen) {
        findings.problem(
            "%s%s, so a replica with these settings does not start. Cause: %s"
                .formatted(Findings.UNCHECKED, text, failure.get().cause().getMessage()));
      } else {
        failure.ifPresent(it -> findings.failure(Findings.UNCHECKED + text, it.cause()));
      }
    }
  }
}
