package io.delayline.feature.requests.intake;

import io.delayline.relay.intake.RequestProgress;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The earliest due time among the deferred records with ids that the read-ahead has passed in one
 * partition, and that polling has not reached. To bound the memory, the result can be too early,
 * but never too late. Not thread-safe.
 */
final class DeferredDueTimes {
  private static final int MAX_STEPS = 1_000;
  private static final int RESOLUTION_SECONDS = 60;

  private record Step(long lastOffset, long dueSecond) {}

  /** Both the offsets and the times ascend. */
  private final Deque<Step> steps = new ArrayDeque<>();

  /** Offsets must be added in ascending order. */
  void add(long offset, long dueSecond) {
    long due = Math.max(RequestProgress.ANY_TIME, dueSecond - dueSecond % RESOLUTION_SECONDS);
    while (!steps.isEmpty() && (steps.getLast().dueSecond() >= due || steps.size() == MAX_STEPS)) {
      due = Math.min(due, steps.removeLast().dueSecond());
    }
    steps.add(new Step(offset, due));
  }

  void removeBelow(long offset) {
    while (!steps.isEmpty() && steps.getFirst().lastOffset() < offset) {
      steps.removeFirst();
    }
  }

  /** Returns an epoch second, or {@link RequestProgress#NEVER}. */
  long earliest() {
    return steps.isEmpty() ? RequestProgress.NEVER : steps.getFirst().dueSecond();
  }
}
