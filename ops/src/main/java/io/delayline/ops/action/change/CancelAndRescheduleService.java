package io.delayline.ops.action.change;

import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.fact.id.TypingMistakes;
import io.delayline.ops.fact.settings.ReplicaRules;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The changes that the commands and the console make to waiting messages.
 *
 * @param timeout how long to wait for a replica's decision
 * @param progress receives a short status whenever that changes
 */
public record CancelAndRescheduleService(
    DeploymentClient client, Duration timeout, Consumer<String> progress) {
  /** Makes a change, which is checked against the {@link ReplicaRules}. */
  public static ChangeResult run(
      DeploymentClient client,
      Duration timeout,
      Function<CancelAndRescheduleService, ChangeResult> change) {
    return run(client, timeout, _ -> {}, change);
  }

  /** Like {@link #run(DeploymentClient, Duration, Function)}, and reports the progress. */
  public static <T> T run(
      DeploymentClient client,
      Duration timeout,
      Consumer<String> progress,
      Function<CancelAndRescheduleService, T> change) {
    try (var rules = ReplicaRules.forRequests(() -> ReplicaRules.read(client))) {
      return change.apply(new CancelAndRescheduleService(rules.client(), timeout, progress));
    }
  }

  /**
   * Cancels the pending messages with this id, and stops its series.
   *
   * @param due selects one message or occurrence, to the second; null for all, which needs the id
   *     index
   */
  public ChangeResult cancel(String topic, String id, @Nullable Instant due) {
    return explained(topic, id, new MessageCanceller(sender(client)).cancel(topic, id, due));
  }

  /**
   * Like a cancel by id, but changes nothing unless the id has a series that has not ended. If the
   * relay no longer accepts requests for the target, this stops the series in the table.
   */
  public ChangeResult stopSeries(String topic, String id) {
    return explained(topic, id, new SeriesCanceller(sender(client)).stop(topic, id));
  }

  /**
   * Replaces the pending message with this id by a copy that is due at {@code newDue}.
   *
   * @param due as for {@link #cancel}
   */
  public ChangeResult reschedule(String topic, String id, @Nullable Instant due, Instant newDue) {
    return explained(
        topic, id, new MessageRescheduler(sender(client)).reschedule(topic, id, due, newDue));
  }

  /**
   * Cancels every id of a list, which has one id on each line.
   *
   * @throws IllegalArgumentException if a line is bad; nothing is cancelled then
   */
  public ListCancelResult cancelList(String topic, InputStream list, boolean dryRun) {
    client.outlastOutages();
    try (DeploymentClient shared = client.withMarkerSnapshot()) {
      return new ListCanceller(sender(shared), topic).cancel(list, dryRun);
    }
  }

  private ChangeResult explained(String topic, String id, ChangeResult result) {
    return result.isUnknown()
        ? result.withCauses(TypingMistakes.in(client.ports().cluster(), topic, id))
        : result;
  }

  private ChangeRequestSender sender(DeploymentClient through) {
    return new ChangeRequestSender(through, timeout, progress, new RequestSpacing());
  }
}
