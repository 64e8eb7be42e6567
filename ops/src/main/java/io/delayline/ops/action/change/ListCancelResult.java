package io.delayline.ops.action.change;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of cancelling a list of ids.
 *
 * @param dryRun whether the results are only predicted
 * @param duplicates the number of lines that repeat an id
 * @param results one for each distinct id, in the order of the list
 */
public record ListCancelResult(
    String topic, boolean dryRun, int duplicates, List<String> warnings, List<IdResult> results) {
  /** In JSON, this is the result of a single cancel with an additional {@code id}. */
  public record IdResult(String id, @JsonUnwrapped ChangeResult result) {
    /**
     * Also returns true for an id that was cancelled earlier, so that an interrupted command can be
     * repeated.
     */
    public boolean succeeded() {
      return result.outcome().isSuccess() || result.alreadyCancelled();
    }
  }

  /** Returns the number of ids for each {@link ChangeResult#label} that a cancel can have. */
  @JsonProperty
  public Map<String, Integer> counts() {
    Map<String, Integer> counts = new LinkedHashMap<>();
    counts.put(ChangeOutcome.CANCELLED.name(), 0);
    counts.put(ChangeResult.ALREADY_CANCELLED, 0);
    EnumSet.complementOf(EnumSet.of(ChangeOutcome.MOVED))
        .forEach(outcome -> counts.put(outcome.name(), 0));
    results.forEach(each -> counts.merge(each.result().label(), 1, Integer::sum));
    return counts;
  }
}
