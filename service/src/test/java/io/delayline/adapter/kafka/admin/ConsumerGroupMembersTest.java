package io.delayline.adapter.kafka.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.consumer.LaneMembers;
import io.delayline.model.TopicPatterns;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConsumerGroupMembersTest {
  private static String clientId(Map<String, String> common, Map<String, String> consumer) {
    KafkaSettings settings = new KafkaSettings(common, consumer, Map.of(), Map.of());
    return String.valueOf(
        ConsumerGroupMembers.advertise(settings, Optional.empty(), 8081)
            .forConsumer("relay")
            .get("client.id"));
  }

  @Test
  void advertisesThePortUnlessAClientIdIsSet() {
    String own = clientId(Map.of(), Map.of());
    assertThat(own).as("the form that 0.3.0 reads and writes").isEqualTo("delayline-http-8081");
    assertThat(ConsumerGroupMembers.address("/10.0.1.7", own, 8080)).isEqualTo("10.0.1.7:8081");
    assertThat(ConsumerGroupMembers.address("/0:0:0:0:0:0:0:1", own, 8080))
        .isEqualTo("[0:0:0:0:0:0:0:1]:8081");
    assertThat(ConsumerGroupMembers.address("/10.0.1.7", "mine-1", 8080))
        .isEqualTo("10.0.1.7:8080");

    assertThat(clientId(Map.of("client.id", "all"), Map.of())).isEqualTo("all");
    assertThat(clientId(Map.of(), Map.of("client.id", "mine"))).isEqualTo("mine");
  }

  @ParameterizedTest
  @CsvSource({"10.0.1.7, 10.0.1.7:8081", "2001:DB8::7, [2001:db8:0:0:0:0:0:7]:8081"})
  void prefersTheAdvertisedAddressToTheOneThatTheBrokerSees(String address, String expected) {
    var settings = new KafkaSettings(Map.of(), Map.of(), Map.of(), Map.of());
    String clientId =
        ConsumerGroupMembers.advertise(settings, Optional.of(InetAddress.ofLiteral(address)), 8081)
            .consumer()
            .getOrDefault("client.id", "");

    assertThat(ConsumerGroupMembers.address("/203.0.113.9", clientId, 8080)).isEqualTo(expected);
    assertThat(clientId).as("how a test relay detects a real one").startsWith("delayline-http-");
  }

  /** Later releases must write these client ids, and find the replicas that have them. */
  @ParameterizedTest
  @CsvSource({
    ", delayline-http-8081-lanes1-110792d7, 203.0.113.9:8081",
    "10.0.1.7, delayline-http-8081-at-10.0.1.7-lanes1-110792d7, 10.0.1.7:8081",
    "2001:db8::7, delayline-http-8081-at-2001:db8:0:0:0:0:0:7-lanes1-110792d7,"
        + " [2001:db8:0:0:0:0:0:7]:8081"
  })
  void readsAndWritesVersion1OfTheClientIdsWithLanes(
      @Nullable String address, String clientId, String endpoint) {
    KafkaSettings member =
        LaneMembers.advertise(
            ConsumerGroupMembers.advertise(
                new KafkaSettings(Map.of(), Map.of(), Map.of(), Map.of()),
                Optional.ofNullable(address).map(InetAddress::ofLiteral),
                8081),
            Map.of(
                "delay.shop", new TopicPatterns(List.of("orders", "carts.*")),
                "delay.billing", new TopicPatterns(List.of("invoices"))));
    String withPacks = member.consumerClientId();

    assertThat(withPacks).isEqualTo(clientId + "-cancellog1");
    assertThat(List.of(clientId, withPacks))
        .allMatch(ConsumerGroupMembers::isReplica)
        .map(each -> ConsumerGroupMembers.address("/203.0.113.9", each, 8080))
        .containsOnly(endpoint);
  }

  @Test
  void ignoresAClientIdThatHasNoIpAddress() {
    assertThat(ConsumerGroupMembers.address("/10.0.1.7", "delayline-http-1-at-a b/c", 8080))
        .isEqualTo("10.0.1.7:8080");
  }

  @ParameterizedTest
  @ValueSource(strings = {"999.1.1.1", "010.0.0.1", "0.0.0.0", "169.254.0.1", "127.0.0.1"})
  void ignoresAnAddressThatCannotBeAnotherMachines(String address) {
    assertThat(ConsumerGroupMembers.address("/10.0.1.7", "delayline-http-1-at-" + address, 8080))
        .isEqualTo("10.0.1.7:1");
  }

  @Test
  void acceptsALoopbackAddressOfALocalMember() {
    assertThat(ConsumerGroupMembers.address("/127.0.0.1", "delayline-http-1-at-127.0.0.2", 8080))
        .isEqualTo("127.0.0.2:1");
  }
}
