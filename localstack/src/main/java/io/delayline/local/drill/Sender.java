package io.delayline.local.drill;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/** Writes records to a delay topic and puts each into the ledger. Thread-safe. */
public final class Sender implements AutoCloseable {
  /** The DynamoDB emulator is too slow to index every record of a load. */
  private static final int RECORDS_PER_ID = 7;

  private static final int RECORDS_PER_CANCEL = 3 * RECORDS_PER_ID;

  /** Under a steady load, a replica has stored a record by the time its cancel follows. */
  private static final Duration CANCEL_AFTER = Duration.ofSeconds(1);

  /** No setting shortens the margin. The last two seconds are for writing the cancel. */
  private static final Duration MIN_CANCELLED_DELAY =
      Ledger.CANCEL_MARGIN.plus(CANCEL_AFTER).plusSeconds(2);

  private final Producer<byte[], byte[]> producer;
  private final String delayTopic;
  private final Ledger ledger;
  private final Ids ids;
  private final AtomicLong count = new AtomicLong();
  private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
  private final Queue<PendingCancel> pendingCancels = new ArrayDeque<>();

  /** Which records have a {@code delay-id}. */
  public enum Ids {
    ALL,
    /** Every seventh, starting with the first. */
    SOME,
    /**
     * Like {@link #SOME}. Each third id is joined by a further record, which is then cancelled by
     * its id. It has the same due time, but a delay of at least 33 s.
     */
    SOME_WITH_CANCELS
  }

  private record PendingCancel(String target, String id, Promise record) {}

  /** Gives {@link Ids#SOME} records an id. */
  public Sender(KafkaClients clients, String delayTopic, Ledger ledger) {
    this(clients, delayTopic, ledger, Ids.SOME);
  }

  public Sender(KafkaClients clients, String delayTopic, Ledger ledger, Ids ids) {
    this(
        clients.producer(Map.of("linger.ms", "5", "compression.type", "none")),
        delayTopic,
        ledger,
        ids);
  }

  Sender(Producer<byte[], byte[]> producer, String delayTopic, Ledger ledger, Ids ids) {
    this.producer = producer;
    this.delayTopic = delayTopic;
    this.ledger = ledger;
    this.ids = ids;
  }

  /** Writes one record asynchronously; {@link #flush} reports failures. */
  public void send(String target, Instant due, byte[] key, byte[] value) {
    long number = count.getAndIncrement();
    String name = delayTopic + " no. " + (number + 1);
    boolean hasId = ids == Ids.ALL || number % RECORDS_PER_ID == 0;
    Promise promise = promise(name, due.toEpochMilli(), Arrival.fingerprint(key, value), hasId);
    ledger.promise(promise);
    write(new ProducerRecord<>(delayTopic, key, value), target, name, promise);
    if (ids == Ids.SOME_WITH_CANCELS && number % RECORDS_PER_CANCEL == 0) {
      sendToCancel(target, name + " cancelled", due);
    }
    cancelSentUntil(System.currentTimeMillis() - CANCEL_AFTER.toMillis());
  }

  private static Promise promise(String name, long dueMillis, long fingerprint, boolean hasId) {
    return new Promise(
        name + "@" + dueMillis, dueMillis, fingerprint, System.currentTimeMillis(), hasId);
  }

  private void write(
      ProducerRecord<byte[], byte[]> record, String target, String name, Promise promise) {
    record.headers().add("delay-topic", target.getBytes(UTF_8));
    record.headers().add("delay-until", String.valueOf(promise.dueMillis()).getBytes(UTF_8));
    record.headers().add(promise.hasId() ? "delay-id" : Arrival.NAME_HEADER, name.getBytes(UTF_8));
    var _ = producer.send(record, (_, exception) -> noteFailure(exception));
  }

  private synchronized void sendToCancel(String target, String id, Instant due) {
    byte[] key = id.getBytes(UTF_8);
    long earliest = System.currentTimeMillis() + MIN_CANCELLED_DELAY.toMillis();
    Promise record =
        promise(id, Math.max(due.toEpochMilli(), earliest), Arrival.fingerprint(key, key), true);
    ledger.expectCancel(record);
    write(new ProducerRecord<>(delayTopic, key, key), target, id, record);
    pendingCancels.add(new PendingCancel(target, id, record));
  }

  private synchronized void cancelSentUntil(long millis) {
    while (!pendingCancels.isEmpty() && pendingCancels.element().record().sentMillis() <= millis) {
      writeCancel(pendingCancels.remove());
    }
  }

  private void writeCancel(PendingCancel pending) {
    byte[] id = pending.id().getBytes(UTF_8);
    ProducerRecord<byte[], byte[]> cancel = new ProducerRecord<>(delayTopic, id, new byte[0]);
    cancel.headers().add("delay-topic", pending.target().getBytes(UTF_8));
    cancel.headers().add("delay-id", id);
    cancel.headers().add("delay-cancel", "true".getBytes(UTF_8));
    var _ =
        producer.send(
            cancel,
            (_, exception) -> {
              noteFailure(exception);
              if (exception == null) {
                ledger.cancelWritten(pending.record(), System.currentTimeMillis());
              }
            });
  }

  private void noteFailure(@Nullable Exception exception) {
    if (exception != null) {
      failure.compareAndSet(null, exception);
    }
  }

  /** Writes one record with a random key and this many random bytes, which do not compress. */
  public void sendRandom(String target, Instant due, int bytes, Random random) {
    byte[] key = new byte[16];
    byte[] value = new byte[bytes];
    random.nextBytes(key);
    random.nextBytes(value);
    send(target, due, key, value);
  }

  /** Writes records with random delays in the given range, then flushes. */
  public void sendSpread(
      String target, int records, int bytes, int fromMillis, int toMillis, Random random) {
    for (int i = 0; i < records; i++) {
      Instant due = Instant.now().plusMillis(random.nextInt(fromMillis, toMillis));
      sendRandom(target, due, bytes, random);
    }
    flush();
  }

  /** Writes the pending cancels, waits for the broker, and throws if any write failed. */
  public void flush() {
    cancelSentUntil(Long.MAX_VALUE);
    producer.flush();
    Exception failed = failure.get();
    if (failed != null) {
      throw new IllegalStateException(
          "Cannot write to topic " + delayTopic + ": " + failed.getMessage(), failed);
    }
  }

  @Override
  public void close() {
    producer.close();
  }
}
