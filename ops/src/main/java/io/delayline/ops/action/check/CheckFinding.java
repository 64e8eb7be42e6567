package io.delayline.ops.action.check;

import io.delayline.feature.installation.Findings;
import io.delayline.model.PrintableText;
import java.util.List;

/** One result of checking an installation. */
public record CheckFinding(Kind kind, String message) {
  /** Only a problem fails the check. */
  public enum Kind {
    FOUND("found"),
    WARNING("warning"),
    PROBLEM("PROBLEM");

    private final String label;

    Kind(String label) {
      this.label = label;
    }
  }

  public String line() {
    return "%-8s %s".formatted(kind.label, PrintableText.sanitize(message, Integer.MAX_VALUE));
  }

  /** Returns the last line of a report. */
  public static String summary(List<CheckFinding> findings) {
    long problems = findings.stream().filter(each -> each.kind == Kind.PROBLEM).count();
    long unchecked =
        findings.stream().filter(each -> each.line().contains(Findings.UNCHECKED)).count();
    if (problems > 0) {
      return "Problems found: " + problems;
    }
    return unchecked == 0
        ? "All is well."
        : "No problem was found. Checks that could not be made: " + unchecked;
  }
}
