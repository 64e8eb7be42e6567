package io.delayline.feature.warmup;

import io.delayline.codec.BatchSplitter;
import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SendOutcome;
import io.delayline.model.SourceRecord;
import io.delayline.relay.queue.DelayQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * The delay queue of the warm-up, which holds synthetic records in memory. They vary as real ones
 * do, because compiled code is discarded when it meets a case that it has not seen.
 */
public final class WarmUpQueue implements DelayQueue {
  private static final int RECORDS_PER_BUNDLE = 50;
  private static final int MAX_VALUE_BYTES = 1_200;

  private final BlockingQueue<ReceivedMessage> visible = new LinkedBlockingQueue<>();
  private final BlockingQueue<ReceivedMessage> returned = new LinkedBlockingQueue<>();
  private final Map<String, ReceivedMessage> undeleted = new ConcurrentHashMap<>();
  private final BundleCodec codec = new BundleCodec();
  private final AtomicInteger ids = new AtomicInteger();
  private final Random random = new Random(0);
  private long offset;

  /** Adds records for one target. Only one thread may call this. */
  public void add(int records, String topic, Instant due) {
    for (int added = 0; added < records; added += RECORDS_PER_BUNDLE) {
      boolean compressible = random.nextBoolean();
      List<DelayedMessage> messages =
          Stream.generate(() -> message(topic, due, compressible))
              .limit(RECORDS_PER_BUNDLE)
              .toList();
      Bundle bundle = Bundle.of(List.of(codec.encode(messages).bytes()));
      visible.add(store(bundle, due));
    }
  }

  private ReceivedMessage store(Bundle bundle, Instant sentAt) {
    String id = Integer.toString(ids.incrementAndGet());
    var message = new ReceivedMessage(id, "", BundleBase64.of(bundle), 1, sentAt);
    undeleted.put(id, message);
    return message;
  }

  /** Makes the bundles visible that the drain has released or requeued after a failed send. */
  public void retryReturned() {
    returned.drainTo(visible);
  }

  private DelayedMessage message(String topic, Instant due, boolean compressible) {
    var origin = new RecordOrigin("delay", random.nextInt(64), offset++ << random.nextInt(20));
    List<Header> headers = new ArrayList<>();
    headers.add(Header.of(HeaderNames.TOPIC, topic));
    headers.add(
        random.nextBoolean()
            ? Header.of(HeaderNames.UNTIL, Long.toString(due.toEpochMilli()))
            : Header.of(HeaderNames.FOR, "1h"));
    boolean hasId = random.nextBoolean();
    String id = hasId ? "order-" + offset : origin.toString();
    headers.add(Header.of(hasId ? HeaderNames.ID : "traceparent", id));
    byte[] key = random.nextInt(4) == 0 ? null : bytes(1 + random.nextInt(40), false);
    byte[] value = bytes(random.nextInt(MAX_VALUE_BYTES), compressible);
    return new DelayedMessage(
        new SourceRecord(origin, due.minusSeconds(3_600), key, value, headers),
        new DeliveryTarget(topic, null),
        new MessageId(id, due));
  }

  private byte[] bytes(int length, boolean compressible) {
    byte[] bytes = new byte[length];
    if (!compressible) {
      random.nextBytes(bytes);
    }
    return bytes;
  }

  /** Whether every record has been delivered. */
  public boolean isEmpty() {
    return undeleted.isEmpty();
  }

  @Override
  public List<ReceivedMessage> receive(int max, Duration wait, Duration visibility) {
    List<ReceivedMessage> received = new ArrayList<>();
    try {
      Optional.ofNullable(visible.poll(wait.toMillis(), TimeUnit.MILLISECONDS))
          .ifPresent(received::add);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    visible.drainTo(received, max - received.size());
    return received;
  }

  @Override
  public List<SendOutcome> delete(List<ReceivedMessage> messages) {
    messages.forEach(message -> undeleted.remove(message.messageId()));
    return acknowledge(messages);
  }

  @Override
  public List<SendOutcome> changeVisibility(List<ReceivedMessage> messages, Duration visibility) {
    messages.stream()
        .map(message -> undeleted.get(message.messageId()))
        .filter(Objects::nonNull)
        .forEach(returned::add);
    return acknowledge(messages);
  }

  @Override
  public List<SendOutcome> send(List<OutgoingBundle> entries) {
    entries.forEach(entry -> returned.add(store(entry.bundle(), Instant.EPOCH)));
    return acknowledge(entries);
  }

  private static List<SendOutcome> acknowledge(List<?> entries) {
    return Collections.nCopies(entries.size(), SendOutcome.ACKNOWLEDGED);
  }

  @Override
  public QueueLimits limits() {
    return new QueueLimits(BatchSplitter.MAX_BATCH_BYTES, BatchSplitter.MAX_BATCH_BYTES);
  }

  @Override
  public void probeClock() {}
}
