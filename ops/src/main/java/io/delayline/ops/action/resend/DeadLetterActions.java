package io.delayline.ops.action.resend;

import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.fact.deadletter.DeadLetterFilter;
import io.delayline.ops.fact.deadletter.DeadLetterListing;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.ops.fact.deadletter.DeadLetters;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.ops.fact.topic.RejectionForecast;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.table.Table;
import io.delayline.relay.intake.RecordReader;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Resends and dismisses an installation's dead letters.
 *
 * @param settings reads those of the replicas, once for each resend
 * @param producerCluster the cluster as a sender sees it, for predicting rejections
 */
public record DeadLetterActions(
    Supplier<SettingsTimeline> settings,
    Cluster cluster,
    Cluster producerCluster,
    Table table,
    InstantSource wall) {
  /** An unreachable partition must not hold up a resend. Enough for the largest record. */
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);

  /** How many dead letters a dismissal or its undo applies to, and how many it has changed. */
  public record DismissResult(int selected, int changed) {}

  /**
   * Resends the matching dead letters that are open, and fences any other resend. Those that the
   * relay would reject again stay open, and the withdrawn ones are dismissed.
   */
  public ResendResult resend(
      DeadLetterFilter filter, HeaderOverrides overrides, Consumer<ResendProgress> progress) {
    try (var topics = cluster.reader()) {
      RecordReader reader = topics.withTimeout(READ_TIMEOUT);
      var resend = operation(reader, overrides);
      try (var resender = DeadLetterResender.open(cluster, reader, resend.builder(), wall)) {
        // Listing after fencing sees the markers of every earlier resend.
        DeadLetterListing listing =
            new DeadLetters(cluster, resend.rules()::deadLetterTopics).find(filter);
        return resend.run(
            cluster,
            listing,
            Deadline.UNLIMITED,
            (plan, precondition) -> {
              // The withdrawn ones go first, so that the progress counts only those that arrive.
              Map<RecordOrigin, String> errors = new LinkedHashMap<>();
              List<PlannedResend> withdrawn =
                  plan.stream().filter(PlannedResend::isWithdrawn).toList();
              errors.putAll(resender.send(withdrawn, precondition, _ -> {}));
              List<PlannedResend> others =
                  plan.stream().filter(each -> !each.isWithdrawn()).toList();
              errors.putAll(resender.send(others, precondition, progress));
              return errors;
            });
      }
    }
  }

  /**
   * Predicts the result of {@link #resend}. A warning says what could not be checked.
   *
   * @param limit the time after which no further dead letter is checked
   */
  public ResendResult dryRun(DeadLetterListing listing, HeaderOverrides overrides, Duration limit) {
    try (var reader = cluster.reader()) {
      return operation(reader.withTimeout(READ_TIMEOUT), overrides)
          .run(cluster, listing, limit, (_, _) -> Map.of())
          .withNothingSent();
    } catch (ConfigurationException | ServiceUnavailableException e) {
      return ResendResult.unchecked(listing)
          .withWarnings(
              List.of("It is not known whether the relay would reject them. " + e.getMessage()));
    }
  }

  private ResendOperation operation(RecordReader reader, HeaderOverrides overrides) {
    SettingsTimeline rules = settings.get();
    return new ResendOperation(
        table, wall, RejectionForecast.of(rules, producerCluster), rules, reader, overrides);
  }

  /** Dismisses the open dead letters of a listing, or reopens its dismissed ones. */
  public DismissResult dismiss(DeadLetterListing listing, boolean undo) {
    List<DeadLetterMetadata> letters = listing.toDismiss(undo);
    if (!letters.isEmpty()) {
      cluster.produce(
          letters.stream().map(letter -> MarkerRecords.dismissalOf(letter, undo)).toList());
    }
    return new DismissResult(letters.size(), letters.size());
  }
}
