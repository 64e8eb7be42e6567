package io.delayline.loadtest.baseline;

import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundlePacker;
import io.delayline.local.Queues;
import io.delayline.local.World;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.DeleteMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;

/** Measures SQS throughput on a dedicated queue. */
final class SqsBaseline implements AutoCloseable {
  private static final int BATCH = 10;
  private static final int WAIT_SECONDS = 1;
  private static final int BUNDLES = 1_000;
  private static final int WARM_UP_DIVISOR = 10;

  private final int bundles;
  private final SqsClient client;
  private final String url;
  private final String body;
  private final int recordsInBundle;

  SqsBaseline(World world, BundlePacker.PackedBundle bundle, int divisor) {
    this.bundles = BUNDLES / divisor;
    this.client = Queues.client(world.sqs());
    this.url = world.queues().createDelayQueue("raw");
    this.body = BundleBase64.of(bundle.bundle());
    this.recordsInBundle = bundle.messages().size();
  }

  /** Returns records per second. */
  double sendReceiveAndDelete() {
    warmUp();
    long start = System.nanoTime();
    fill(bundles);
    long end = drain(bundles, records -> {});
    return ServiceBaselines.perSecond((long) bundles * recordsInBundle, start, end);
  }

  /** Returns the records per second that are received, produced to Kafka and deleted. */
  double drainInto(BaselineProducer broker) {
    warmUp();
    fill(bundles);
    long start = System.nanoTime();
    long end = drain(bundles, broker::produce);
    return ServiceBaselines.perSecond((long) bundles * recordsInBundle, start, end);
  }

  private void warmUp() {
    fill(bundles / WARM_UP_DIVISOR);
    drain(bundles / WARM_UP_DIVISOR, records -> {});
  }

  private void fill(int count) {
    AtomicInteger remaining = new AtomicInteger(count);
    ServiceBaselines.runConcurrently(() -> {
      for (int n = remaining.getAndAdd(-BATCH); n > 0; n = remaining.getAndAdd(-BATCH)) {
        send(Collections.nCopies(Math.min(n, BATCH), body));
      }
    });
  }

  /** Sends one batch of at most ten messages. */
  private void send(List<String> bodies) {
    List<SendMessageBatchRequestEntry> entries =
        IntStream.range(0, bodies.size())
            .mapToObj(i ->
                SendMessageBatchRequestEntry.builder()
                    .id(String.valueOf(i))
                    .messageBody(bodies.get(i))
                    .build())
            .toList();
    if (client.sendMessageBatch(request -> request.queueUrl(url).entries(entries)).hasFailed()) {
      throw new IllegalStateException("SendMessageBatch to " + url + " returned failed entries");
    }
  }

  /**
   * Receives and deletes {@code count} bundles.
   *
   * @param delivery called with the record count of each received batch, before its deletion
   * @return the {@link System#nanoTime} of the last deletion
   */
  private long drain(int count, IntConsumer delivery) {
    AtomicInteger remaining = new AtomicInteger(count);
    AtomicLong lastNanos = new AtomicLong();
    ServiceBaselines.runConcurrently(() -> {
      while (remaining.get() > 0) {
        List<Message> messages = receive();
        if (!messages.isEmpty()) {
          delivery.accept(messages.size() * recordsInBundle);
          delete(messages);
          lastNanos.accumulateAndGet(System.nanoTime(), Math::max);
          remaining.addAndGet(-messages.size());
        }
      }
    });
    return lastNanos.get();
  }

  private List<Message> receive() {
    return client
        .receiveMessage(request ->
            request.queueUrl(url).maxNumberOfMessages(BATCH).waitTimeSeconds(WAIT_SECONDS))
        .messages();
  }

  private void delete(List<Message> messages) {
    List<DeleteMessageBatchRequestEntry> entries =
        IntStream.range(0, messages.size())
            .mapToObj(i ->
                DeleteMessageBatchRequestEntry.builder()
                    .id(String.valueOf(i))
                    .receiptHandle(messages.get(i).receiptHandle())
                    .build())
            .toList();
    client.deleteMessageBatch(request -> request.queueUrl(url).entries(entries));
  }

  @Override
  public void close() {
    client.close();
  }
}
