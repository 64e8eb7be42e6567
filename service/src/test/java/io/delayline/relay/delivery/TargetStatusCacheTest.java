package io.delayline.relay.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.DeliveryTarget;
import io.delayline.relay.delivery.TargetStatusCache.TopicStatus;
import io.delayline.runtime.CircuitBreaker;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.QueuedExecutor;
import io.delayline.runtime.RateLimitedLogger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TargetStatusCacheTest {
  private final ManualClock clock = new ManualClock(Instant.parse("2026-06-01T12:00:00Z"));
  private final QueuedExecutor executor = new QueuedExecutor();
  private final FakeTopicMetadata topics = new FakeTopicMetadata();
  private final List<String> log = new ArrayList<>();
  private final TargetStatusCache targets =
      new TargetStatusCache(
          topics, executor, clock::nanos, new RateLimitedLogger(clock::nanos, log::add));
  private final List<TopicStatus> statuses = new ArrayList<>();

  private void resolve(String topic) {
    targets.resolve(new DeliveryTarget(topic, null), statuses::add);
  }

  private TopicStatus statusOf(DeliveryTarget target) {
    targets.resolve(target, statuses::add);
    executor.runAll();
    return statuses.getLast();
  }

  private TopicStatus statusOf(String topic) {
    return statusOf(new DeliveryTarget(topic, null));
  }

  private static int partitions(TopicStatus status) {
    return ((TopicStatus.Present) status).partitions();
  }

  @Test
  void sharesOneLookupAmongConcurrentCallers() {
    topics.create("orders", 3);
    for (int i = 0; i < 5; i++) {
      resolve("orders");
    }
    assertThat(executor.waiting()).isEqualTo(1);
    assertThat(statuses).isEmpty();

    executor.runAll();
    assertThat(statuses).hasSize(5).allMatch(status -> partitions(status) == 3);
    assertThat(topics.lookups()).containsExactly("orders");
  }

  @Test
  void servesCacheHitsSynchronously() {
    topics.create("orders", 3);
    statusOf("orders");
    clock.advance(TargetStatusCache.RECHECK.multipliedBy(1_000));
    resolve("orders");

    assertThat(statuses).hasSize(2);
    assertThat(executor.waiting()).isZero();
  }

  @Test
  void doesNotDelayOtherTopicsDuringALookup() {
    topics.create("orders", 3);
    statusOf("orders");
    resolve("slow");
    resolve("orders");

    assertThat(statuses).hasSize(2);
    assertThat(executor.waiting()).isEqualTo(1);
  }

  @Test
  void cachesAMissingTopicBriefly() {
    assertThat(statusOf("orders")).isInstanceOf(TopicStatus.Missing.class);
    topics.create("orders", 1);
    clock.advance(TargetStatusCache.RECHECK.minusNanos(1));
    assertThat(statusOf("orders")).isInstanceOf(TopicStatus.Missing.class);
    assertThat(topics.lookups()).hasSize(1);

    clock.advance(Duration.ofNanos(1));
    assertThat(statusOf("orders")).isInstanceOf(TopicStatus.Present.class);
    assertThat(topics.lookups()).hasSize(2);
  }

  @Test
  void cachesAnUnauthorizedTopicBriefly() {
    topics.create("orders", TopicMetadataLookup.UNAUTHORIZED);
    assertThat(statusOf("orders")).isInstanceOf(TopicStatus.Unauthorized.class);
    topics.create("orders", 1);
    clock.advance(TargetStatusCache.RECHECK.minusNanos(1));
    assertThat(statusOf(new DeliveryTarget("orders", 1_000)))
        .isInstanceOf(TopicStatus.Unauthorized.class);

    clock.advance(Duration.ofNanos(1));
    assertThat(statusOf("orders")).isInstanceOf(TopicStatus.Present.class);
    assertThat(topics.lookups()).hasSize(2);
  }

  @Test
  void confirmsWithALaterLookupAndDelaysNoOtherMessage() {
    topics.create("orders", 3);
    statusOf("orders");
    topics.create("orders", 6);
    List<TopicStatus> confirmed = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      targets.confirm(new DeliveryTarget("orders", 5), confirmed::add);
    }
    resolve("orders");
    assertThat(statuses).hasSize(2);

    executor.runAll();
    assertThat(confirmed).hasSize(10).allMatch(status -> partitions(status) == 6);
    assertThat(topics.lookups()).as("the nine later callers share one lookup").hasSize(3);
  }

  @Test
  void logsEachMissingTopicWithoutRepeatingIt() {
    for (String topic : List.of("orders", "audit", "orders")) {
      statusOf(topic);
      clock.advance(TargetStatusCache.RECHECK);
    }
    assertThat(log)
        .satisfiesExactly(
            line -> assertThat(line).startsWith("Target topic orders does not exist."),
            line -> assertThat(line).startsWith("Target topic audit does not exist."));
  }

  @Test
  void refreshesASuspectTopic() {
    topics.create("orders", 3);
    statusOf("orders");
    topics.delete("orders");
    targets.markSuspect("orders");
    assertThat(statusOf("orders")).isInstanceOf(TopicStatus.Present.class);

    clock.advance(TargetStatusCache.RECHECK);
    assertThat(statusOf("orders")).isInstanceOf(TopicStatus.Missing.class);
  }

  @Test
  void stopsRefreshingOnceASuspectTopicIsFound() {
    topics.create("orders", 3);
    statusOf("orders");
    targets.markSuspect("orders");
    clock.advance(TargetStatusCache.RECHECK);
    statusOf("orders");
    clock.advance(TargetStatusCache.RECHECK);
    statusOf("orders");

    assertThat(topics.lookups()).hasSize(2);
  }

  @Test
  void reportsAFailedLookupToAllCallersWithoutCachingIt() {
    topics.create("orders", 3);
    topics.reachable(false);
    resolve("orders");
    resolve("orders");
    executor.runAll();
    assertThat(statuses).hasSize(2).hasOnlyElementsOfType(TopicStatus.LookupFailed.class);

    topics.reachable(true);
    assertThat(partitions(statusOf("orders"))).isEqualTo(3);
  }

  @Test
  void keepsCircuitBreakersAcrossRefreshes() {
    topics.create("orders", 3);
    CircuitBreaker breaker = ((TopicStatus.Present) statusOf("orders")).breaker(0);
    targets.markSuspect("orders");
    clock.advance(TargetStatusCache.RECHECK);

    assertThat(((TopicStatus.Present) statusOf("orders")).breaker(0)).isSameAs(breaker);
  }

  @Test
  void evictsTheLeastRecentlyUsedBeyondTenThousandTopics() {
    for (int i = 0; i < 10_001; i++) {
      statusOf("t" + i);
      statusOf("t0");
    }
    statuses.clear();
    resolve("t0");
    resolve("t10000");
    assertThat(statuses).as("still cached").hasSize(2);

    resolve("t1");
    assertThat(statuses).as("evicted").hasSize(2);
  }

  @Test
  void failsWaitingCallersDuringShutdown() {
    topics.create("orders", 3);
    executor.shutdown();
    resolve("orders");
    resolve("orders");

    assertThat(statuses).hasSize(2).hasOnlyElementsOfType(TopicStatus.LookupFailed.class);
  }
}
