package io.delayline.adapter.kafka.consumer;

import static io.delayline.adapter.kafka.consumer.FakeConsumerInternals.LEADERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.kafka.consumer.FakeConsumerInternals.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class FollowerFetchingTest {
  private static final TopicPartition DELAY = new TopicPartition("delay", 0);
  private static final Set<TopicPartition> ASSIGNED =
      Set.of(DELAY, new TopicPartition("deleted", 0));

  private long nanos;
  private boolean hasEndOffset = true;
  private final FakeConsumerInternals kafka = new FakeConsumerInternals(_ -> 0);
  private final FollowerFetching fetching =
      new FollowerFetching("near", kafka, _ -> hasEndOffset, () -> nanos, _ -> {});

  @Test
  void usesTheLeadersUntilAllFollowersHaveBeenInSyncForAWhile() {
    assertThat(sourceAfter(Duration.ZERO, false)).isEqualTo("near");
    kafka.inSync = 1;
    assertThat(sourceAfter(Duration.ZERO, false)).isEqualTo(LEADERS);
    assertThat(sourceAfter(Duration.ofHours(1), false)).isEqualTo(LEADERS);
    kafka.inSync = 2;
    assertThat(sourceAfter(FollowerFetching.RECOVERY_TIME.minusSeconds(1), false))
        .isEqualTo(LEADERS);
    assertThat(sourceAfter(Duration.ofSeconds(1), false)).isEqualTo("near");
  }

  @Test
  void overridesARedirectThatArrivesAfterAStall() {
    assertThat(sourceAfter(Duration.ZERO, true)).isEqualTo(LEADERS);
    kafka.source = "near";
    assertThat(sourceAfter(Duration.ofSeconds(1), false)).isEqualTo(LEADERS);
  }

  @Test
  void asksForTheRackOnlyOnceItsBrokerIsConnected() {
    kafka.toFollower = Connection.PENDING;
    fetching.update(Set.of(), false); // before the first assignment
    assertThat(sourceAfter(Duration.ofHours(1), false)).isEqualTo(LEADERS);
    kafka.toFollower = Connection.READY;
    assertThat(sourceAfter(Duration.ZERO, false)).isEqualTo("near");
  }

  @Test
  void asksForTheRackOnlyOnceAStallCanBeDetected() {
    hasEndOffset = false;
    assertThat(sourceAfter(Duration.ofHours(1), false)).isEqualTo(LEADERS);
    hasEndOffset = true;
    assertThat(sourceAfter(Duration.ZERO, false)).isEqualTo("near");
  }

  @Test
  void doesNotReturnToAFollowerThatIsStillUnreachableAfterAStall() {
    assertThat(sourceAfter(Duration.ZERO, false)).isEqualTo("near");
    kafka.toFollower = Connection.PENDING;
    assertThat(sourceAfter(Duration.ofSeconds(3), true)).isEqualTo(LEADERS);
    assertThat(sourceAfter(Duration.ofHours(1), false)).isEqualTo(LEADERS);
  }

  @Test
  void leavesAFollowerWhoseConnectionFailsWithoutWaitingForAStall() {
    assertThat(sourceAfter(Duration.ZERO, false)).isEqualTo("near");
    kafka.toFollower = Connection.FAILED;
    assertThat(sourceAfter(Duration.ZERO, false)).isEqualTo(LEADERS);
    kafka.toFollower = Connection.READY;
    assertThat(sourceAfter(Duration.ZERO, false)).isEqualTo("near");
  }

  @Test
  void leavesAFollowerWhoseLogIsCorrupt() {
    var failures = new FetchFailureDetector(_ -> 0, _ -> 1, () -> nanos);
    assertThat(sourceAfter(Duration.ZERO, failures.isStalled())).isEqualTo("near");
    failures.failed(DELAY, new KafkaException("The checksum is wrong"));
    assertThat(sourceAfter(Duration.ZERO, failures.isStalled())).isEqualTo(LEADERS);
  }

  @Test
  void warnsOnceOfARackThatNoBrokerHas() {
    assertThat(warningsFor("near")).isEmpty();
    assertThat(warningsFor("nera"))
        .singleElement()
        .asString()
        .contains("nera", "far", "near", "DELAYLINE_CONSUMER_CLIENT_RACK");
  }

  private List<String> warningsFor(String rack) {
    List<String> warnings = new ArrayList<>();
    var consumer = new FollowerFetching(rack, kafka, _ -> true, () -> nanos, warnings::add);
    consumer.update(Set.of(), false);
    assertThat(warnings).as("before the consumer has metadata").isEmpty();
    consumer.update(ASSIGNED, false);
    consumer.update(ASSIGNED, false);
    return warnings;
  }

  private String sourceAfter(Duration time, boolean isStalled) {
    nanos += time.toNanos();
    fetching.update(ASSIGNED, isStalled);
    return kafka.source;
  }
}
