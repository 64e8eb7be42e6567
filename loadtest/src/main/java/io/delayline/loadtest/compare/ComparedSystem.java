package io.delayline.loadtest.compare;

import io.delayline.loadtest.drill.ReleasedJar;
import io.delayline.loadtest.result.RunResult;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A running system that takes part in a comparison. */
interface ComparedSystem extends AutoCloseable {
  /** The names that {@code --with} accepts. */
  enum SystemName {
    DELAYLINE,
    RELEASED,
    PRODUCER,
    ARTEMIS;

    @Override
    public String toString() {
      return this == RELEASED ? ReleasedJar.VERSION : name().toLowerCase(Locale.ROOT);
    }
  }

  /** Returns the result of the workload, followed by that of the side traffic if any was sent. */
  List<RunResult> run(ComparisonScenario scenario);

  /** Replaces the replica with a new one. Other systems keep running. */
  default void restart() {}

  /** The process that schedules the records; empty if this JVM does. */
  Optional<ProcessHandle> process();

  @Override
  void close();
}
