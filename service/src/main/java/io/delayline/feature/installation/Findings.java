package io.delayline.feature.installation;

import io.delayline.feature.purge.InvalidPurgeRulesException;
import io.delayline.feature.requests.marker.UnreadablePackException;
import io.delayline.model.CallRefusedException;
import io.delayline.model.PrintableText;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.checkpoint.InvalidCheckpointException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Collects the results of checks. A check that cannot be made becomes a warning. */
public final class Findings {
  /** Starts the warning for a check that could not be made. */
  public static final String UNCHECKED = "Cannot check whether ";

  /** Each problem, and the question that it answers. */
  private final Map<String, String> problems = new LinkedHashMap<>();

  private final Set<String> refusals = new LinkedHashSet<>();
  private final Set<String> warnings = new LinkedHashSet<>();
  private final Map<String, String> failures = new LinkedHashMap<>();
  private String currentQuestion = "";
  private final Set<String> transientFailures = new LinkedHashSet<>();
  private boolean isChange;

  /**
   * @param question completes "Cannot check whether"
   */
  void check(String question, Runnable check) {
    String outer = currentQuestion;
    currentQuestion = question;
    attempt(UNCHECKED + question, check);
    currentQuestion = outer;
  }

  void attempt(String ifFailed, Runnable action) {
    try {
      action.run();
    } catch (RuntimeException e) {
      // A malformed item from another program must not prevent the replica from starting.
      failure(ifFailed, e);
    }
  }

  private void failure(String consequence, RuntimeException cause) {
    String text = printable("%s. Cause: %s".formatted(consequence, cause.getMessage()));
    failures.put(consequence, text);
    if (isTransient(cause)) {
      transientFailures.add(text);
    }
  }

  /**
   * Returns whether a failed read can succeed later by itself. A denied call or a malformed item
   * needs an operator.
   */
  static boolean isTransient(RuntimeException failure) {
    return switch (failure) {
      case CallRefusedException _,
          InvalidCheckpointException _,
          InvalidPurgeRulesException _,
          UnreadablePackException _ ->
          false;
      default -> failure instanceof ServiceUnavailableException;
    };
  }

  boolean hasTransientFailure() {
    return !transientFailures.isEmpty();
  }

  List<String> transientFailures() {
    return List.copyOf(transientFailures);
  }

  /** Adds an earlier run's problems, unless this run has found problems for the same question. */
  void keepProblemsOf(Findings earlier) {
    Set<String> answered = Set.copyOf(problems.values());
    earlier.problems.forEach((problem, question) -> {
      if (!answered.contains(question)) {
        problems.put(problem, question);
      }
    });
  }

  /** Notes that the replicas that started last had other settings. */
  void settingsHaveChanged() {
    isChange = true;
  }

  boolean isChange() {
    return isChange;
  }

  /**
   * Returns the checks that could not be made. The causes are omitted, because their request ids
   * differ in every run.
   */
  Set<String> failedChecks() {
    return Set.copyOf(failures.keySet());
  }

  void problem(String message) {
    problems.put(printable(message), currentQuestion);
  }

  /** Adds a problem with which a replica does not start. */
  void refusal(String message) {
    problem(message);
    refusals.add(printable(message));
  }

  List<String> refusals() {
    return List.copyOf(refusals);
  }

  void warning(String message) {
    warnings.add(printable(message));
  }

  /**
   * Sanitizes a message, because it can contain names from tags, groups and items that others can
   * write.
   */
  static String printable(String message) {
    return PrintableText.sanitize(message, 2_000);
  }

  public List<String> problems() {
    return List.copyOf(problems.keySet());
  }

  public List<String> warnings() {
    return Stream.concat(warnings.stream(), failures.values().stream()).toList();
  }
}
