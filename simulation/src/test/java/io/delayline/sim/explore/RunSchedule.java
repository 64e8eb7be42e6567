package io.delayline.sim.explore;

import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Decides what runs next. All workers share one schedule. */
interface RunSchedule {
  /** Returns the next run, or nothing if the worker is done. */
  Optional<SeededRun> next();

  default void finished(SeededRun run, WorkerResult result) {}

  /** Runs each method once with the seed. */
  static RunSchedule replay(List<TestMethod> methods, long seed) {
    Queue<TestMethod> remaining = new ConcurrentLinkedQueue<>(methods);
    return () -> Optional.ofNullable(remaining.poll()).map(method -> new SeededRun(method, seed));
  }
}
