package io.delayline.adapter.kafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.kafka.internals.ConsumerInternals;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class FollowerFetchingTest {
  private static final Set<TopicPartition> ASSIGNED =
      Set.of(new TopicPartition("delay", 0), new TopicPartition("deleted", 0));
  private static final Node[] BROKERS = {new Node(0, "localhost", 1), new Node(1, "localhost", 2)};

  private int inSync = 2;
  private long nanos;
  private String source = "";
  private final FollowerFetching fetching =
      new FollowerFetching("a", new FakeInternals(), () -> nanos);

  @Test
  void usesTheLeadersUntilAllFollowersHaveBeenInSyncForAWhile() {
    assertThat(sourceAfter(Duration.ZERO, false)).isEqualTo("a");
    inSync = 1;
    assertThat(sourceAfter(Duration.ZERO, false)).isEqualTo("leaders");
    assertThat(sourceAfter(Duration.ofHours(1), false)).isEqualTo("leaders");
    inSync = 2;
    assertThat(sourceAfter(FollowerFetching.RECOVERY_TIME.minusSeconds(1), false))
        .isEqualTo("leaders");
    assertThat(sourceAfter(Duration.ofSeconds(1), false)).isEqualTo("a");
  }

  @Test
  void overridesARedirectThatArrivesAfterAStall() {
    assertThat(sourceAfter(Duration.ZERO, true)).isEqualTo("leaders");
    source = "a";
    assertThat(sourceAfter(Duration.ofSeconds(1), false)).isEqualTo("leaders");
  }

  private String sourceAfter(Duration time, boolean isStalled) {
    nanos += time.toNanos();
    fetching.update(ASSIGNED, isStalled);
    return source;
  }

  private final class FakeInternals implements ConsumerInternals {
    @Override
    public Cluster cluster() {
      var partition =
          new PartitionInfo("delay", 0, BROKERS[0], BROKERS, Arrays.copyOf(BROKERS, inSync));
      return new Cluster("cluster", List.of(BROKERS), List.of(partition), Set.of(), Set.of());
    }

    @Override
    public void fetchFromRack(String rack) {
      source = rack;
    }

    @Override
    public void fetchFromLeaders() {
      source = "leaders";
    }

    @Override
    public OptionalLong position(TopicPartition partition) {
      return OptionalLong.empty();
    }

    @Override
    public void requestMetadataUpdate() {}

    @Override
    public boolean fetchesFromFollower(TopicPartition partition) {
      return false;
    }

    @Override
    public void discardFetched(Collection<TopicPartition> partitions) {}

    @Override
    public void onCorruptFetch(BiConsumer<TopicPartition, KafkaException> handler) {}
  }
}
