package io.delayline.relay.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.SendOutcome;
import io.delayline.model.SourceRecord;
import io.delayline.runtime.MeterNames;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExpiryCheckTest {
  @ParameterizedTest
  @ValueSource(strings = {"delay-expires-after", "Delay_Expires_After", "delay-Expires-After"})
  void expiresOneMillisecondAfterTheLimit(String name) throws InterruptedException {
    var fixture = new MessageDelivererFixture();
    DelayedMessage message = message("orders", Header.of(name, " 10 min"));
    fixture.clock.advance(Duration.ofMinutes(10));
    assertThat(fixture.deliver(message)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.rejected()).isEmpty();

    fixture.clock.advance(Duration.ofMillis(1));
    assertThat(fixture.deliver(message)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.rejected()).containsExactly("EXPIRED");
    assertThat(fixture.registry.counter(MeterNames.REJECTED, "reason", "EXPIRED").count()).isOne();
  }

  @Test
  void expiresWhileWaitingForAMissingTarget() throws InterruptedException {
    var fixture = new MessageDelivererFixture();
    DelayedMessage message = message("orders-new", Header.of("delay-expires-after", "5s"));
    assertThat(fixture.deliver(message)).isInstanceOf(SendOutcome.Retriable.class);
    fixture.clock.advance(Duration.ofSeconds(6));
    fixture.deliver(message);
    assertThat(fixture.rejected()).containsExactly("EXPIRED");
  }

  private static DelayedMessage message(String topic, Header header) {
    DelayedMessage plain = MessageDelivererFixture.message(topic, null);
    var source =
        new SourceRecord(
            plain.source().origin(), plain.source().timestamp(), null, null, List.of(header));
    return new DelayedMessage(source, plain.target(), plain.id());
  }
}
