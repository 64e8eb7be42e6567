package io.delayline.relay.delivery;

import static io.delayline.relay.delivery.MessageDelivererFixture.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryPath;
import io.delayline.model.MessageId;
import io.delayline.model.SendOutcome;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PreparedDeliveryTest {
  private static final Duration LEAD = Duration.ofSeconds(2);

  private final MessageDelivererFixture fixture;

  PreparedDeliveryTest() throws InterruptedException {
    fixture = new MessageDelivererFixture();
  }

  @Test
  void theFirstDeliveryToATopicWaitsForNoLookup() {
    PreparedDelivery prepared = prepare("orders");
    assertThat(fixture.emitter.prefetched()).containsExactly("orders");
    assertThat(fixture.emitter.attempts()).isEmpty();

    deliverWhenDue(prepared);

    assertThat(fixture.outcomes).containsExactly(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.topics.lookups()).containsExactly("orders");
  }

  @Test
  void deliversToATopicThatIsCreatedAfterThePreparation() {
    PreparedDelivery prepared = prepare("orders-eu");
    assertThat(fixture.emitter.prefetched()).isEmpty();
    fixture.topics.create("orders-eu", 1);

    deliverWhenDue(prepared);
    fixture.executor.runAll();

    assertThat(fixture.emitter.written("orders-eu")).hasSize(1);
  }

  @Test
  void rejectsAForbiddenTargetOnlyWhenDueAndWithoutALookup() {
    PreparedDelivery prepared = prepare("payments");
    assertThat(fixture.rejected()).isEmpty();

    deliverWhenDue(prepared);
    fixture.executor.runAll();

    assertThat(fixture.rejected()).hasSize(1);
    assertThat(fixture.topics.lookups()).isEmpty();
  }

  @Test
  void aFailedPreparationIsARetriableOutcome() {
    Emitter broken =
        (_, _) -> {
          throw new IllegalStateException("broken");
        };

    deliverWhenDue(fixture.newDeliverer(broken, fixture.deadLetters).prepare(dueSoon("orders")));
    fixture.executor.runAll();

    assertThat(fixture.outcomes)
        .containsExactly(SendOutcome.notApplied("java.lang.IllegalStateException: broken"));
  }

  private PreparedDelivery prepare(String topic) {
    PreparedDelivery prepared = fixture.deliverer.prepare(dueSoon(topic));
    fixture.executor.runAll();
    return prepared;
  }

  private void deliverWhenDue(PreparedDelivery prepared) {
    fixture.clock.advance(LEAD);
    fixture.deliverer.deliverPrepared(prepared, DeliveryPath.QUEUE, false, fixture.outcomes::add);
  }

  private static DelayedMessage dueSoon(String topic) {
    DelayedMessage sample = MessageDelivererFixture.message(topic, null);
    return new DelayedMessage(
        sample.source(), sample.target(), new MessageId("id", NOON.plus(LEAD)));
  }
}
