package io.delayline.local.drill;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/** Reads target topics from the beginning into a ledger. Not thread-safe. */
public final class TargetTopicReader implements AutoCloseable {
  private static final Duration POLL_TIMEOUT = Duration.ofMillis(100);

  private final KafkaConsumer<byte[], byte[]> consumer;
  private final Ledger ledger;

  public TargetTopicReader(KafkaClients clients, Collection<String> targets, Ledger ledger) {
    this.consumer = clients.reader(targets);
    this.ledger = ledger;
  }

  /**
   * Reads until every expected record is delivered and every cancelled one is overdue, or the
   * timeout expires; does not throw on timeout.
   */
  public void readUntilComplete(Duration timeout) {
    long end = System.nanoTime() + timeout.toNanos();
    Instant cancelledDue = ledger.lastCancelledDue();
    while ((!ledger.complete() || Instant.now().isBefore(cancelledDue))
        && System.nanoTime() - end < 0) {
      poll();
    }
  }

  /** Keeps reading, to catch late duplicates. */
  public void readFor(Duration time) {
    long end = System.nanoTime() + time.toNanos();
    while (System.nanoTime() - end < 0) {
      poll();
    }
  }

  private void poll() {
    consumer.poll(POLL_TIMEOUT).forEach(record -> ledger.arrived(Arrival.of(record)));
  }

  @Override
  public void close() {
    consumer.close();
  }
}
