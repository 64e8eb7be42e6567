package io.delayline.feature.requests.progress;

import io.delayline.model.DelayedMessage;
import io.delayline.model.TopicPatterns;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * Remembers which messages have just waited for a healthy transaction in a delay topic with a list
 * of targets. They are late by design. One thread updates it, and any may read it.
 */
public final class TransactionWaits {
  /** The messages of a whole transaction become deliverable at once, and get this long. */
  private static final Duration DELIVERY_TIME = Duration.ofMinutes(1);

  private static final Duration SPACING = Duration.ofSeconds(2);

  /** Another replica may have held a message by an older commit than this one has seen. */
  private static final long EARLIER_SECONDS = 10;

  private record Wait(List<TopicPatterns> lists, long fromSecond, long atNanos) {}

  private final Deque<Wait> recent = new ConcurrentLinkedDeque<>();

  /**
   * Takes the present state.
   *
   * @param lists the targets that wait for such a transaction
   * @param fromSecond the earliest epoch second that is held back
   */
  void update(List<TopicPatterns> lists, long fromSecond, long nanos) {
    recent.removeIf(wait -> nanos - wait.atNanos() > DELIVERY_TIME.toNanos());
    if (!lists.isEmpty()
        && (recent.isEmpty() || nanos - recent.getLast().atNanos() >= SPACING.toNanos())) {
      recent.add(new Wait(lists, fromSecond, nanos));
    }
  }

  boolean includes(DelayedMessage message) {
    return recent.stream()
        .filter(wait -> message.dueSecond() >= wait.fromSecond() - EARLIER_SECONDS)
        .flatMap(wait -> wait.lists().stream())
        .anyMatch(list -> list.matches(message.target().topic()));
  }
}
