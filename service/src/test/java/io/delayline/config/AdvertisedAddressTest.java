package io.delayline.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.app.KafkaAdapters;
import io.delayline.app.ReplicaFixture;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AdvertisedAddressTest {
  private static Optional<InetAddress> chosen(Map<String, String> environment) {
    return AdvertisedAddress.ofFargateTask(
        environment,
        () ->
            Stream.of("::1", "127.0.0.1", "169.254.172.2", "2001:db8::7", "100.64.1.7")
                .map(InetAddress::ofLiteral));
  }

  @Test
  void onlyAFargateTaskAdvertisesItsVpcAddressByDefault() {
    assertThat(chosen(Map.of("AWS_EXECUTION_ENV", "AWS_ECS_FARGATE")))
        .contains(InetAddress.ofLiteral("100.64.1.7"));
    assertThat(chosen(Map.of("AWS_EXECUTION_ENV", "AWS_ECS_EC2"))).isEmpty();
    assertThat(chosen(Map.of())).isEmpty();
  }

  @Test
  void warnsIfAClientIdPreventsAdvertising() {
    var address = Map.of("HTTP_ADVERTISED_ADDRESS", "10.0.1.7");
    var clientId = Map.of("KAFKA_CLIENT_ID", "mine");
    var both = Map.of("HTTP_ADVERTISED_ADDRESS", "10.0.1.7", "CONSUMER_CLIENT_ID", "mine");

    assertThat(KafkaAdapters.warnings(ReplicaFixture.config(address))).isEmpty();
    assertThat(KafkaAdapters.warnings(ReplicaFixture.config(clientId))).isEmpty();
    assertThat(KafkaAdapters.warnings(ReplicaFixture.config(both)))
        .singleElement()
        .asString()
        .contains("cannot advertise its address", "DELAYLINE_CONSUMER_CLIENT_ID");
  }
}
