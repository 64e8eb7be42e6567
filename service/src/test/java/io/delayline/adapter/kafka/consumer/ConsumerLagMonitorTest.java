package io.delayline.adapter.kafka.consumer;

import static org.apache.kafka.common.GroupState.PREPARING_REBALANCE;
import static org.apache.kafka.common.GroupState.STABLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.runtime.Sleeper;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsResult;
import org.apache.kafka.clients.admin.MemberAssignment;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

/** A replica writes packs only while it knows that every member of its group reads them. */
class ConsumerLagMonitorTest {
  private static final String GROUP = "group";
  private static final String RELEASED = "delayline-http-8080";

  /** Replicas of later releases must recognize this client id. */
  private static final String PACKING = "delayline-http-8080-cancellog1";

  private final ConsumerLagMonitor monitor =
      new ConsumerLagMonitor(GROUP, List.of("delay"), Set.of());

  @Test
  void marksTheClientIdOfAReplicaWithPacks() {
    var plain = new KafkaSettings(Map.of("client.id", RELEASED), Map.of(), Map.of(), Map.of());
    KafkaSettings marked = PackingMembers.advertise(plain);

    assertThat(marked.consumerClientId()).isEqualTo(PACKING);
    assertThat(PackingMembers.isAdvertised(marked)).isTrue();
    assertThat(PackingMembers.isAdvertised(plain)).isFalse();
  }

  @Test
  void allowsPacksOnlyWhileNoMemberOfAnEarlierReleaseIsInTheGroup() throws InterruptedException {
    assertThat(monitor.allMembersPack()).as("before the first check").isFalse();
    assertThat(packsWith(STABLE, PACKING, RELEASED, PACKING)).isFalse();
    assertThat(packsWith(STABLE, PACKING, PACKING)).isTrue();
    assertThat(packsWith(PREPARING_REBALANCE, PACKING, PACKING, RELEASED)).isFalse();
  }

  @Test
  void neitherStartsNorStopsPackingBecauseOfARebalance() throws InterruptedException {
    assertThat(packsWith(PREPARING_REBALANCE, PACKING)).isFalse();
    assertThat(packsWith(STABLE, PACKING)).isTrue();
    assertThat(packsWith(PREPARING_REBALANCE, PACKING, PACKING)).isTrue();
  }

  @Test
  void stopsPackingIfTheGroupCannotBeDescribed() throws InterruptedException {
    assertThat(packsWith(STABLE, PACKING)).isTrue();
    KafkaFuture<ConsumerGroupDescription> failed =
        KafkaFuture.completedFuture(GROUP)
            .thenApply(_ -> {
              throw new TimeoutException("no coordinator");
            });

    assertThat(packsAfter(failed)).isFalse();
  }

  @Test
  void packsTheFirstCancelsOfANewReplica() {
    try (monitor) {
      monitor.start(admin(group(STABLE, PACKING)), true, Sleeper.real(), System::nanoTime);
      monitor.assigned(Set.of(new TopicPartition("delay", 0)));

      assertThat(monitor.allMembersPack()).isTrue();
    }
  }

  private boolean packsWith(GroupState state, String... clientIds) throws InterruptedException {
    return packsAfter(group(state, clientIds));
  }

  private static KafkaFuture<ConsumerGroupDescription> group(
      GroupState state, String... clientIds) {
    return KafkaFuture.completedFuture(groupOf(state, clientIds));
  }

  static ConsumerGroupDescription groupOf(GroupState state, String... clientIds) {
    List<MemberDescription> members =
        Stream.of(clientIds).map(ConsumerLagMonitorTest::member).toList();
    return new ConsumerGroupDescription(
        GROUP,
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

  private boolean packsAfter(KafkaFuture<ConsumerGroupDescription> description)
      throws InterruptedException {
    monitor.checkMembers(admin(description));
    return monitor.allMembersPack();
  }

  private static Admin admin(KafkaFuture<ConsumerGroupDescription> description) {
    return (Admin)
        Proxy.newProxyInstance(
            Admin.class.getClassLoader(),
            new Class<?>[] {Admin.class},
            (_, _, _) -> new DescribeConsumerGroupsResult(Map.of(GROUP, description)));
  }
}
