package io.delayline.feature.requests.index;

import io.delayline.feature.requests.check.CancellationFixture;
import io.delayline.feature.requests.index.IndexEntry.EntryKind;
import io.delayline.feature.requests.series.Redefinition;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.ApplicationId;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.order.DelayTopicLog;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.MeterNames;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/** An indexer that runs on the calling thread. A linger ends only when a test runs its timer. */
final class IndexerFixture {
  private static final Instant NOW = Instant.parse("2027-03-01T10:00:00Z");

  final ManualClock clock = new ManualClock(NOW);
  final Queue<Runnable> timers = new ArrayDeque<>();
  final List<String> completed = new ArrayList<>();
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final IdIndexer indexer;
  private long offset;

  /** How far the timestamps of the next records are ahead of the clock. */
  Duration skew = Duration.ZERO;

  /** The target of the next records. */
  String target = "orders";

  IndexerFixture(SeriesStore store) {
    this(store, Integer.MAX_VALUE);
  }

  IndexerFixture(SeriesStore store, int maxCalls) {
    indexer = newIndexer(store, maxCalls);
  }

  /** The number of results {@code cancelled}. */
  int cancelled() {
    return (int) registry.counter(MeterNames.CANCEL_RESULTS, "answer", "cancelled").count();
  }

  void endLingers() {
    while (!timers.isEmpty()) {
      timers.remove().run();
    }
  }

  void message(String id, int delaySeconds) {
    var scheduled = new MessageId(id, clock.instant().plusSeconds(delaySeconds));
    submit("message " + id, entry(id, EntryKind.MESSAGE, Optional.of(scheduled)));
  }

  void cancel(String id) {
    submit("cancel " + id, entry(id, EntryKind.REQUEST, Optional.empty()));
  }

  IndexEntry entry(String id, EntryKind kind, Optional<MessageId> scheduled) {
    clock.advance(Duration.ofMillis(1));
    var position =
        new RecordPosition(clock.instant().plus(skew), new RecordOrigin("delay", 0, offset++));
    return new IndexEntry(new IndexKey(target, new ApplicationId(id)), kind, position, scheduled);
  }

  private void submit(String name, IndexEntry entry) {
    indexer.submit(indexer.newOperation(entry, () -> completed.add(name)), () -> true, _ -> {});
  }

  private IdIndexer newIndexer(SeriesStore store, int maxCalls) {

    var monitor = new ClockSkewMonitor(clock, clock::nanos, Duration.ofSeconds(2));
    var cancellation = new CancellationFixture(clock, monitor, Runnable::run, registry);
    cancellation.lingerTimer = timers::add;
    cancellation
        .table
        .markers()
        .putTopicLog(new DelayTopicLog("delay", "cluster/topic", Instant.EPOCH));

    return new IdIndexer(
        store,
        cancellation.service.handler(),
        Redefinition.rules(
            store,
            (_, _) -> false,
            cancellation.service.handler().decider(),
            clock,
            Duration.ofDays(1)),
        clock,
        Duration.ofDays(1),
        new BoundedExecutor(Runnable::run, maxCalls),
        timers::add,
        registry);
  }
}
