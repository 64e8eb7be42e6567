package io.delayline.adapter.aws.sqs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.delayline.runtime.ConfigurationException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

class DelayQueueDescriptionTest {
  private static final String URL = "https://sqs.eu-central-1.amazonaws.com/1/delay";

  @Test
  void readsSizeLimitFromQueueAttributes() {
    assertThat(limit("262144")).isEqualTo(262_144);
    assertThat(limit("1048576")).isEqualTo(1_048_576);
    // A batch is limited to 1 MiB regardless of the queue's setting.
    assertThat(limit("4194304")).isEqualTo(1_048_576);
  }

  private static int limit(String bytes) {
    DelayQueueDescription description =
        describe(Map.of(QueueAttributeName.MAXIMUM_MESSAGE_SIZE, bytes));
    assertThat(description.limits().batchBytes()).isEqualTo(description.limits().messageBytes());
    return description.limits().messageBytes();
  }

  @Test
  void assumesSqsMaximumAndWarnsIfLimitIsMissing() {
    assertThat(describe(Map.of()).limits().messageBytes()).isEqualTo(1_048_576);
    assertThat(describe(Map.of()).warnings())
        .singleElement()
        .asString()
        .contains("'delay'", "MaximumMessageSize", "1048576");
  }

  @Test
  void warnsAboutShortRetention() {
    assertThat(retained("345600").warnings())
        .singleElement()
        .asString()
        .contains("345600 s", "MessageRetentionPeriod", "1209600");
    assertThat(retained("1209600").warnings()).isEmpty();
  }

  @Test
  void reportsTheRetentionAndAssumesTheLongest() {
    assertThat(retained("345600").limits().retention()).hasDays(4);
    assertThat(describe(Map.of()).limits().retention()).hasDays(14);
  }

  private static DelayQueueDescription retained(String seconds) {
    return describe(
        Map.of(
            QueueAttributeName.MAXIMUM_MESSAGE_SIZE,
            "1048576",
            QueueAttributeName.MESSAGE_RETENTION_PERIOD,
            seconds));
  }

  @Test
  void rejectsRedrivePolicyAndFifoQueue() {
    assertRefused(Map.of(QueueAttributeName.REDRIVE_POLICY, "{}"), "redrive policy");
    assertRefused(Map.of(QueueAttributeName.FIFO_QUEUE, "true"), "FIFO");
    assertThatExceptionOfType(ConfigurationException.class)
        .isThrownBy(() ->
            DelayQueueDescription.of(new QueueAttributes("delay.fifo", URL + ".fifo", Map.of())))
        .withMessageContaining("FIFO");
  }

  private static void assertRefused(Map<QueueAttributeName, String> attributes, String why) {
    assertThatExceptionOfType(ConfigurationException.class)
        .isThrownBy(() -> describe(attributes))
        .withMessageContaining("'delay'")
        .withMessageContaining(why);
  }

  private static DelayQueueDescription describe(Map<QueueAttributeName, String> attributes) {
    return DelayQueueDescription.of(new QueueAttributes("delay", URL, attributes));
  }
}
