package io.delayline.ops.find;

import io.delayline.feature.purge.InvalidPurgeRulesException;
import io.delayline.feature.purge.PurgeRule;
import io.delayline.model.MessageId;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.purge.PurgeRange;
import io.delayline.ops.purge.WrittenRangeScan;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;

/** Applies the purge rules to a message that a search found neither delivered nor rejected. */
record PurgeLookup(DeploymentClient client, Duration scanTime) {
  private static final List<MessageState> UNFINISHED =
      List.of(
          MessageState.PLANNED,
          MessageState.PARKED,
          MessageState.QUEUED,
          MessageState.HELD,
          MessageState.NOT_FOUND);

  /**
   * @param result the result for one message
   * @param timestamp its record's timestamp, if the search began with a record or an index entry
   */
  FindResult apply(FindResult result, String topic, MessageId id, Optional<Instant> timestamp) {
    MessageStatus status = result.messages().getFirst();
    if (!UNFINISHED.contains(status.state())) {
      return result;
    }
    List<PurgeRule> rules;
    try {
      rules = client.table().purges().read().rules();
    } catch (InvalidPurgeRulesException e) {
      return result.with(List.of(), List.of("Could not check the purges: " + e.getMessage()));
    }
    Optional<Instant> written = timestamp.or(status::written);
    List<String> warnings = new ArrayList<>();
    for (PurgeRule rule : rules) {
      if (rule.covers(topic, written.orElse(rule.writtenFrom()), id.due())
          && mayHaveWaited(status, id, rule)
          && (written.isPresent() || isWrittenIn(rule, id, warnings))) {
        var evidence =
            new MessageSearchEvidence.Purged(rule.id(), id.due().isBefore(Instant.now()));
        return FindResult.of(List.of(status.with(evidence)), result.warnings());
      }
    }
    return result.with(List.of(), warnings);
  }

  /** A message that was due long before the purge is delivered, even if its topic has lost it. */
  private boolean mayHaveWaited(MessageStatus status, MessageId id, PurgeRule rule) {
    return status.state() == MessageState.PARKED
        || (status.evidence() instanceof MessageSearchEvidence.InQueue queued
            && queued.waitsForCancels())
        || id.due().plus(client.config().rules().targetGrace()).isAfter(rule.createdAt());
  }

  /** Only the delay topic has the timestamp of a message that is neither parked nor indexed. */
  private boolean isWrittenIn(PurgeRule rule, MessageId id, List<String> warnings) {
    List<MessageId> found = new ArrayList<>();
    boolean certain;
    try {
      var coverage =
          new WrittenRangeScan(client, PurgeRange.of(rule), scanTime)
              .run(message -> {
                if (message.id().delayId().equals(id.delayId())
                    && message.dueSecond() == id.due().getEpochSecond()) {
                  found.add(message.id());
                }
              });
      certain = coverage.complete() && !coverage.mayBeDeleted();
    } catch (ConfigurationException | ServiceUnavailableException | KafkaException _) {
      certain = false;
    }
    if (!certain) {
      warnings.add(
          "Purge %s drops the message if it was written from %s to %s."
              .formatted(rule.id(), rule.writtenFrom(), rule.writtenTo()));
    }
    return !found.isEmpty();
  }
}
