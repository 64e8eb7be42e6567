package io.delayline.local.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.Timing;
import io.delayline.local.drill.KafkaClients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/** Reads topics from the beginning and waits for expected records. Not thread-safe. */
final class TestConsumer implements AutoCloseable {

  private static final Duration POLL = Duration.ofMillis(50);

  private final KafkaConsumer<byte[], byte[]> consumer;
  private final List<ObservedRecord> read = new ArrayList<>();

  TestConsumer(KafkaClients clients, Collection<String> topics) {
    this.consumer = clients.reader(topics);
  }

  /** Returns the first matching record, including records read earlier. */
  ObservedRecord await(String description, Predicate<ObservedRecord> wanted) {
    long end = System.nanoTime() + Timing.TIMEOUT.toNanos();
    while (System.nanoTime() - end < 0) {
      List<ObservedRecord> found = read.stream().filter(wanted).toList();
      if (!found.isEmpty()) {
        return found.getFirst();
      }
      poll();
    }
    throw new AssertionError(
        description + " did not arrive within " + Timing.TIMEOUT + "; received " + read);
  }

  /** Waits for exactly this many records and returns them in the order read. */
  List<ObservedRecord> await(int count) {
    return await(count, Timing.TIMEOUT);
  }

  List<ObservedRecord> await(int count, Duration timeout) {
    long end = System.nanoTime() + timeout.toNanos();
    while (read.size() < count && System.nanoTime() - end < 0) {
      poll();
    }
    assertThat(read).as("records").hasSize(count);
    return List.copyOf(read);
  }

  /** The first delivery of exactly this many ids, in the order read. Drills allow no duplicates. */
  List<ObservedRecord> awaitDistinct(int count) {
    long end = System.nanoTime() + Timing.TIMEOUT.toNanos();
    while (distinct().size() < count && System.nanoTime() - end < 0) {
      poll();
    }
    assertThat(distinct()).as("distinct records").hasSize(count);
    Timing.assertInDrills(() -> assertThat(read).as("records, with duplicates").hasSize(count));
    return distinct();
  }

  private List<ObservedRecord> distinct() {
    Map<String, ObservedRecord> byId = new LinkedHashMap<>();
    read.forEach(record -> byId.putIfAbsent(record.header("delayed-id"), record));
    return List.copyOf(byId.values());
  }

  /** Polls for the given time and returns all records read so far. */
  List<ObservedRecord> readFor(Duration time) {
    long end = System.nanoTime() + time.toNanos();
    while (System.nanoTime() - end < 0) {
      poll();
    }
    return List.copyOf(read);
  }

  private void poll() {
    consumer.poll(POLL).forEach(record -> read.add(new ObservedRecord(record)));
  }

  @Override
  public void close() {
    consumer.close();
  }
}
