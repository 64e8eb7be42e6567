package io.delayline.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.model.TopicPatterns;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigCancelTest {
  private static Config read(String... keysAndValues) {
    Map<String, String> texts = new TreeMap<>();
    texts.put("DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", "localhost:9092");
    for (int i = 0; i < keysAndValues.length; i += 2) {
      texts.put("DELAYLINE_" + keysAndValues[i], keysAndValues[i + 1]);
    }
    return new ConfigReader(500 << 20, setting -> Optional.empty()).read(texts);
  }

  @Test
  void enablesCancellationAndTheIdIndexButNoEventsByDefault() {
    assertThat(read().cancellation())
        .isEqualTo(
            new Config.CancellationSettings(
                Config.CancelMode.ON,
                Duration.ofSeconds(10),
                Optional.empty(),
                Optional.empty(),
                false,
                TopicPatterns.ALL));
  }

  @Test
  void enablesTheIdIndexForAllTargetsOrForPatterns() {
    assertThat(read("ID_INDEX", "on").cancellation().idIndex()).isEqualTo(TopicPatterns.ALL);
    TopicPatterns some = read("ID_INDEX", "orders.*, audit").cancellation().idIndex();
    assertThat(List.of("orders.eu", "orders-eu", "audit", "audits"))
        .filteredOn(some::matches)
        .containsExactly("orders.eu", "audit");
    assertThatThrownBy(() -> read("ID_INDEX", "orders/*"))
        .hasMessageContaining("DELAYLINE_ID_INDEX");
  }

  /** The default minimum is 2s + 2 * 2s + 3s. */
  @Test
  void requiresTheWindowToCoverLeadTimeAndSkew() {
    assertThat(read("CANCEL", "on", "CANCEL_WINDOW", "9s").cancellation().window())
        .isEqualTo(Duration.ofSeconds(9));
    assertThatThrownBy(() -> read("CANCEL", "obey", "CANCEL_WINDOW", "8s"))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageStartingWith("DELAYLINE_CANCEL_WINDOW is '8s'")
        .hasMessageContaining("which is 9s");
    assertThat(read("CANCEL", "off", "CANCEL_WINDOW", "8s").cancellation().mode())
        .isEqualTo(Config.CancelMode.OFF);
  }

  /** Events on these topics would be mistaken for requests or dead letters. */
  @ParameterizedTest
  @ValueSource(strings = {"delay", "delay.dlt", "orders.dlt"})
  void rejectsAnEventsTopicWithAnotherRole(String topic) {
    assertThatThrownBy(
            () -> read("RETRY_ORDERS", "5s; dead-letter=orders.dlt", "EVENTS_TOPIC", topic))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageStartingWith("DELAYLINE_EVENTS_TOPIC is '" + topic + "'");
  }

  @Test
  void historyRequiresAnEventsTopic() {
    assertThat(read("EVENTS_TOPIC", "events").auxiliaryTopics()).containsExactly("events");
    assertThat(read("HISTORY", "on", "EVENTS_TOPIC", "events").cancellation().history()).isTrue();
    assertThatThrownBy(() -> read("HISTORY", "on"))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining("unless DELAYLINE_EVENTS_TOPIC is set");
  }
}
