package io.delayline.ops.action.change;

import io.delayline.ops.fact.id.TypingMistakes;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The changes that the commands and the console make to waiting messages.
 *
 * @param timeout how long to wait for a replica's decision
 * @param progress receives a short status whenever that changes
 */
public record CancelAndRescheduleService(
    ChangeSources sources, Duration timeout, Consumer<String> progress) {
  /**
   * Cancels the pending messages with this id, and stops its series.
   *
   * @param due selects one message or occurrence, to the second; null for all, which needs the id
   *     index
   */
  public ChangeResult cancel(String topic, String id, @Nullable Instant due) {
    return explained(topic, id, new MessageCanceller(sender()).cancel(topic, id, due));
  }

  /**
   * Like a cancel by id, but changes nothing unless the id has a series that has not ended. If the
   * relay no longer accepts requests for the target, this stops the series in the table.
   */
  public ChangeResult stopSeries(String topic, String id) {
    return explained(topic, id, new SeriesCanceller(sender()).stop(topic, id));
  }

  /**
   * Replaces the pending message with this id by a copy that is due at {@code newDue}.
   *
   * @param due as for {@link #cancel}
   */
  public ChangeResult reschedule(String topic, String id, @Nullable Instant due, Instant newDue) {
    return explained(
        topic, id, new MessageRescheduler(sender()).reschedule(topic, id, due, newDue));
  }

  private ChangeResult explained(String topic, String id, ChangeResult result) {
    return result.isUnknown()
        ? result.withCauses(TypingMistakes.in(sources.cluster(), topic, id))
        : result;
  }

  private ChangeRequestSender sender() {
    return new ChangeRequestSender(sources, timeout, progress);
  }
}
