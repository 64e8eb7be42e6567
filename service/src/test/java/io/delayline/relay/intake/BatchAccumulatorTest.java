package io.delayline.relay.intake;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.SampleMessages;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.intake.AssignedPartitions.PartitionState;
import io.delayline.runtime.AdaptiveConcurrencyLimit;
import io.delayline.runtime.BoundedExecutor;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BatchAccumulatorTest {
  private final AssignedPartitions partitions =
      new AssignedPartitions(
          Duration.ofSeconds(10),
          System::nanoTime,
          new SimpleMeterRegistry().counter("reread"),
          IntakeExtension.NONE);

  /** Packs and sends every message separately. */
  private static final class SingleMessageSink implements BatchSink<Object> {
    @Override
    public List<PackedItem<Object>> pack(List<DelayedMessage> messages) {
      return messages.stream()
          .map(message -> new PackedItem<>(new Object(), List.of(message)))
          .toList();
    }

    @Override
    public List<List<Object>> batches(List<Object> contents) {
      return contents.stream().map(List::of).toList();
    }

    @Override
    public long bytes(Object content) {
      return 0;
    }

    @Override
    public List<SendOutcome> send(List<Object> batch, BooleanSupplier isOwned) {
      return List.of(SendOutcome.ACKNOWLEDGED);
    }
  }

  /** Otherwise a burst would stay on the heap after its budget is released. */
  @Test
  void waitingBatchesDoNotRetainCompletedOnes() {
    var pool =
        new SendExecutors.BatchExecutors(
            new BoundedExecutor(Runnable::run, 1),
            Runnable::run,
            new AdaptiveConcurrencyLimit(1, 1, () -> 0),
            InstantSource.system());
    var accumulator =
        new BatchAccumulator<>(
            new SingleMessageSink(), (records, outcome) -> {}, pool, Long.MAX_VALUE);
    var batches =
        new ArrayList<>(
            accumulator.pack(LongStream.range(0, 3).mapToObj(this::inFlightRecord).toList()));
    var completed = new WeakReference<>(batches.removeFirst().getFirst());
    System.gc();
    assertThat(completed.get()).isNull();
    assertThat(batches).hasSize(2);
  }

  private InFlightRecord inFlightRecord(long offset) {
    DelayedMessage message = SampleMessages.message(offset, SampleMessages.NOON, 10);
    PartitionState assignment = partitions.track(message.source().origin(), false);
    return new InFlightRecord(
        message.source(), assignment, new DecodedRecord.Accepted(message), Optional.empty());
  }
}
