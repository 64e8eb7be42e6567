package io.delayline.adapter.kafka.internals;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.AbstractSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.producer.internals.RecordAccumulator;
import org.apache.kafka.clients.producer.internals.Sender;
import org.apache.kafka.clients.producer.internals.TransactionManager;
import org.apache.kafka.common.TopicPartition;

/**
 * Lets a producer have several batches in flight for a partition only if that partition has just
 * accepted one.
 *
 * <p>A partition that does not know a producer accepts any sequence number from it. If it rejects
 * the first batch, for example as too large, and accepts the second, every retry of the first is
 * out of order. That blocks the partition until the delivery timeout. Kafka's only setting against
 * this is one request per connection, which would slow down every target.
 *
 * <p>This class replaces the producer's set of muted partitions. Only the I/O thread uses it: it
 * adds a partition when it sends a batch, and removes it after the response.
 */
public final class PipeliningGate extends AbstractSet<TopicPartition> {
  /**
   * How long an accepted batch allows pipelining. The time is limited because a partition forgets a
   * producer that is idle, and forgets all producers when its topic is recreated.
   */
  static final Duration OPEN_FOR = Duration.ofSeconds(1);

  private record LastResponse(OptionalInt ackedSequence, long openUntilNanos) {}

  private final Set<TopicPartition> muted = new HashSet<>();
  private final Map<TopicPartition, LastResponse> responses = new HashMap<>();
  private final Function<TopicPartition, OptionalInt> ackedSequence;
  private final LongSupplier nanos;

  PipeliningGate(Function<TopicPartition, OptionalInt> ackedSequence, LongSupplier nanos) {
    this.ackedSequence = ackedSequence;
    this.nanos = nanos;
  }

  /**
   * Installs a gate in an idempotent producer that has sent nothing yet, and returns that producer.
   */
  public static ProducerWithMetadata install(ProducerWithMetadata handle) {
    Sender sender = PrivateField.read(handle.producer(), "sender", Sender.class);
    var mutesPartitions = new PrivateField(Sender.class, "guaranteeMessageOrder");
    // A producer that already mutes partitions never pipelines, and needs no gate.
    if (!mutesPartitions.get(sender, Boolean.class)) {
      var sequences = PrivateField.read(sender, "transactionManager", TransactionManager.class);
      new PrivateField(RecordAccumulator.class, "muted")
          .set(
              PrivateField.read(sender, "accumulator", RecordAccumulator.class),
              new PipeliningGate(ackedSequenceOf(sequences), System::nanoTime));
      mutesPartitions.set(sender, true);
    }
    return handle;
  }

  private static Function<TopicPartition, OptionalInt> ackedSequenceOf(TransactionManager manager) {
    Method method;
    try {
      method =
          TransactionManager.class.getDeclaredMethod("lastAckedSequence", TopicPartition.class);
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(
          "Use the kafka-clients version that Delayline was built with.", e);
    }
    method.setAccessible(true);
    return partition -> {
      try {
        return (OptionalInt) method.invoke(manager, partition);
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("Reading the sequence of " + partition + " failed", e);
      }
    };
  }

  @Override
  public boolean add(TopicPartition partition) {
    LastResponse last = responses.get(partition);
    boolean isOpen = last != null && nanos.getAsLong() - last.openUntilNanos() < 0;
    return !isOpen && muted.add(partition);
  }

  @Override
  public boolean remove(Object element) {
    if (element instanceof TopicPartition partition) {
      OptionalInt acked = ackedSequence.apply(partition);
      LastResponse last = responses.get(partition);
      boolean accepted = acked.isPresent() && (last == null || !acked.equals(last.ackedSequence()));
      long openUntil = nanos.getAsLong() + (accepted ? OPEN_FOR.toNanos() : 0);
      responses.put(partition, new LastResponse(acked, openUntil));
    }
    return muted.remove(element);
  }

  @Override
  public boolean contains(Object partition) {
    return muted.contains(partition);
  }

  @Override
  public Iterator<TopicPartition> iterator() {
    return muted.iterator();
  }

  @Override
  public int size() {
    return muted.size();
  }
}
