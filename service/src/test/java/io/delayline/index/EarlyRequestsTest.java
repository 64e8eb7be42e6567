package io.delayline.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.cancel.CancellationFixture;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SendOutcome;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EarlyRequestsTest {
  private static final Instant NOW = Instant.parse("2027-03-01T10:00:00Z");

  private final ManualClock clock = new ManualClock(NOW);
  private final FakeIdIndexStore store = new FakeIdIndexStore();
  private final Queue<Runnable> calls = new ArrayDeque<>();
  private final IdIndexer indexer = newIndexer();
  private final EarlyRequests requests = indexer.earlyRequests();

  @Test
  void appliedRequestsLeaveRoomForFurtherOnes() {
    for (int offset = 0; offset < 25_000; offset++) {
      requests.offer(cancel("id-" + offset, offset));
      if (offset % 500 == 499) {
        requests.advance(/* lagging= */ true);
        runCalls();
      }
    }

    assertThat(store.writes()).isEqualTo(25_000);
  }

  @Test
  void aPauseOfBulkWorkLetsAStartedBatchFinish() {
    for (int offset = 0; offset < 100; offset++) { // Further requests of this second are a bulk.
      submit(cancel("id-" + offset, offset));
    }
    runCalls();
    List<SendOutcome> first = submit(cancel("same", 100));
    List<SendOutcome> second = submit(cancel("same", 101));
    calls.remove().run(); // The flush starts the batch.

    indexer.pauseBulkWork(true);
    runCalls();

    assertThat(List.of(first, second)).containsOnly(List.of(SendOutcome.ACKNOWLEDGED));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void startsAndHoldsTheSameRequestsAsAScanOfAll(int seed) {
    var random = new Random(seed);
    var deadlines = new IndexDeadlines(clock);
    var queue = new EarlyRequests(indexer, deadlines, clock);
    var model = new ScanningEarlyRequests(clock);
    List<IndexEntry> read = new ArrayList<>();
    List<EarlyRequests.Request> running = new ArrayList<>();
    for (int turn = 0; turn < 60; turn++) {
      clock.advance(Duration.ofMillis(100L * random.nextInt(8)));
      for (int left = 1 + random.nextInt(150); left > 0; left--) {
        boolean again = !read.isEmpty() && random.nextInt(10) == 0; // as after a rebalance
        read.add(again ? read.get(random.nextInt(read.size())) : randomEntry(random, read.size()));
        if (read.getLast().kind() == IndexEntry.EntryKind.REQUEST) {
          queue.offer(read.getLast());
          model.offer(read.getLast());
        } else {
          deadlines.register(read.getLast());
          model.deadlines.register(read.getLast());
        }
      }
      for (int left = random.nextInt(30); left > 0; left--) {
        IndexEntry polled = read.get(random.nextInt(read.size()));
        List<Boolean> answers = new ArrayList<>();
        queue.claim(polled, answers::add);
        assertThat(answers).isEqualTo(model.claim(polled));
      }
      for (int left = random.nextInt(20 * seed); left > 0 && !running.isEmpty(); left--) {
        int index = random.nextInt(running.size());
        boolean succeeded = random.nextBoolean();
        queue.end(running.remove(index), succeeded);
        model.end(index, succeeded);
      }
      running.addAll(advanceBoth(queue, model, random.nextInt(10) > 0, random.nextBoolean()));
    }
  }

  private List<EarlyRequests.Request> advanceBoth(
      EarlyRequests queue, ScanningEarlyRequests model, boolean lagging, boolean includeBulk) {
    Instant now = clock.instant();
    List<EarlyRequests.Request> started = queue.takeNext(now, lagging, includeBulk);
    assertThat(started.stream().map(each -> Map.entry(each.entry, each.deadline)).toList())
        .isEqualTo(model.takeNext(lagging, includeBulk));
    assertThat(queue.unfinished()).isEqualTo(model.unfinishedSince(Instant.MIN));
    Map<Integer, RecordOrigin> first = new HashMap<>();
    for (RecordOrigin origin : model.unfinishedSince(now.minusSeconds(2))) {
      first.merge(origin.partition(), origin, (a, b) -> a.offset() < b.offset() ? a : b);
    }
    assertThat(queue.firstUnfinished(now)).containsExactlyInAnyOrderElementsOf(first.values());
    return started;
  }

  /** Returns a cancel, a replacement or a message. Some messages are due within the test. */
  private IndexEntry randomEntry(Random random, int offset) {
    String id = "id-" + random.nextInt(2_000);
    int kind = random.nextInt(10);
    Instant due = clock.instant().plusSeconds(random.nextInt(random.nextBoolean() ? 20 : 1_800));
    return new IndexEntry(
        new IndexKey("orders", id),
        kind < 2 ? IndexEntry.EntryKind.MESSAGE : IndexEntry.EntryKind.REQUEST,
        new RecordPosition(NOW, new RecordOrigin("delay", random.nextInt(3), offset)),
        kind < 3 ? Optional.of(new MessageId(id, due)) : Optional.empty());
  }

  private List<SendOutcome> submit(IndexEntry entry) {
    List<SendOutcome> outcomes = new ArrayList<>();
    indexer.submit(indexer.newOperation(entry, () -> {}), () -> true, outcomes::add);
    return outcomes;
  }

  private void runCalls() {
    while (!calls.isEmpty()) {
      calls.remove().run();
    }
  }

  private IdIndexer newIndexer() {
    var registry = new SimpleMeterRegistry();
    var skew = new ClockSkewMonitor(clock, clock::nanos, Duration.ofSeconds(2));
    var cancellation = new CancellationFixture(clock, skew, Runnable::run, registry);
    return new IdIndexer(
        store,
        cancellation.service.handler(),
        Redefinition.rules(
            store, cancellation.service.handler().decider(), clock, Duration.ofDays(1)),
        clock,
        Duration.ofDays(1),
        new BoundedExecutor(calls::add, 4),
        Runnable::run,
        registry);
  }

  private static IndexEntry cancel(String id, int offset) {
    return new IndexEntry(
        new IndexKey("orders", id),
        IndexEntry.EntryKind.REQUEST,
        new RecordPosition(NOW, new RecordOrigin("delay", 0, offset)),
        Optional.empty());
  }
}
