package io.delayline.ops.action.setup;

import static software.amazon.awssdk.services.sqs.model.QueueAttributeName.FIFO_QUEUE;
import static software.amazon.awssdk.services.sqs.model.QueueAttributeName.MAXIMUM_MESSAGE_SIZE;
import static software.amazon.awssdk.services.sqs.model.QueueAttributeName.MESSAGE_RETENTION_PERIOD;
import static software.amazon.awssdk.services.sqs.model.QueueAttributeName.SQS_MANAGED_SSE_ENABLED;
import static software.amazon.awssdk.services.sqs.model.QueueAttributeName.VISIBILITY_TIMEOUT;

import io.delayline.adapter.aws.sqs.SqsClients;
import io.delayline.adapter.aws.sqs.SqsDelayQueue;
import io.delayline.adapter.aws.sqs.SqsTickQueue;
import io.delayline.feature.journal.JournalEntry.QueueSettings;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.ConfigurationException;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.QueueDeletedRecentlyException;
import software.amazon.awssdk.services.sqs.model.QueueDoesNotExistException;

/** Creates a queue of terraform/queues.tf. None of them may have a redrive policy. */
final class QueueCreator implements ResourceCreator {
  /** The role of a queue. Its name in lower case is that of the Terraform resource. */
  enum Role {
    DELAY(1_209_600, 20),
    BURST(1_209_600, 30),
    TICKS(3_600, 300);

    private final int retentionSeconds;
    private final int visibilitySeconds;

    Role(int retentionSeconds, int visibilitySeconds) {
      this.retentionSeconds = retentionSeconds;
      this.visibilitySeconds = visibilitySeconds;
    }

    Map<QueueAttributeName, String> attributes() {
      Map<QueueAttributeName, String> attributes = new HashMap<>();
      attributes.put(MESSAGE_RETENTION_PERIOD, String.valueOf(retentionSeconds));
      attributes.put(VISIBILITY_TIMEOUT, String.valueOf(visibilitySeconds));
      attributes.put(MAXIMUM_MESSAGE_SIZE, "262144");
      attributes.put(SQS_MANAGED_SSE_ENABLED, "true");
      if (this == TICKS) {
        attributes.put(FIFO_QUEUE, "true"); // SQS rejects the attribute for a standard queue
      }
      return attributes;
    }
  }

  /** SQS refuses the name of a deleted queue for 60 s. */
  private static final int MAX_WAIT_SECONDS = 70;

  private final SqsClient sqs;
  private final ClockSkewMonitor clock;
  private final String queue;
  private final Role role;
  private final SetupCaller caller;
  private final BiFunction<String, Role, QueueTemplate> templates;
  private final Consumer<String> output;

  /**
   * @param queue a name or a URL
   */
  QueueCreator(
      SqsClient sqs,
      ClockSkewMonitor clock,
      String queue,
      Role role,
      BiFunction<String, Role, QueueTemplate> templates,
      Consumer<String> output) {
    this.sqs = sqs;
    this.clock = clock;
    this.queue = queue;
    this.role = role;
    this.templates = templates;
    this.output = output;
    this.caller = new SetupCaller(label(), sqs.serviceClientConfiguration().region().id());
  }

  @Override
  public String label() {
    return "queue " + queue;
  }

  @Override
  public boolean exists() {
    return caller.call(
        isUrl() ? "sqs:GetQueueAttributes" : "sqs:GetQueueUrl",
        () -> {
          try {
            if (isUrl()) {
              sqs.getQueueAttributes(
                  request -> request.queueUrl(queue).attributeNames(QueueAttributeName.ALL));
            } else {
              sqs.getQueueUrl(request -> request.queueName(queue));
            }
            return true;
          } catch (QueueDoesNotExistException _) {
            return false;
          }
        });
  }

  @Override
  public void create() {
    QueueTemplate template = templates.apply(queue, role);
    String url = caller.call("sqs:CreateQueue", () -> createWhenAllowed(template));
    template.warnings().forEach(warning -> output.accept("warning  " + warning));
    if (isUrl() && !accountAndName(url).equals(accountAndName(queue))) {
      throw new ConfigurationException(
          "The queue %s does not exist. These credentials belong to another account, where the queue is now %s. Use that URL in the settings, or the credentials of the other account."
              .formatted(queue, url));
    }
  }

  private String createWhenAllowed(QueueTemplate template) {
    for (int seconds = 0; ; seconds++) {
      try {
        return sqs.createQueue(request ->
                request.queueName(QueueSettings.nameOf(queue)).attributes(template.attributes()))
            .queueUrl();
      } catch (QueueDeletedRecentlyException e) {
        if (seconds == MAX_WAIT_SECONDS) {
          throw e;
        }
        if (seconds == 0) {
          output.accept(label() + ": waiting up to a minute until SQS allows the name again");
        }
        LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
      }
    }
  }

  @Override
  public List<String> validate() {
    var unread = new SimpleMeterRegistry();
    try (SqsClients clients = SqsClients.create(clock, 1, 1)) {
      return role == Role.TICKS
          ? SqsTickQueue.open(clients, queue, unread).warnings()
          : SqsDelayQueue.open(clients, queue, unread).warnings();
    }
  }

  private boolean isUrl() {
    return queue.contains("://");
  }

  /** Omits the host, of which an emulator can have several. */
  private static List<String> accountAndName(String url) {
    List<String> segments = List.of(url.split("/"));
    return segments.subList(segments.size() - 2, segments.size());
  }
}
