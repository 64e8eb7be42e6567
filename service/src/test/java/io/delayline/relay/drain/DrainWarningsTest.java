package io.delayline.relay.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.SampleMessages;
import io.delayline.model.Bundle;
import java.time.Duration;
import java.util.Base64;
import org.junit.jupiter.api.Test;

/** Log and status warnings about bundles that cannot be decoded. */
class DrainWarningsTest {
  private final DrainFixture fixture = new DrainFixture();

  private void putNewer() {
    byte[] bytes = SampleMessages.bundle(DrainFixture.dueAfter(1, 0)).bytes().clone();
    bytes[0] = Bundle.LAST_VERSION;
    fixture.queue.put(Base64.getEncoder().encodeToString(bytes), Duration.ZERO);
  }

  @Test
  void rateLimitsWarningsAboutNewerBundles() throws Exception {
    for (int i = 0; i < 5; i++) {
      putNewer();
    }
    fixture.drain();
    assertThat(fixture.warnings)
        .singleElement()
        .asString()
        .contains("version 15", "newer replicas");

    fixture.advance(Duration.ofMinutes(10));
    fixture.drain();
    assertThat(fixture.warnings).hasSize(2).last().asString().contains("and 4 more before it");
  }

  @Test
  void reportsNewerBundlesUntilAnHourAfterTheLastReceive() throws Exception {
    assertThat(fixture.metrics.problem()).isEmpty();
    for (int i = 0; i < 5; i++) {
      putNewer();
    }
    fixture.drain();
    assertThat(fixture.metrics.problem())
        .get()
        .asString()
        .contains("received 5 times", "version 15", "delete it from the queue")
        .hasSizeLessThan(500);
    fixture.advance(Duration.ofMinutes(1));
    fixture.drain();
    assertThat(fixture.metrics.problem()).get().asString().contains("received 10 times");

    fixture.advance(Duration.ofMinutes(61));
    assertThat(fixture.metrics.problem()).isEmpty();
  }

  @Test
  void logsUnreadableMessagesWithoutTheirBody() throws Exception {
    for (int i = 0; i < 5; i++) {
      fixture.queue.put("secret\n\u001b[31mERROR", Duration.ZERO);
    }
    fixture.drain();
    assertThat(fixture.warnings)
        .singleElement()
        .asString()
        .contains("dead-letter topic", "base64")
        .doesNotContain("secret")
        .doesNotContainPattern("\\p{Cntrl}");
  }

  @Test
  void logsNothingForValidBundles() throws Exception {
    fixture.put(DrainFixture.dueAfter(1, 0));
    fixture.drain();
    assertThat(fixture.warnings).isEmpty();
  }
}
