package io.delayline.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.cancel.CancellationFixture;
import io.delayline.index.IndexEntry.EntryKind;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.ManualClock;
import io.delayline.series.Redefinition;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** Which records wait for a shared write. A linger ends only when the test runs its timer. */
class IndexLingerTest {
  private static final Instant NOW = Instant.parse("2027-03-01T10:00:00Z");

  private final ManualClock clock = new ManualClock(NOW);
  private final Queue<Runnable> timers = new ArrayDeque<>();
  private final List<String> completed = new ArrayList<>();
  private final IdIndexer indexer = newIndexer();
  private long offset;

  @Test
  void recordsLingerUnlessTheyFollowAQuietPeriod() {
    message("first", 1_800);
    message("second", 1_800);
    assertThat(completed).containsExactly("message first");

    endLingers();
    clock.advance(Duration.ofSeconds(2));
    cancel("first");
    cancel("second");
    assertThat(completed).endsWith("message second", "cancel first");

    endLingers();
    assertThat(completed).endsWith("cancel second");
  }

  @Test
  void aCancelCloseToItsWindowDoesNotLinger() {
    message("far", 1_800);
    cancel("far");
    endLingers();

    message("soon", 11);
    cancel("soon");

    assertThat(completed).endsWith("message soon", "cancel soon");
  }

  /** The batches of one id run in turn, so every linger would lower its rate. */
  @Test
  void anIdWithABacklogLingersOnlyOnce() {
    for (int i = 0; i < 80; i++) {
      message("busy", 1_800);
    }
    endLingers();
    cancel("busy"); // It needs two batches, for 64 and 16 markers.

    timers.remove().run();

    assertThat(completed).endsWith("cancel busy");
  }

  private void endLingers() {
    while (!timers.isEmpty()) {
      timers.remove().run();
    }
  }

  private void message(String id, int delaySeconds) {
    var scheduled = new MessageId(id, clock.instant().plusSeconds(delaySeconds));
    submit("message " + id, id, EntryKind.MESSAGE, Optional.of(scheduled));
  }

  private void cancel(String id) {
    submit("cancel " + id, id, EntryKind.REQUEST, Optional.empty());
  }

  private void submit(String name, String id, EntryKind kind, Optional<MessageId> scheduled) {
    clock.advance(Duration.ofMillis(1));
    var position = new RecordPosition(clock.instant(), new RecordOrigin("delay", 0, offset++));
    var entry = new IndexEntry(new IndexKey("orders", id), kind, position, scheduled);
    indexer.submit(indexer.newOperation(entry, () -> completed.add(name)), () -> true, _ -> {});
  }

  private IdIndexer newIndexer() {
    var registry = new SimpleMeterRegistry();
    var skew = new ClockSkewMonitor(clock, clock::nanos, Duration.ofSeconds(2));
    var cancellation = new CancellationFixture(clock, skew, Runnable::run, registry);
    cancellation.lingerTimer = timers::add;
    var store = new FakeIdIndexStore();
    return new IdIndexer(
        store,
        cancellation.service.handler(),
        Redefinition.rules(
            store, cancellation.service.handler().decider(), clock, Duration.ofDays(1)),
        clock,
        Duration.ofDays(1),
        new BoundedExecutor(Runnable::run, Integer.MAX_VALUE),
        timers::add,
        registry);
  }
}
