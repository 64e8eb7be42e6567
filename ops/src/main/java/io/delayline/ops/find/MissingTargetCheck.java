package io.delayline.ops.find;

import io.delayline.model.DelayedMessage;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.client.TopicAdmin;
import io.delayline.ops.client.TopicScanner;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.KafkaException;

/**
 * Explains a due message that a search found neither delivered nor rejected because its target
 * topic does not exist. The relay retries such a message for {@code DELAYLINE_TARGET_GRACE}.
 *
 * @param search finds the state of a message that was read from a delay topic
 */
record MissingTargetCheck(
    DeploymentClient client, Duration scanTime, Function<DelayedMessage, FindResult> search) {
  /** The last retry, which writes the dead letter, comes some time after the grace period. */
  private static final Duration RETRY_MARGIN = Duration.ofMinutes(2);

  FindResult apply(FindResult result) {
    Instant now = Instant.now();
    String topic = result.messages().getFirst().topic();
    if (topic == null
        || result.messages().stream().noneMatch(status -> isUnexplained(status, now))
        || result.has(FindWarning.Kind.NO_KAFKA)) {
      return result;
    }
    try (TopicAdmin admin = client.topics()) {
      return admin.partitionCount(topic).isPresent() ? result : explain(result, topic, now);
    } catch (ConfigurationException | ServiceUnavailableException | KafkaException _) {
      return result; // the search has already reported the sources that it cannot read
    }
  }

  private FindResult explain(FindResult result, String topic, Instant now) {
    MessageStatus first = result.messages().getFirst();
    // Neither the table nor the id index knows a message with a very short delay.
    FindResult known =
        first.isSeen() ? result : recentlyWritten(first, now).map(search).orElse(result);
    boolean indexed = client.config().cancellation().idIndex().matches(topic);
    Duration grace = client.config().rules().targetGrace();
    List<MessageStatus> messages =
        known.messages().stream()
            .map(status -> status.isSeen() || !indexed ? asWaiting(status, grace, now) : status)
            .toList();
    boolean waiting = !messages.equals(known.messages());
    return FindResult.of(messages, known.warnings())
        .withHistory(known.history())
        .withWarnings(waiting ? List.of() : List.of(FindWarning.missingTarget(topic)));
  }

  /** Returns the status unchanged unless the message is within its grace period. */
  static MessageStatus asWaiting(MessageStatus status, Duration grace, Instant now) {
    Instant due = status.due();
    if (due == null || !isUnexplained(status, now)) {
      return status;
    }
    Instant rejectedAfter = status.written().filter(due::isBefore).orElse(due).plus(grace);
    if (now.isAfter(rejectedAfter.plus(RETRY_MARGIN))) {
      return status; // the topic may have been deleted after the delivery
    }
    return status.with(
        new MessageSearchEvidence.TargetMissing(
            Objects.requireNonNull(status.topic()), rejectedAfter, status.isSeen()));
  }

  private static boolean isUnexplained(MessageStatus status, Instant now) {
    Instant due = status.due();
    return List.of(MessageState.QUEUED, MessageState.HELD, MessageState.NOT_FOUND)
            .contains(status.state())
        && (due == null || !due.isAfter(now));
  }

  /** Scans the delay topics for the latest message with this id that can still be waiting. */
  private Optional<DelayedMessage> recentlyWritten(MessageStatus wanted, Instant now) {
    Instant since = now.minus(client.config().rules().targetGrace()).minus(RETRY_MARGIN);

    List<DelayedMessage> found = new ArrayList<>();
    client.scanDelayTopics(
        since,
        TopicScanner.ScanLimit.of(scanTime),
        record ->
            client
                .decode(record)
                .messageToDeliver()
                .filter(message -> matches(message, wanted))
                .ifPresent(found::add));
    return found.stream()
        .reduce(client.arrivals().writeOrder().laterBy(each -> RecordPosition.of(each.source())));
  }

  private static boolean matches(DelayedMessage message, MessageStatus wanted) {
    Instant due = wanted.due();
    return message.target().topic().equals(wanted.topic())
        && message.id().delayId().equals(wanted.id())
        && (due == null || due.getEpochSecond() == message.due().getEpochSecond());
  }
}
