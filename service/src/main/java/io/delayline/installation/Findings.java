package io.delayline.installation;

import io.delayline.model.PrintableText;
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

  private final Set<String> problems = new LinkedHashSet<>();
  private final Set<String> warnings = new LinkedHashSet<>();
  private final Map<String, String> failures = new LinkedHashMap<>();
  private boolean isChange;

  /**
   * @param question completes "Cannot check whether"
   */
  void check(String question, Runnable check) {
    attempt(UNCHECKED + question, check);
  }

  void attempt(String ifFailed, Runnable action) {
    try {
      action.run();
    } catch (RuntimeException e) { // No item that another program has written may stop a start.
      failures.put(ifFailed, printable("%s. Cause: %s".formatted(ifFailed, e.getMessage())));
    }
  }

  /** Notes that the replicas that started last had other settings. */
  void settingsHaveChanged() {
    isChange = true;
  }

  boolean isChange() {
    return isChange;
  }

  /** The checks that could not be made, without their causes, which have request ids. */
  Set<String> failedChecks() {
    return Set.copyOf(failures.keySet());
  }

  void problem(String message) {
    problems.add(printable(message));
  }

  void warning(String message) {
    warnings.add(printable(message));
  }

  /** Names come from tags, groups and items, which others can write. */
  private static String printable(String message) {
    return PrintableText.sanitize(message, 2_000);
  }

  public List<String> problems() {
    return List.copyOf(problems);
  }

  public List<String> warnings() {
    return Stream.concat(warnings.stream(), failures.values().stream()).toList();
  }
}
