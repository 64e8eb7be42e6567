package io.delayline.ops.find;

import io.delayline.feature.requests.check.CancellationCheck;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.find.MessageSearchEvidence.Absent;
import io.delayline.ops.find.MessageSearchEvidence.InQueue;
import io.delayline.ops.find.MessageSearchEvidence.QueueInference;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.ConfigurationException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.kafka.common.KafkaException;

/**
 * Explains an overdue message that waits until the replicas have read the cancels. No replica lists
 * such messages, so this is inferred: the message can be cancelled, its second is open, and a
 * replica reports a wait of its target. An open second alone proves nothing, because a watermark
 * rises only when a message needs it.
 *
 * @param watermark reads the first due second that is open, in which no such message was delivered
 * @param replicasWait throws if the replicas cannot be asked
 * @param hasIdIndex whether the id index covers the message's target
 */
record CancelWaitCheck(
    LongSupplier watermark,
    BooleanSupplier replicasWait,
    Set<String> delayTopics,
    boolean hasIdIndex,
    Instant now) {

  /**
   * @param result the result for one message
   * @param record its position, if the search began with a record or an index entry
   */
  FindResult apply(FindResult result, MessageId id, Optional<RecordPosition> record) {
    MessageStatus status = result.messages().getFirst();
    QueueInference inference =
        switch (status.evidence()) {
          case InQueue queued -> queued.inferredFrom();
          case Absent _ when record.isPresent() || !hasIdIndex -> QueueInference.DUE_TIME;
          default -> null;
        };
    if (inference == null
        || id.due().isAfter(now)
        || !canBeCancelled(id, record)
        || result.has(FindWarning.Kind.NO_KAFKA)) {
      return result;
    }
    try {
      return id.due().getEpochSecond() >= watermark.getAsLong() && replicasWait.getAsBoolean()
          ? FindResult.of(
              List.of(status.with(new InQueue(inference, true, true))), result.warnings())
          : result;
    } catch (ConfigurationException | ServiceUnavailableException | KafkaException e) {
      return result.withWarnings(
          List.of(FindWarning.unchecked("whether the message waits for unread cancels", e)));
    }
  }

  /**
   * Returns whether the relay checks this message for cancels. An id that is a position in a delay
   * topic was generated, and such a message is not checked.
   */
  private boolean canBeCancelled(MessageId id, Optional<RecordPosition> record) {
    return RecordOrigin.parse(id.delayId()).filter(at -> delayTopics.contains(at.topic())).isEmpty()
        && record.stream().allMatch(at -> CancellationCheck.allowsCancel(at.timestamp(), id.due()));
  }
}
