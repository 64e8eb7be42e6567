package io.delayline.adapter.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.runtime.ConfigurationException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClientRackTest {
  private static final String SUBNETS =
      "10.0.0.0/20=use1-az1, 10.0.16.0/20 = use1-az2,192.168.1.7/32=c";

  @ParameterizedTest
  @CsvSource({
    "10.0.15.255, use1-az1",
    "10.0.16.0, use1-az2",
    "192.168.1.7, c",
    "10.0.32.0,",
    "::a00:1,"
  })
  void choosesTheRackOfTheSubnetThatContainsAnAddress(String address, String rack) {
    var addresses = List.of(InetAddress.getLoopbackAddress(), InetAddress.ofLiteral(address));

    assertThat(new ClientRack(SUBNETS).resolve(addresses)).isEqualTo(Optional.ofNullable(rack));
  }

  @ParameterizedTest
  @ValueSource(strings = {"use1-az1", "zone=a", "/dc1/rack2", "10.0.0.0/24"})
  void passesAnyOtherValueToKafka(String rack) {
    assertThat(settings(rack).rack().resolve()).contains(rack);
    assertThat(settings(rack).forConsumer("group")).containsEntry("client.rack", rack);
  }

  @Test
  void keepsTheListOutOfTheConfigOfConsumers() {
    assertThat(settings(SUBNETS).forConsumer("group")).doesNotContainKey("client.rack");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "10.0.0.0/33=a",
        "10.0.0.256/24=a",
        "10.0.0/24=a",
        "10.0.0.0=a",
        "10.0.0.0/8=",
        "b",
        "10.0.0.0/8=a;11.0.0.0/8=b"
      })
  void namesAMalformedEntryEvenIfAnEarlierOneMatches(String entry) {
    assertThatThrownBy(() ->
            ClientSettingsValidator.validate(
                settings("0.0.0.0/0=a," + entry), "group", Duration.ofSeconds(10)))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContainingAll(entry, "DELAYLINE_CONSUMER_CLIENT_RACK=");
  }

  private static KafkaSettings settings(String rack) {
    return new KafkaSettings(
        Map.of("bootstrap.servers", "127.0.0.1:1"),
        Map.of("client.rack", rack),
        Map.of(),
        Map.of());
  }
}
