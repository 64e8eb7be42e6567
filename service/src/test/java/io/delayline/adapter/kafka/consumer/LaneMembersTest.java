package io.delayline.adapter.kafka.consumer;

import static org.apache.kafka.common.GroupState.PREPARING_REBALANCE;
import static org.apache.kafka.common.GroupState.STABLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.model.TopicPatterns;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.GroupState;
import org.junit.jupiter.api.Test;

class LaneMembersTest {
  private static final String RELEASED = "delayline-http-8080";
  private static final String OWN = clientId("orders", "carts.*");

  private final LaneMembers members = new LaneMembers(OWN);

  /** Replicas of later releases must compute the same hash. */
  @Test
  void marksTheClientIdWithAHashOfTheLists() {
    assertThat(OWN).isEqualTo("delayline-http-8080-lanes1-fa956649");
  }

  /** 0.8.0 finds the hash with the same pattern, whatever precedes it. */
  @Test
  void keepsTheOptionsInAClientIdIntact() {
    var options =
        new KafkaSettings(Map.of("client.id", "relay,zone=a"), Map.of(), Map.of(), Map.of());
    var lists = Map.of("delay", new TopicPatterns(List.of("orders", "carts.*")));

    String marked = LaneMembers.advertise(options, lists).consumerClientId();

    assertThat(marked).isEqualTo("relay,zone=a,-lanes1-fa956649");
    assertThat(agree(STABLE, marked, "relay,zone=a-lanes1-fa956649")).isTrue();
  }

  @Test
  void requiresThatEveryMemberObeysLanesAndHasTheSameLists() {
    assertThat(agree(STABLE, OWN, clientId("carts.*", "orders") + PackingMembers.SUFFIX)).isTrue();
    assertThat(agree(STABLE, OWN, RELEASED)).isFalse();
    assertThat(agree(STABLE, OWN, RELEASED + PackingMembers.SUFFIX)).isFalse();
    assertThat(agree(STABLE, OWN, clientId("orders"))).isFalse();
  }

  @Test
  void neitherStartsNorStopsBecauseOfARebalance() {
    assertThat(agree(PREPARING_REBALANCE, OWN)).isFalse();
    assertThat(agree(STABLE, OWN)).isTrue();
    assertThat(agree(PREPARING_REBALANCE, OWN)).isTrue();
    assertThat(agree(PREPARING_REBALANCE, OWN, RELEASED)).isFalse();
  }

  private boolean agree(GroupState state, String... clientIds) {
    return members.allAgree(ConsumerLagMonitorTest.groupOf(state, clientIds));
  }

  private static String clientId(String... targets) {
    var plain = new KafkaSettings(Map.of("client.id", RELEASED), Map.of(), Map.of(), Map.of());
    return LaneMembers.advertise(plain, Map.of("delay", new TopicPatterns(List.of(targets))))
        .consumerClientId();
  }
}
