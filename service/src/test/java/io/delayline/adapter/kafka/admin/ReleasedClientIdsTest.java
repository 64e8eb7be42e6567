package io.delayline.adapter.kafka.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.consumer.LaneMembers;
import io.delayline.compat.Released;
import io.delayline.model.TopicPatterns;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands of one version find the replicas of another by their client ids. */
class ReleasedClientIdsTest {
  @Test
  void writesAndReadsTheReleasedClientIds() {
    assertCompatible("0.4.0/kafka/client-ids.txt", replicas());
  }

  /** Replicas of 0.8.0 write only one of the two suffixes unless they have {@code packed}. */
  @ParameterizedTest
  @ValueSource(strings = {"0.5.0/kafka/client-ids.txt", "0.8.0/kafka/client-ids.txt"})
  void readsTheClientIdsWithOneSuffix(String fixture) {
    assertReadable(fixture);
  }

  /** Replicas use lanes only while all client ids of their group have the same hash. */
  @Test
  void writesAndReadsTheClientIdsOfReplicasWithLanes() {
    var targets =
        Map.of(
            "delay.eu", new TopicPatterns(List.of("orders", "billing.*")),
            "delay", new TopicPatterns(List.of("emails")));

    assertThat(replicas().map(each -> LaneMembers.advertise(each, Map.of()).consumerClientId()))
        .isEqualTo(
            Released.lines("0.8.0/kafka/client-ids.txt").stream()
                .map(id -> id + "-cancellog1")
                .toList());
    assertCompatible(
        "0.8.0/kafka/client-ids-with-targets.txt",
        replicas().map(each -> LaneMembers.advertise(each, targets)));
  }

  /** Some brokers read options from the client id, so a comma precedes the suffix. */
  @Test
  void writesTheClientIdsOfReplicasWithOptions() {
    var settings =
        new KafkaSettings(Map.of(), Map.of("client.id", "relay,ws_az=eu-1a"), Map.of(), Map.of());

    Released.assertIdentical(
        "0.9.0/kafka/client-ids.txt",
        List.of(LaneMembers.advertise(settings, Map.of()).consumerClientId()));
  }

  private static void assertCompatible(String fixture, Stream<KafkaSettings> replicas) {
    List<String> written =
        replicas.map(settings -> settings.consumer().getOrDefault("client.id", "")).toList();
    Released.assertIdentical(fixture, written);
    assertReadable(fixture);
  }

  private static void assertReadable(String fixture) {

    assertThat(Released.lines(fixture))
        .map(clientId -> ConsumerGroupMembers.address("/203.0.113.9", clientId, 8080))
        .containsExactly("203.0.113.9:8081", "10.0.1.7:8081", "[2001:db8:0:0:0:0:0:7]:8081");
  }

  private static Stream<KafkaSettings> replicas() {
    var settings = new KafkaSettings(Map.of(), Map.of(), Map.of(), Map.of());
    return Stream.of(Optional.<String>empty(), Optional.of("10.0.1.7"), Optional.of("2001:db8::7"))
        .map(address ->
            ConsumerGroupMembers.advertise(settings, address.map(InetAddress::ofLiteral), 8081));
  }
}
