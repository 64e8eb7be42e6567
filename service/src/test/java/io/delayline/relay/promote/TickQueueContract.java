package io.delayline.relay.promote;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.SendOutcome;
import io.delayline.relay.promote.TickQueue.OutgoingTick;
import io.delayline.relay.promote.TickQueue.ReceivedTick;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The contract of {@link TickQueue}, run against the fake and the SQS adapter. */
public abstract class TickQueueContract {
  protected static final Duration VISIBILITY = Duration.ofSeconds(2);
  protected static final Duration LONG_VISIBILITY = Duration.ofSeconds(60);

  /** An empty queue, the same one throughout a test. */
  protected abstract TickQueue queue();

  /** Advances the queue's time. */
  protected abstract void pass(Duration time);

  @Test
  protected void emptyQueueReturnsNothing() {
    assertThat(queue().receive(Duration.ZERO, VISIBILITY)).isEmpty();
  }

  @Test
  protected void deliversGroupInOrderOneAtATime() {
    post("tick", "1");
    post("tick", "2");
    ReceivedTick first = receiveOne(LONG_VISIBILITY);
    assertThat(first.body()).isEqualTo("body-1");
    assertThat(first.receiveCount()).isEqualTo(1);
    assertBlocked();
    assertThat(queue().delete(first)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    ReceivedTick second = receiveOne(LONG_VISIBILITY);
    assertThat(second.body()).isEqualTo("body-2");
    assertThat(queue().delete(second)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertBlocked();
  }

  @Test
  protected void deduplicatesEvenAfterDeletion() {
    post("tick", "1");
    post("tick", "1");
    ReceivedTick only = receiveOne(LONG_VISIBILITY);
    post("tick", "1");
    assertThat(queue().delete(only)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    post("tick", "1");
    assertBlocked();
  }

  @Test
  protected void blockedGroupDoesNotBlockOthers() {
    post("shard-1", "1-a");
    post("shard-1", "1-b");
    post("shard-2", "2-a");
    assertThat(receiveOne(LONG_VISIBILITY).body()).isEqualTo("body-1-a");
    ReceivedTick other = receiveOne(LONG_VISIBILITY);
    assertThat(other.body()).isEqualTo("body-2-a");
    assertBlocked();
    assertThat(queue().changeVisibility(other, Duration.ZERO)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(receiveOne(LONG_VISIBILITY).body()).isEqualTo("body-2-a");
  }

  @Test
  protected void redeliversUndeletedMessageBeforeLaterOnes() {
    post("tick", "1");
    post("tick", "2");
    ReceivedTick first = receiveOne(VISIBILITY);
    pass(VISIBILITY.plusMillis(500));
    ReceivedTick again = receiveOne(VISIBILITY);
    assertThat(again.body()).isEqualTo("body-1");
    assertThat(again.receiveCount()).isEqualTo(2);
    assertThat(again.receipt()).isNotEqualTo(first.receipt());
  }

  @Test
  protected void extendsVisibilityTimeout() {
    post("tick", "1");
    ReceivedTick first = receiveOne(VISIBILITY);
    assertThat(queue().changeVisibility(first, LONG_VISIBILITY))
        .isEqualTo(SendOutcome.ACKNOWLEDGED);
    pass(VISIBILITY.plusMillis(500));
    assertBlocked();
    assertThat(queue().delete(first)).isEqualTo(SendOutcome.ACKNOWLEDGED);
  }

  @Test
  protected void rejectsVisibilityChangeOfDeletedMessage() {
    post("tick", "1");
    ReceivedTick first = receiveOne(LONG_VISIBILITY);
    assertThat(queue().delete(first)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(queue().changeVisibility(first, LONG_VISIBILITY))
        .isInstanceOf(SendOutcome.PermanentFailure.class);
  }

  @Test
  protected void acceptsAllValidIdCharacters() {
    String id = "azAZ09!\"#$%&'()*+,-./:;<=>?@[\\]^_`{|}~";
    post(id, id);
    assertThat(receiveOne(VISIBILITY).body()).isEqualTo("body-" + id);
  }

  private void post(String group, String id) {
    assertThat(queue().send(new OutgoingTick(group, id, "body-" + id)))
        .isEqualTo(SendOutcome.ACKNOWLEDGED);
  }

  private ReceivedTick receiveOne(Duration visibility) {
    Optional<ReceivedTick> received = queue().receive(Duration.ofSeconds(5), visibility);
    assertThat(received).isPresent();
    return received.orElseThrow();
  }

  private void assertBlocked() {
    assertThat(queue().receive(Duration.ZERO, VISIBILITY)).isEmpty();
  }
}
