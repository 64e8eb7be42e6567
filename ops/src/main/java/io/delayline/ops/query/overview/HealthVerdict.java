package io.delayline.ops.query.overview;

import java.util.List;

/**
 * The health of an installation.
 *
 * @param reasons the most severe first
 */
record HealthVerdict(Level level, List<Reason> reasons) {

  /** In ascending severity. */
  enum Level {
    HEALTHY,
    /** Nothing is wrong so far, but a source has yet to respond. */
    CHECKING,
    WARNING,
    CRITICAL
  }

  /**
   * One finding.
   *
   * @param runbook the name of a page in ops/runbooks
   */
  record Reason(Level level, String text, String runbook) {}
}
