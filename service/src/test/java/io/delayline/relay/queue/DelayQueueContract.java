package io.delayline.relay.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.BatchSplitter;
import io.delayline.codec.BundleBase64;
import io.delayline.codec.SampleMessages;
import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.DelayQueue.OutgoingBundle;
import io.delayline.relay.queue.DelayQueue.ReceivedMessage;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The {@link DelayQueue} contract, run against the fake and the SQS adapter. */
public abstract class DelayQueueContract {
  private static final Duration VISIBILITY = Duration.ofSeconds(2);
  private static final Duration LONG_VISIBILITY = Duration.ofSeconds(60);

  /** An empty queue, the same one throughout a test. */
  protected abstract DelayQueue queue();

  /** The time by the queue's clock. */
  protected abstract Instant now();

  /** Advances the queue's clock, or waits. */
  protected abstract void pass(Duration time);

  @Test
  protected void receivesNothingFromAnEmptyQueue() {
    assertThat(queue().receive(10, Duration.ZERO, VISIBILITY)).isEmpty();
  }

  @Test
  protected void acceptsEmptyBatches() {
    assertThat(queue().send(List.of())).isEmpty();
    assertThat(queue().delete(List.of())).isEmpty();
    assertThat(queue().changeVisibility(List.of(), VISIBILITY)).isEmpty();
  }

  @Test
  protected void reportsItsLimits() {
    assertThat(queue().limits().messageBytes()).isBetween(1024, 1024 * 1024);
    assertThat(queue().limits().batchBytes())
        .isBetween(queue().limits().messageBytes(), BatchSplitter.MAX_BATCH_BYTES);
  }

  @Test
  protected void receivesTheBundlesThatWereSent() throws Exception {
    List<OutgoingBundle> sent = IntStream.range(0, 10).mapToObj(i -> outgoing(i, 0)).toList();
    assertThat(queue().send(sent)).hasSize(10).containsOnly(SendOutcome.ACKNOWLEDGED);
    Set<String> bodies = new HashSet<>();
    Set<String> ids = new HashSet<>();
    for (ReceivedMessage incoming : receiveAll(10)) {
      assertThat(incoming.receiveCount()).isEqualTo(1);
      bodies.add(incoming.body());
      ids.add(incoming.messageId());
    }
    assertThat(ids).hasSize(10);
    for (OutgoingBundle outgoing : sent) {
      assertThat(bodies).contains(BundleBase64.of(outgoing.bundle()));
      assertThat(BundleBase64.parse(BundleBase64.of(outgoing.bundle())).bytes())
          .isEqualTo(outgoing.bundle().bytes());
    }
  }

  @Test
  protected void hidesABundleUntilItsDelayEnds() {
    Instant start = now();
    assertThat(queue().send(List.of(outgoing(1, 2)))).containsExactly(SendOutcome.ACKNOWLEDGED);
    assertThat(receiveNotBefore(start, Duration.ofSeconds(2)).receiveCount()).isEqualTo(1);
  }

  @Test
  protected void delaysUpToFifteenMinutes() {
    assertThat(queue().send(List.of(outgoing(1, 900)))).containsExactly(SendOutcome.ACKNOWLEDGED);
    assertThat(queue().receive(10, Duration.ZERO, VISIBILITY)).isEmpty();
  }

  @Test
  protected void redeliversUndeletedMessagesWithANewReceiptHandle() {
    Instant start = now();
    ReceivedMessage first = sendAndReceive(VISIBILITY);
    ReceivedMessage again = receiveNotBefore(start, VISIBILITY);
    assertThat(again.messageId()).isEqualTo(first.messageId());
    assertThat(again.receiptHandle()).isNotEqualTo(first.receiptHandle());
    assertThat(again.receiveCount()).isEqualTo(2);
  }

  /** SQS reports the send time in milliseconds. */
  @Test
  protected void reportsTheSentTimestampOnEveryReceive() {
    Instant before = now().truncatedTo(ChronoUnit.MILLIS);
    assertThat(queue().send(List.of(outgoing(1, 1)))).containsExactly(SendOutcome.ACKNOWLEDGED);
    Instant after = now();
    pass(Duration.ofSeconds(1));
    ReceivedMessage first = receiveOne(VISIBILITY);
    assertThat(first.sentAt()).isBetween(before, after);
    pass(VISIBILITY.plusMillis(500));
    assertThat(receiveOne(VISIBILITY).sentAt()).isEqualTo(first.sentAt());
  }

  @Test
  protected void doesNotRedeliverDeletedMessages() {
    ReceivedMessage incoming = sendAndReceive(VISIBILITY);
    assertThat(queue().delete(List.of(incoming))).containsExactly(SendOutcome.ACKNOWLEDGED);
    pass(VISIBILITY.plusMillis(500));
    assertThat(queue().receive(10, Duration.ZERO, VISIBILITY)).isEmpty();
  }

  @Test
  protected void releasesImmediatelyWithAZeroVisibilityTimeout() {
    ReceivedMessage first = sendAndReceive(LONG_VISIBILITY);
    assertThat(queue().changeVisibility(List.of(first), Duration.ZERO))
        .containsExactly(SendOutcome.ACKNOWLEDGED);
    assertThat(receiveOne(VISIBILITY).messageId()).isEqualTo(first.messageId());
  }

  @Test
  protected void extendsTheVisibilityTimeout() {
    ReceivedMessage first = sendAndReceive(VISIBILITY);
    assertThat(queue().changeVisibility(List.of(first), LONG_VISIBILITY))
        .containsExactly(SendOutcome.ACKNOWLEDGED);
    pass(VISIBILITY.plusMillis(500));
    assertThat(queue().receive(10, Duration.ZERO, VISIBILITY)).isEmpty();
    assertThat(queue().delete(List.of(first))).containsExactly(SendOutcome.ACKNOWLEDGED);
  }

  @Test
  protected void rejectsAVisibilityChangeOfADeletedMessage() {
    ReceivedMessage incoming = sendAndReceive(LONG_VISIBILITY);
    assertThat(queue().delete(List.of(incoming))).containsExactly(SendOutcome.ACKNOWLEDGED);
    assertThat(queue().changeVisibility(List.of(incoming), LONG_VISIBILITY))
        .hasSize(1)
        .hasOnlyElementsOfType(SendOutcome.PermanentFailure.class);
  }

  @Test
  protected void returnsOutcomesInRequestOrder() {
    ReceivedMessage known = sendAndReceive(LONG_VISIBILITY);
    ReceivedMessage unknown = new ReceivedMessage("unknown", "no-receipt", "", 1, Instant.EPOCH);
    List<SendOutcome> outcomes =
        queue().changeVisibility(List.of(unknown, known, unknown), LONG_VISIBILITY);
    assertThat(outcomes).hasSize(3);
    assertThat(outcomes.get(0)).isInstanceOf(SendOutcome.PermanentFailure.class);
    assertThat(outcomes.get(1)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(outcomes.get(2)).isInstanceOf(SendOutcome.PermanentFailure.class);
  }

  private ReceivedMessage sendAndReceive(Duration visibility) {
    assertThat(queue().send(List.of(outgoing(1, 0)))).containsExactly(SendOutcome.ACKNOWLEDGED);
    return receiveOne(visibility);
  }

  /** On a busy machine the first receive may already come after the message became visible. */
  private ReceivedMessage receiveNotBefore(Instant start, Duration hiddenFor) {
    List<ReceivedMessage> received = queue().receive(10, Duration.ZERO, VISIBILITY);
    if (received.isEmpty()) {
      pass(hiddenFor.plusMillis(500));
      return receiveOne(VISIBILITY);
    }
    assertThat(now()).as("time of the receive").isAfterOrEqualTo(start.plus(hiddenFor));
    return received.getFirst();
  }

  private ReceivedMessage receiveOne(Duration visibility) {
    List<ReceivedMessage> received = queue().receive(10, Duration.ofSeconds(5), visibility);
    assertThat(received).hasSize(1);
    return received.getFirst();
  }

  private List<ReceivedMessage> receiveAll(int count) {
    List<ReceivedMessage> all = new ArrayList<>();
    for (int i = 0; i < count && all.size() < count; i++) {
      all.addAll(queue().receive(10, Duration.ofSeconds(1), LONG_VISIBILITY));
    }
    assertThat(all).hasSize(count);
    return all;
  }

  private static OutgoingBundle outgoing(int number, int delaySeconds) {
    return new OutgoingBundle(
        SampleMessages.bundle(
            SampleMessages.message(number, SampleMessages.NOON, SampleMessages.everyByte())),
        delaySeconds);
  }
}
