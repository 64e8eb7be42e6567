package io.delayline.adapter.kafka.consumer;

import static org.apache.kafka.common.GroupState.PREPARING_REBALANCE;
import static org.apache.kafka.common.GroupState.STABLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.model.TopicPatterns;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.MemberAssignment;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Test;

class LaneMembersTest {
  private static final String RELEASED = "delayline-http-8080";
  private static final String OWN = clientId("orders", "carts.*");

  private final LaneMembers members = new LaneMembers(OWN);

  /** Replicas of later releases must compute the same hash. */
  @Test
  void marksTheClientIdWithAHashOfTheLists() {
    assertThat(OWN).isEqualTo("delayline-http-8080-lanes1-fa956649-cancellog1");
  }

  /** 0.8.0 finds the hash with the same pattern, whatever precedes it. */
  @Test
  void keepsTheOptionsInAClientIdIntact() {
    var options =
        new KafkaSettings(Map.of("client.id", "relay,zone=a"), Map.of(), Map.of(), Map.of());
    var lists = Map.of("delay", new TopicPatterns(List.of("orders", "carts.*")));

    String marked = LaneMembers.advertise(options, lists).consumerClientId();

    assertThat(marked).isEqualTo("relay,zone=a,-lanes1-fa956649-cancellog1");
    assertThat(agree(STABLE, marked, "relay,zone=a-lanes1-fa956649")).isTrue();
  }

  @Test
  void requiresThatEveryMemberObeysLanesAndHasTheSameLists() {
    assertThat(agree(STABLE, OWN, clientId("carts.*", "orders").replace("-cancellog1", "")))
        .isTrue();
    assertThat(agree(STABLE, OWN, RELEASED)).isFalse();
    assertThat(agree(STABLE, OWN, RELEASED + "-cancellog1")).isFalse();
    assertThat(agree(STABLE, OWN, clientId("orders"))).isFalse();
  }

  @Test
  void neitherStartsNorStopsBecauseOfARebalance() {
    assertThat(agree(PREPARING_REBALANCE, OWN)).isFalse();
    assertThat(agree(STABLE, OWN)).isTrue();
    assertThat(agree(PREPARING_REBALANCE, OWN)).isTrue();
    assertThat(agree(PREPARING_REBALANCE, OWN, RELEASED)).isFalse();
  }

  @Test
  void tellsWhetherEveryMemberHonoursCancelsWhateverItsLists() {
    String withoutPacks = clientId("orders").replace("-cancellog1", "");

    assertThat(LaneMembers.allHonourCancels(groupOf(STABLE, OWN, withoutPacks))).isTrue();
    assertThat(LaneMembers.allHonourCancels(groupOf(STABLE, OWN, RELEASED))).isFalse();
    assertThat(LaneMembers.allHonourCancels(groupOf(GroupState.EMPTY))).isFalse();
  }

  static ConsumerGroupDescription groupOf(GroupState state, String... clientIds) {
    List<MemberDescription> members = Stream.of(clientIds).map(LaneMembersTest::member).toList();
    return new ConsumerGroupDescription(
        "group",
        false,
        members,
        "range",
        GroupType.CLASSIC,
        state,
        Node.noNode(),
        Set.of(),
        Optional.empty(),
        Optional.empty());
  }

  private static MemberDescription member(String clientId) {
    return new MemberDescription(
        "member",
        Optional.empty(),
        Optional.empty(),
        clientId,
        "/127.0.0.1",
        new MemberAssignment(Set.of()),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private boolean agree(GroupState state, String... clientIds) {
    return members.allAgree(groupOf(state, clientIds));
  }

  private static String clientId(String... targets) {
    var plain = new KafkaSettings(Map.of("client.id", RELEASED), Map.of(), Map.of(), Map.of());
    return LaneMembers.advertise(plain, Map.of("delay", new TopicPatterns(List.of(targets))))
        .consumerClientId();
  }
}
