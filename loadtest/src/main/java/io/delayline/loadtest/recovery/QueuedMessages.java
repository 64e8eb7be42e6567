package io.delayline.loadtest.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.NewerBundleVersionException;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.local.drill.Fault;
import io.delayline.model.DelayedMessage;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Notes the ids of the messages that a replica sends to the delay queue. Thread-safe. */
final class QueuedMessages implements Fault {
  private static final JsonMapper JSON = new JsonMapper();
  private static final int OK = 200;

  private final BundleCodec codec = new BundleCodec();
  private final Set<String> ids = new HashSet<>();
  private long duplicates;
  private long firstNanos;
  private long lastNanos;

  @Override
  public Reply answer(Call call, Api api) throws InterruptedException {
    Reply reply = api.answer(call);
    if (call.action().equals("SendMessageBatch") && reply.status() == OK) {
      try {
        List<String> accepted =
            JSON.readTree(reply.body()).path("Successful").findValuesAsText("Id");
        for (JsonNode entry : JSON.readTree(call.body()).path("Entries")) {
          if (accepted.contains(entry.path("Id").asText())) {
            add(codec.decode(BundleBase64.parse(entry.path("MessageBody").asText())));
          }
        }
      } catch (IOException | UnreadableBundleException | NewerBundleVersionException e) {
        throw new IllegalStateException("Cannot decode a message of the delay queue", e);
      }
    }
    return reply;
  }

  private synchronized void add(List<DelayedMessage> messages) {
    long now = System.nanoTime();
    firstNanos = ids.isEmpty() ? now : firstNanos;
    for (DelayedMessage message : messages) {
      if (ids.add(message.id().toString())) {
        lastNanos = now;
      } else {
        duplicates++;
      }
    }
  }

  synchronized boolean contains(String delayedId) {
    return ids.contains(delayedId);
  }

  synchronized int count() {
    return ids.size();
  }

  synchronized long duplicates() {
    return duplicates;
  }

  synchronized long firstNanos() {
    return firstNanos;
  }

  /** The time of the last send of a message that was not a duplicate. */
  synchronized long lastNanos() {
    return lastNanos;
  }
}
