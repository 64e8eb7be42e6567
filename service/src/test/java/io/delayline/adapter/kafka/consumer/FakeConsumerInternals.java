package io.delayline.adapter.kafka.consumer;

import io.delayline.adapter.kafka.internals.ConsumerInternals;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * A cluster with the partition delay-0. Its leader is in rack "far", and its follower in "near".
 */
final class FakeConsumerInternals implements ConsumerInternals {
  static final String LEADERS = "leaders";

  private static final Node LEADER = new Node(0, "localhost", 1, "far");
  private static final Node[] BROKERS = {LEADER, new Node(1, "localhost", 2, "near")};

  enum Connection {
    PENDING,
    READY,
    FAILED
  }

  private final ToLongFunction<TopicPartition> positions;
  Uuid topicId = new Uuid(1, 1);
  int inSync = BROKERS.length;
  Connection toFollower = Connection.READY;

  /** The rack that fetches name, or {@link #LEADERS}. */
  String source = LEADERS;

  FakeConsumerInternals(ToLongFunction<TopicPartition> positions) {
    this.positions = positions;
  }

  @Override
  public Cluster cluster() {
    var partition = new PartitionInfo("delay", 0, LEADER, BROKERS, Arrays.copyOf(BROKERS, inSync));
    return new Cluster(
        "cluster",
        List.of(BROKERS),
        List.of(partition),
        Set.of(),
        Set.of(),
        Set.of(),
        LEADER,
        Map.of("delay", topicId));
  }

  @Override
  public OptionalLong position(TopicPartition partition) {
    return OptionalLong.of(positions.applyAsLong(partition));
  }

  @Override
  public void fetchFromRack(String rack) {
    source = rack;
  }

  @Override
  public void fetchFromLeaders() {
    source = LEADERS;
  }

  @Override
  public boolean fetchesFromFollower(TopicPartition partition) {
    return source.equals("near");
  }

  @Override
  public boolean connect(Node broker) {
    return broker.equals(LEADER) || toFollower == Connection.READY;
  }

  @Override
  public boolean isDisconnected(Node broker) {
    return !broker.equals(LEADER) && toFollower == Connection.FAILED;
  }

  @Override
  public void requestMetadataUpdate() {}

  @Override
  public void discardFetched(Collection<TopicPartition> partitions) {}

  @Override
  public void onFailedFetch(BiConsumer<TopicPartition, KafkaException> handler) {}
}
