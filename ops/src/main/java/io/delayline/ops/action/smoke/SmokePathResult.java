package io.delayline.ops.action.smoke;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of testing one path.
 *
 * @param expected the number of records that had to arrive
 * @param arrived the number of those that arrived, without duplicates
 * @param maxLatenessMs null if no record was delivered
 * @param problems empty if the path works
 */
public record SmokePathResult(
    String path, int expected, int arrived, @Nullable Long maxLatenessMs, List<String> problems) {
  public boolean passed() {
    return problems.isEmpty();
  }
}
