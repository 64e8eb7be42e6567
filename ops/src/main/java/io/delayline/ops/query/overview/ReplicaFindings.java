package io.delayline.ops.query.overview;

import io.delayline.ops.query.overview.HealthVerdict.Level;
import io.delayline.ops.query.overview.HealthVerdict.Reason;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Merges the findings that several replicas share, which a failing service causes on them all. */
final class ReplicaFindings {
  private static final int MAX_NAMED = 3;

  /** What differs between two reports of one problem: durations, request ids and the last error. */
  private static final Pattern DETAILS =
      Pattern.compile("-?\\b\\d[\\d,.]* (?:ms|s)\\b| Cause: .*", Pattern.DOTALL);

  private record Kind(Level level, String runbook, String text) {}

  /** One report of a kind, and every replica that made one, starting with its author. */
  private record Finding(String text, Set<String> addresses) {}

  private static final Kind CANCEL_WAIT = new Kind(Level.WARNING, "cancel-wait", "");

  private final Map<Kind, Finding> findings = new LinkedHashMap<>();
  private long longestWaitSeconds = -1;

  /**
   * @param text one replica's finding, in sentences
   */
  void add(Level level, String runbook, String address, String text) {
    var kind = new Kind(level, runbook, DETAILS.matcher(text.replace(address, "")).replaceAll(""));
    findings
        .computeIfAbsent(kind, _ -> new Finding(text, new LinkedHashSet<>()))
        .addresses()
        .add(address);
  }

  /**
   * Keeps only the report of the longest wait. The replicas read the same consumer group at
   * different moments, so they name different partitions and targets for one wait.
   */
  void addCancelWait(String address, String text, long seconds) {
    var report = new Finding(text, new LinkedHashSet<>(List.of(address)));
    boolean isLongest = seconds > longestWaitSeconds;
    longestWaitSeconds = Math.max(longestWaitSeconds, seconds);
    findings.merge(
        CANCEL_WAIT, report, (known, _) -> isLongest ? join(report, known) : join(known, report));
  }

  private static Finding join(Finding shown, Finding other) {
    shown.addresses().addAll(other.addresses());
    return shown;
  }

  List<Reason> reasons() {
    return findings.entrySet().stream()
        .map(each ->
            new Reason(each.getKey().level(), describe(each.getValue()), each.getKey().runbook()))
        .toList();
  }

  private static String describe(Finding finding) {
    List<String> others = finding.addresses().stream().skip(1).toList();
    if (others.isEmpty()) {
      return finding.text();
    }
    String names =
        others.size() > MAX_NAMED ? others.size() + " more replicas" : String.join(", ", others);
    return "%s (Also on %s.)".formatted(finding.text(), names);
  }
}
