package io.delayline.ops.source;

import io.delayline.adapter.aws.sqs.QueueAttributes;
import io.delayline.adapter.aws.sqs.SqsClients;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.Optional;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/**
 * The approximate message counts that SQS reports for a queue.
 *
 * @param delayed messages whose delay has not ended
 * @param visible messages that wait for a receiver
 * @param inFlight messages that were received but not yet deleted
 */
public record QueueDepth(int delayed, int visible, int inFlight) {
  /** Healthy replicas leave fewer bundles waiting. */
  public static final int MAX_VISIBLE_BUNDLES = 1_000;

  /**
   * Returns how late deliveries may be, if the queue suggests that they are. Healthy replicas hold
   * more due bundles than they leave. SQS does not tell the age, so a large backlog may be old.
   */
  public Optional<Duration> lateness() {
    if (visible > MAX_VISIBLE_BUNDLES) {
      return Optional.of(Duration.ofHours(1));
    }
    return Optional.of(Duration.ZERO).filter(_ -> visible > 0 && visible >= inFlight);
  }

  /**
   * Reads the counts without receiving any message.
   *
   * @param queue a queue name or URL
   * @throws io.delayline.runtime.ConfigurationException if the queue is missing or access is denied
   * @throws io.delayline.model.ServiceUnavailableException if SQS is unavailable
   */
  static QueueDepth read(SqsClients clients, String queue) {
    var attributes = QueueAttributes.fetch(clients, new SimpleMeterRegistry(), queue);
    return new QueueDepth(
        attributes.number(QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES_DELAYED).orElse(0),
        attributes.number(QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES).orElse(0),
        attributes.number(QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES_NOT_VISIBLE).orElse(0));
  }
}
