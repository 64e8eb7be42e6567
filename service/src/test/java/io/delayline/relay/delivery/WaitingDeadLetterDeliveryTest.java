package io.delayline.relay.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.SampleMessages;
import io.delayline.codec.WaitingDeadLetter;
import io.delayline.model.DeadLetter;
import io.delayline.model.DeliveryPath;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import io.delayline.model.SourceRecord;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaitingDeadLetterDeliveryTest {
  @ParameterizedTest
  @CsvSource({"delay.dlt, true", "orders, false"})
  void sendsTheOriginalOnlyToADeadLetterTopic(String topic, boolean isAllowed) throws Exception {
    var fixture = new MessageDelivererFixture();
    SourceRecord record = SampleMessages.message(0, MessageDelivererFixture.NOON, 1).source();
    var rejection = new Rejection(RejectReason.RETRIES_EXHAUSTED, "Failed.", Optional.of(topic));

    fixture.deliverer.deliver(
        WaitingDeadLetter.of(record, rejection, MessageDelivererFixture.NOON),
        DeliveryPath.HELD,
        false,
        fixture.outcomes::add);
    fixture.executor.runAll();

    Rejection sent = isAllowed ? rejection : new Rejection(rejection.reason(), rejection.detail());
    assertThat(fixture.outcomes).containsExactly(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.deadLetters.letters())
        .singleElement()
        .usingRecursiveComparison()
        .isEqualTo(DeadLetter.of(record, sent));
  }
}
