package io.delayline.local.drill;

import java.util.ArrayList;
import java.util.List;

/**
 * The result of comparing sent and delivered records.
 *
 * @param sent records that must be delivered
 * @param once records delivered exactly once
 * @param lost ids never delivered
 * @param early ids delivered at least once before their due time
 * @param altered ids delivered with a different key or value
 * @param unasked ids delivered but not expected
 * @param timelyCancels further records, which were cancelled in time
 * @param revived ids delivered despite a timely cancel
 * @param duplicates deliveries after the first of each record
 * @param lateness time from due to first delivery
 * @param latenessWithIds the same for the records with a {@code delay-id}, which wait for cancels
 */
public record Verdict(
    int sent,
    int once,
    List<String> lost,
    List<String> early,
    List<String> altered,
    List<String> unasked,
    int timelyCancels,
    List<String> revived,
    long duplicates,
    Lateness lateness,
    Lateness latenessWithIds) {

  /** Describes each violation of the guarantees that must hold under any failure. */
  public List<String> broken() {
    List<String> violations = new ArrayList<>();
    addViolation(sent == 0 ? List.of("") : List.of(), "nothing was sent", violations);
    addViolation(lost, "lost", violations);
    addViolation(early, "early", violations);
    addViolation(altered, "altered", violations);
    addViolation(unasked, "unexpected", violations);
    addViolation(revived, "delivered despite a timely cancel", violations);
    return violations;
  }

  private static void addViolation(List<String> ids, String label, List<String> violations) {
    if (!ids.isEmpty()) {
      violations.add(label + ": " + ids);
    }
  }

  /** Fails if nothing was sent, or any record was lost, early, altered, unexpected or revived. */
  public void assertPromisesKept() {
    List<String> violations = broken();
    if (!violations.isEmpty()) {
      throw new AssertionError(violations + "; " + this);
    }
  }

  /** For runs without failures, in which duplicates are not allowed either. */
  public void assertNoDuplicates() {
    if (duplicates > 0) {
      throw new AssertionError("There are duplicates: " + this);
    }
  }

  @Override
  public String toString() {
    return "%d sent, %d delivered once, %d duplicates, %d lost, %d early, %d altered, %s, with ids %d ms"
        .formatted(
            sent,
            once,
            duplicates,
            lost.size(),
            early.size(),
            altered.size(),
            lateness,
            latenessWithIds.max());
  }
}
