package io.delayline.sim.explore;

/**
 * The result of a {@link SeededRun}.
 *
 * @param seeded whether another seed may give another result
 * @param failure what went wrong, or empty
 * @param probes JaCoCo's execution data in Base64, or empty
 */
record WorkerResult(Status status, boolean seeded, String failure, String probes) {
  enum Status {
    PASSED,
    FAILED,
    /** The test is disabled, or an assumption did not hold. */
    SKIPPED
  }

  static WorkerResult ofLostWorker(String failure) {
    return new WorkerResult(Status.FAILED, true, failure, "");
  }

  boolean failed() {
    return status == Status.FAILED;
  }
}
