package io.delayline.ops.change;

import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.client.ReplicaRules;
import io.delayline.ops.find.FindOptions;
import io.delayline.ops.find.FindResult;
import io.delayline.ops.find.MessageFinder;
import io.delayline.ops.find.MessageSearchEvidence;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The changes that the commands and the console make to waiting messages.
 *
 * @param timeout how long to wait for a replica's decision
 */
public record CancelAndRescheduleService(DeploymentClient client, Duration timeout) {
  /** Makes a change, which is checked against the {@link ReplicaRules}. */
  public static ChangeResult run(
      DeploymentClient client,
      Duration timeout,
      Function<CancelAndRescheduleService, ChangeResult> change) {
    try (var rules = ReplicaRules.read(client)) {
      return change.apply(new CancelAndRescheduleService(rules.client(), timeout));
    }
  }

  /**
   * Cancels the pending messages with this id, and stops its series.
   *
   * @param due selects one message or occurrence, to the second; null for all, which needs the id
   *     index
   */
  public ChangeResult cancel(String topic, String id, @Nullable Instant due) {
    ChangeResult result = new MessageCanceller(client, timeout).cancel(topic, id, due);
    return due == null ? result : withEarlierMove(topic, result);
  }

  /**
   * Like a cancel by id, but changes nothing unless the id has a series that has not ended. If the
   * relay no longer accepts requests for the target, this stops the series in the table.
   */
  public ChangeResult stopSeries(String topic, String id) {
    return new SeriesCanceller(client, timeout).stop(topic, id);
  }

  /**
   * Replaces the pending messages with this id by a copy of the latest, due at {@code newDue}.
   *
   * @param due as for {@link #cancel}
   */
  public ChangeResult reschedule(String topic, String id, @Nullable Instant due, Instant newDue) {
    ChangeResult result =
        new MessageRescheduler(client, timeout).reschedule(topic, id, due, newDue);
    return due == null ? result : withEarlierMove(topic, result);
  }

  /** A move leaves the same marker as a cancel, but its message still arrives. */
  private ChangeResult withEarlierMove(String topic, ChangeResult result) {
    if (!result.alreadyCancelled()) {
      return result;
    }
    ChangeResult.AffectedMessage message = result.messages().getFirst();
    var finder = new MessageFinder(client, new FindOptions(false, false, false, null, timeout));
    FindResult found = finder.findById(topic, message.id(), message.due());
    return found.messages().getFirst().evidence() instanceof MessageSearchEvidence.Moved moved
        ? ChangeResult.movedEarlier(result.request(), message.due(), moved.movedTo())
        : result;
  }
}
