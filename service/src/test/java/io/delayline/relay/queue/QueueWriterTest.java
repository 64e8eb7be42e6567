package io.delayline.relay.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.codec.BundleCounts;
import io.delayline.codec.SampleMessages;
import io.delayline.model.Route;
import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.relay.queue.FakeDelayQueue.QueueCall;
import io.delayline.relay.queue.QueueWriter.QueueEntry;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class QueueWriterTest {
  private static final Route.Limits LIMITS =
      new Route.Limits(Duration.ofSeconds(2), Duration.ofMinutes(15));

  private final ManualClock clock = new ManualClock(SampleMessages.NOON);
  private final FakeDelayQueue queue = new FakeDelayQueue(clock);
  private final ClockSkewMonitor skewMonitor =
      new ClockSkewMonitor(clock, clock::nanos, Duration.ofSeconds(2));
  private final QueueWriter writer =
      new QueueWriter(queue, Optional.empty(), clock, skewMonitor, LIMITS, new Random(1));

  private final DelayRecordingQueue recorded = new DelayRecordingQueue(clock);
  private final QueueWriter recorder =
      new QueueWriter(recorded, Optional.empty(), clock, skewMonitor, LIMITS, new Random(1));

  private static QueueEntry entry(int number, long dueAfterMillis, int bytes) {
    var message =
        SampleMessages.message(number, SampleMessages.NOON.plusMillis(dueAfterMillis), bytes);
    return new QueueEntry(
        SampleMessages.bundle(message), message.due(), BundleCounts.of(List.of(message)));
  }

  private static List<QueueEntry> entries(int count, int bytes) {
    return IntStream.range(0, count).mapToObj(i -> entry(i, 10_000, bytes)).toList();
  }

  @Test
  void computesTheDelayAtEachAttempt() {
    QueueEntry entry = entry(1, 10_000, 10);
    queue.fail(QueueCall.SEND, CallFault.THROTTLED);
    writer.send(List.of(entry));
    clock.advance(Duration.ofSeconds(5));
    assertThat(writer.send(List.of(entry))).containsExactly(SendOutcome.ACKNOWLEDGED);

    clock.advance(Duration.ofMillis(2_999));
    assertThat(queue.visible()).isZero();
    clock.advance(Duration.ofMillis(1));
    assertThat(queue.visible()).as("visible at the start of the lead time").isEqualTo(1);
  }

  @Test
  void anErrorDuringTheProbeDoesNotBlockLaterSends() {
    queue.fail(QueueCall.SEND, CallFault.LOST_RESPONSE);
    writer.send(entries(1, 10));
    queue.during(
        QueueCall.SEND,
        () -> {
          throw new StackOverflowError();
        });
    assertThatThrownBy(() -> writer.send(entries(1, 10))).isInstanceOf(StackOverflowError.class);

    queue.during(QueueCall.SEND, () -> {});
    assertThat(writer.send(entries(1, 10))).containsExactly(SendOutcome.ACKNOWLEDGED);
  }

  @Test
  void appliesTheRetryDelayToDueBundles() {
    QueueEntry plain = entry(1, 0, 10);
    writer.send(List.of(plain.asRequeue(30)));
    clock.advance(Duration.ofSeconds(29));
    assertThat(queue.visible()).isZero();
    clock.advance(Duration.ofSeconds(1));
    assertThat(queue.visible()).isEqualTo(1);
  }

  @Test
  void ignoresTheRetryDelayBeforeTheDueTime() {
    for (long dueAfterMillis : new long[] {1, 2_000, 2_001, 10_000, 900_000}) {
      QueueEntry plain = entry(1, dueAfterMillis, 10);
      recorder.send(List.of(plain));
      recorder.send(List.of(plain.asRequeue(30)));
      assertThat(recorded.delays.getLast()).isEqualTo(recorded.delays.getFirst());
      recorded.delays.clear();
    }
  }

  @Test
  void jittersOverflowDelaysWithoutPassingTheLeadTime() {
    List<Integer> far = delays(3_600_000);
    assertThat(far).allMatch(delay -> delay >= 450 && delay <= 900);
    assertThat(far.stream().distinct().count()).as("not all at once").isGreaterThan(100);
    assertThat(delays(902_001)).allMatch(delay -> delay >= 450 && delay <= 900);

    QueueWriter scaled =
        new QueueWriter(
            recorded,
            Optional.empty(),
            clock,
            skewMonitor,
            new Route.Limits(Duration.ofSeconds(2), Duration.ofSeconds(20)),
            new Random(1));
    scaled.send(List.of(entry(1, 25_000, 10)));
    assertThat(recorded.delays.getLast()).isEqualTo(23);
  }

  @Test
  void ignoresDueTimesWhileTheClockIsSkewed() {
    clock.step(Duration.ofMinutes(-10));
    assertThat(delays(3_600_000)).containsOnly(0);
    assertThat(delays(60_000)).containsOnly(0);
    recorder.send(List.of(entry(1, 0, 10).asRequeue(30)));
    assertThat(recorded.delays.getLast()).as("the retry delay still applies").isEqualTo(30);
  }

  /** The SQS delays of 500 bundles with the given due time. */
  private List<Integer> delays(long dueAfterMillis) {
    recorded.delays.clear();
    for (int i = 0; i < 500; i++) {
      recorder.send(List.of(entry(i, dueAfterMillis, 10)));
    }
    return List.copyOf(recorded.delays);
  }

  private static final class DelayRecordingQueue extends FakeDelayQueue {
    private final List<Integer> delays = new ArrayList<>();

    DelayRecordingQueue(ManualClock clock) {
      super(clock);
    }

    @Override
    public synchronized List<SendOutcome> send(List<OutgoingBundle> entries) {
      entries.forEach(entry -> delays.add(entry.delaySeconds()));
      return super.send(entries);
    }
  }

  @Test
  void splitsByCountAndByBytes() {
    assertThat(writer.batches(entries(25, 10))).extracting(List::size).containsExactly(10, 10, 5);
    List<QueueEntry> large = entries(10, 300_000); // 400,000 bytes as text
    assertThat(writer.batches(large)).extracting(List::size).containsExactly(2, 2, 2, 2, 2);
    assertThat(writer.sendAll(large)).hasSize(10).containsOnly(SendOutcome.ACKNOWLEDGED);
    assertThat(queue.calls(QueueCall.SEND)).isEqualTo(5);
  }

  @Test
  void returnsOutcomesInRequestOrder() {
    queue.fail(QueueCall.SEND, CallFault.PARTLY_REFUSED);
    List<SendOutcome> outcomes = writer.send(entries(4, 10));

    assertThat(outcomes.get(0)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(outcomes.get(1)).isInstanceOf(SendOutcome.Retriable.class);
    assertThat(outcomes.get(2)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(outcomes.get(3)).isInstanceOf(SendOutcome.Retriable.class);
  }

  @Test
  void sendsOneBundleAtATimeAfterAnUnknownOutcome() {
    queue.fail(
        QueueCall.SEND, CallFault.LOST_RESPONSE, CallFault.LOST_RESPONSE, CallFault.LOST_RESPONSE);
    writer.send(entries(10, 10));
    assertThat(queue.size()).isEqualTo(10);

    writer.sendAll(entries(20, 10));
    assertThat(queue.size()).as("one more for each call").isEqualTo(12);

    List<SendOutcome> probe = writer.send(entries(10, 10));
    assertThat(probe.getFirst()).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(probe.subList(1, 10))
        .allMatch(outcome -> outcome instanceof SendOutcome.Retriable later && !later.unknown());
    assertThat(writer.send(entries(10, 10))).containsOnly(SendOutcome.ACKNOWLEDGED);
  }

  @Test
  void keepsTheCircuitBreakerClosedWhenThrottled() {
    queue.fail(QueueCall.SEND, CallFault.THROTTLED);
    writer.send(entries(10, 10));

    assertThat(writer.send(entries(10, 10))).hasSize(10).containsOnly(SendOutcome.ACKNOWLEDGED);
  }

  @Test
  void reportsUnknownOutcomesWhenTheAdapterThrows() {
    QueueWriter throwingWriter =
        new QueueWriter(
            new FakeDelayQueue(clock) {
              @Override
              public synchronized List<SendOutcome> send(List<OutgoingBundle> entries) {
                throw new IllegalStateException("contract violation");
              }
            },
            Optional.empty(),
            clock,
            skewMonitor,
            LIMITS,
            new Random(1));
    for (int i = 0; i < 2; i++) {
      assertThat(throwingWriter.send(entries(1, 10)))
          .singleElement()
          .isInstanceOfSatisfying(
              SendOutcome.Retriable.class, later -> assertThat(later.unknown()).isTrue());
    }
  }
}
