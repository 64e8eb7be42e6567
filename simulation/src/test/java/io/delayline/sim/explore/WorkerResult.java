package io.delayline.sim.explore;

import java.util.Map;

/**
 * The result of a {@link SeededRun}.
 *
 * @param seeded whether another seed may give another result
 * @param failure what went wrong, or empty
 * @param observations what the test has reported as true or false of this run
 * @param probes JaCoCo's execution data in Base64, or empty
 */
record WorkerResult(
    Status status,
    boolean seeded,
    String failure,
    Map<String, Boolean> observations,
    String probes) {
  enum Status {
    PASSED,
    FAILED,
    /** The test is disabled, or an assumption did not hold. */
    SKIPPED
  }

  static WorkerResult ofLostWorker(String failure) {
    return new WorkerResult(Status.FAILED, true, failure, Map.of(), "");
  }

  boolean failed() {
    return status == Status.FAILED;
  }
}
