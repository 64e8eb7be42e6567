package io.delayline.adapter.kafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.runtime.Sleeper;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.internals.CoordinatorKey;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.junit.jupiter.api.Test;

/** The end offsets reveal a silent follower, so a call that waits for it must not hold them up. */
class ConsumerLagIntervalTest {
  private static final String GROUP = "group";
  private static final TopicPartition PARTITION = new TopicPartition("delay", 0);

  private final AtomicLong seconds = new AtomicLong();
  private final Set<Long> offsetsReadAt = new ConcurrentSkipListSet<>();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();

  @Test
  void readsTheOffsetsBeforeASlowCallForTheGroupAndRightAfterIt() throws Exception {
    try (var monitor = new ConsumerLagMonitor(GROUP, List.of(PARTITION.topic()), Set.of())) {
      monitor.assigned(Set.of(PARTITION));

      monitor.start(admin(), sleeperUntil(10), () -> TimeUnit.SECONDS.toNanos(seconds.get()));

      closed.get(1, TimeUnit.MINUTES);
      assertThat(offsetsReadAt).containsExactly(2L, 4L, 7L, 9L);
      assertThat(monitor.failure()).isEmpty();
    }
  }

  private Sleeper sleeperUntil(long end) {
    return new Sleeper() {
      @Override
      public void sleep(Duration duration) throws InterruptedException {
        if (seconds.addAndGet(duration.toSeconds()) > end) {
          throw new InterruptedException();
        }
      }

      @Override
      public void wake() {}
    };
  }

  private Admin admin() {
    return (Admin)
        Proxy.newProxyInstance(
            Admin.class.getClassLoader(),
            new Class<?>[] {Admin.class},
            (_, method, _) -> respond(method.getName()));
  }

  private Object respond(String method) throws ReflectiveOperationException {
    return switch (method) {
      case "listOffsets" -> offsets();
      case "listConsumerGroupOffsets" -> noCommittedOffsets();
      case "close" -> closed.complete(null);
      default -> throw new UnsupportedOperationException(method);
    };
  }

  private ListOffsetsResult offsets() {
    offsetsReadAt.add(seconds.get());
    var offset = new ListOffsetsResultInfo(0, 0, Optional.empty());
    return new ListOffsetsResult(Map.of(PARTITION, KafkaFuture.completedFuture(offset)));
  }

  /** The answer to the call at second 4 takes three seconds. */
  private Object noCommittedOffsets() throws ReflectiveOperationException {
    var constructor = ListConsumerGroupOffsetsResult.class.getDeclaredConstructor(Map.class);
    constructor.setAccessible(true);
    var answer =
        new KafkaFutureImpl<Map<?, ?>>() {
          @Override
          public Map<?, ?> get() {
            seconds.compareAndSet(4, 7);
            return Map.of();
          }
        };
    return constructor.newInstance(Map.of(CoordinatorKey.byGroupId(GROUP), answer));
  }
}
