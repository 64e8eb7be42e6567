package io.delayline.ops.fact.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.delayline.config.ConfigReader;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DelayTopicSelectorTest {
  private final DelayTopicSelector selector =
      new DelayTopicSelector(
          new ConfigReader(1 << 30, _ -> Optional.empty())
              .read(
                  Map.of(
                      "DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", "localhost:9092",
                      "DELAYLINE_TOPIC", "shop,billing",
                      "DELAYLINE_TOPIC_TARGETS", "billing=invoices,audit; shop=orders,audit")));

  @Test
  void selectsTheFirstDelayTopicThatAllowsTheTarget() {
    assertThat(selector.require("invoices")).isEqualTo("billing");
    assertThat(selector.require("audit")).isEqualTo("shop");
    assertThat(selector.allows("removed", "audit")).isFalse();
  }

  @Test
  void explainsATargetThatNoDelayTopicAllows() {
    assertThat(selector.select("payments")).isEqualTo("shop");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> selector.require("payments"))
        .withMessageContaining("DELAYLINE_TOPIC_TARGETS");
  }
}
