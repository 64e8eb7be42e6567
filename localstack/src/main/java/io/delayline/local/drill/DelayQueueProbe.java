package io.delayline.local.drill;

import io.delayline.local.Queues;
import io.delayline.local.World;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** Reads and writes a delay queue directly, bypassing the relays. */
public final class DelayQueueProbe implements AutoCloseable {
  private static final List<QueueAttributeName> NOT_IN_FLIGHT =
      List.of(
          QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES,
          QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES_DELAYED);

  private static final List<QueueAttributeName> COUNTS =
      List.of(
          QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES,
          QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES_NOT_VISIBLE,
          QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES_DELAYED);

  private final SqsClient client;
  private final String url;

  /** Closing the probe closes the client. */
  public DelayQueueProbe(SqsClient client, String url) {
    this.client = client;
    this.url = url;
  }

  /** Creates the queue with the deployed attributes. */
  public static DelayQueueProbe create(World world, String name) {
    String url = world.queues().createDelayQueue(name);
    return new DelayQueueProbe(Queues.client(world.sqs()), url);
  }

  /** Counts visible, in-flight and delayed messages. */
  public int messages() {
    return count(COUNTS);
  }

  /** Counts visible and delayed messages. */
  public int notInFlight() {
    return count(NOT_IN_FLIGHT);
  }

  private int count(List<QueueAttributeName> kinds) {
    Map<QueueAttributeName, String> counts =
        client
            .getQueueAttributes(request -> request.queueUrl(url).attributeNames(kinds))
            .attributes();
    return counts.values().stream().mapToInt(Integer::parseInt).sum();
  }

  /** Sends an arbitrary message body to the queue. */
  public void plant(String body) {
    client.sendMessage(request -> request.queueUrl(url).messageBody(body));
  }

  @Override
  public void close() {
    client.close();
  }
}
