package io.delayline.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.delayline.local.drill.AwsBatchRequest;
import io.delayline.local.drill.AwsReplies;
import io.delayline.local.drill.Fault;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the messages of standard SQS queues in the proxy, for benchmarks that need more calls per
 * second than the emulator can answer. Each call has a fixed latency, and a receive returns one to
 * three messages by default. All other calls go to the emulator.
 */
public final class InMemoryQueues implements Fault {
  private static final int MAX_RECEIVED = 3;

  /** A message until its next receive or visibility change, which replaces it. */
  private record Message(String id, String body, long sentMillis, int receives, long visibleNanos)
      implements Delayed {
    Message hiddenFor(int seconds, int newReceives) {
      long visible = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
      return new Message(id, body, sentMillis, receives + newReceives, visible);
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(visibleNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      return Long.signum(visibleNanos - ((Message) other).visibleNanos);
    }
  }

  private final Duration latency;
  private final IntSupplier receiveLimit;

  /** The current state of each message, by its id, which is also its receipt handle. */
  private final Map<String, Message> messages = new ConcurrentHashMap<>();

  /** By queue URL. Also holds outdated states, which a receive skips. */
  private final Map<String, DelayQueue<Message>> queues = new ConcurrentHashMap<>();

  public InMemoryQueues(Duration latency) {
    this(latency, () -> 1 + ThreadLocalRandom.current().nextInt(MAX_RECEIVED));
  }

  private InMemoryQueues(Duration latency, IntSupplier receiveLimit) {
    this.latency = latency;
    this.receiveLimit = receiveLimit;
  }

  /** Returns queues whose receives return as many visible messages as the caller asks for. */
  public static InMemoryQueues withFullReceives(Duration latency) {
    return new InMemoryQueues(latency, () -> Integer.MAX_VALUE);
  }

  @Override
  public Reply answer(Call call, Api api) throws InterruptedException {
    Thread.sleep(latency);
    ObjectNode request = AwsBatchRequest.json(call.body());
    String url = request.path("QueueUrl").asText();
    if (url.endsWith(".fifo")) {
      return api.answer(call);
    }
    DelayQueue<Message> queue = queues.computeIfAbsent(url, _ -> new DelayQueue<>());
    return switch (call.action()) {
      case "ReceiveMessage" -> receive(queue, request);
      case "SendMessageBatch" -> batch(request, (entry, result) -> send(queue, entry, result));
      case "DeleteMessageBatch" -> batch(request, (entry, _) -> messages.remove(handle(entry)));
      case "ChangeMessageVisibilityBatch" -> batch(request, (entry, _) -> hide(queue, entry));
      default -> api.answer(call);
    };
  }

  private static Reply batch(JsonNode request, BiConsumer<JsonNode, ObjectNode> action) {
    ObjectNode response = JsonNodeFactory.instance.objectNode();
    for (JsonNode entry : request.path("Entries")) {
      ObjectNode result = response.withArray("/Successful").addObject();
      action.accept(entry, result.put("Id", entry.path("Id").asText()));
    }
    return AwsReplies.success(response);
  }

  private void send(DelayQueue<Message> queue, JsonNode entry, ObjectNode result) {
    String body = entry.path("MessageBody").asText();
    Message message =
        new Message(UUID.randomUUID().toString(), body, System.currentTimeMillis(), 0, 0)
            .hiddenFor(entry.path("DelaySeconds").asInt(), 0);
    messages.put(message.id(), message);
    queue.add(message);
    result.put("MessageId", message.id()).put("MD5OfMessageBody", md5(body));
  }

  private void hide(DelayQueue<Message> queue, JsonNode entry) {
    int seconds = entry.path("VisibilityTimeout").asInt();
    Message hidden =
        messages.computeIfPresent(handle(entry), (_, old) -> old.hiddenFor(seconds, 0));
    if (hidden != null) {
      queue.add(hidden);
    }
  }

  private Reply receive(DelayQueue<Message> queue, JsonNode request) throws InterruptedException {
    int limit = Math.min(request.path("MaxNumberOfMessages").asInt(1), receiveLimit.getAsInt());
    int visibility = request.path("VisibilityTimeout").asInt();
    long waitNanos = TimeUnit.SECONDS.toNanos(request.path("WaitTimeSeconds").asInt());
    ObjectNode response = JsonNodeFactory.instance.objectNode();
    for (int i = 0; i < limit; i++) {
      Message message = take(queue, visibility, i == 0 ? waitNanos : 0);
      if (message == null) {
        break;
      }
      response
          .withArray("/Messages")
          .addObject()
          .put("MessageId", message.id())
          .put("ReceiptHandle", message.id())
          .put("Body", message.body())
          .put("MD5OfBody", md5(message.body()))
          .putObject("Attributes")
          .put("ApproximateReceiveCount", String.valueOf(message.receives()))
          .put("SentTimestamp", String.valueOf(message.sentMillis()));
    }
    return AwsReplies.success(response);
  }

  private @Nullable Message take(DelayQueue<Message> queue, int visibility, long waitNanos)
      throws InterruptedException {
    long deadline = System.nanoTime() + waitNanos;
    while (true) {
      Message visible = queue.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (visible == null) {
        return null;
      }
      Message hidden = visible.hiddenFor(visibility, 1);
      if (messages.replace(visible.id(), visible, hidden)) {
        queue.add(hidden);
        return hidden;
      }
    }
  }

  private static String handle(JsonNode entry) {
    return entry.path("ReceiptHandle").asText();
  }

  private static String md5(String body) {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("MD5").digest(body.getBytes(UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SQS checksums need MD5, which this JDK lacks", e);
    }
  }
}
