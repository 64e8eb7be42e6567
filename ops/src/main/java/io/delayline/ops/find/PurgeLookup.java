package io.delayline.ops.find;

import io.delayline.feature.purge.PurgeRule;
import io.delayline.model.MessageId;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.client.KnownPurges;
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
    KnownPurges purges = client.arrivals().purges();
    Optional<Instant> written = timestamp.or(status::written);
    List<String> warnings = new ArrayList<>(purges.note().stream().toList());
    for (PurgeRule rule : purges.rules().rules()) {
      if (rule.covers(topic, written.orElse(rule.writtenFrom()), id.due())
          && mayHaveWaited(status, id, rule)
          && (written.isPresent() || isWrittenIn(rule, id, warnings))) {
        return purged(result, rule, id);
      }
    }
    return written
        .filter(_ -> !isSeenWaiting(status))
        .flatMap(time -> purges.rules().findEnded(topic, time, id.due()))
        .map(rule ->
            purged(result, rule, id)
                .withNotes(
                    List.of(
                        "The purge ended at %s. The message arrives only if it was still waiting then."
                            .formatted(rule.expiresAt()))))
        .orElseGet(() -> result.withNotes(warnings));
  }

  private static FindResult purged(FindResult result, PurgeRule rule, MessageId id) {
    var evidence = new MessageSearchEvidence.Purged(rule.id(), id.due().isBefore(Instant.now()));
    return FindResult.of(List.of(result.messages().getFirst().with(evidence)), result.warnings());
  }

  private static boolean isSeenWaiting(MessageStatus status) {
    return status.state() == MessageState.PARKED
        || (status.evidence() instanceof MessageSearchEvidence.InQueue queued
            && queued.waitsForCancels());
  }

  /** A message that was due long before the purge is delivered, even if its topic has lost it. */
  private boolean mayHaveWaited(MessageStatus status, MessageId id, PurgeRule rule) {
    return isSeenWaiting(status)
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
