package io.delayline.feature.requests.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TestIdIndex;
import io.delayline.feature.requests.index.IdIndexStore.ExpiringEntry;
import io.delayline.model.SendOutcome;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The order of the work of a busy indexer, which makes one call at a time here. */
class IndexPriorityTest {
  private final Queue<Runnable> duringWrite = new ArrayDeque<>();

  private final IndexerFixture fixture =
      new IndexerFixture(
          new TestIdIndex() {
            @Override
            public synchronized List<SendOutcome> putAll(List<ExpiringEntry> entries) {
              Optional.ofNullable(duringWrite.poll()).ifPresent(Runnable::run);
              return super.putAll(entries);
            }

            /** Without shared reads, each record takes a turn of its own. */
            @Override
            public synchronized Optional<List<IndexEntry>> entriesOfAll(
                List<IndexKey> keys, int limit) {
              return Optional.empty();
            }
          },
          1);

  /** Until a started record has finished, even an urgent cancel for its id must wait. */
  @Test
  void aMessageThatStartedWithAMoreUrgentRecordFinishesWithIt() {
    fixture.message("first", 1_800);
    fixture.message("urgent", 20);
    fixture.message("started", 45);
    fixture.message("distant", 1_800);
    duringWrite.add(() -> {
      fixture.message("next", 30);
      fixture.endLingers();
    });

    fixture.endLingers();

    assertThat(fixture.completed)
        .endsWith("message urgent", "message started", "message next", "message distant");
  }

  /** With a slow table, the calls of a backfill wait until their deadlines are the earliest. */
  @Test
  void aCancelOvertakesTheOldCallsOfAnotherTargetsBackfill() {
    duringWrite.add(() -> {
      fixture.target = "invoices";
      IntStream.range(0, 50).forEach(i -> fixture.message("reminder " + i, 86_400));
      fixture.endLingers();
    });
    duringWrite.add(() -> {
      fixture.clock.advance(Duration.ofSeconds(50));
      fixture.target = "orders";
      fixture.cancel("timeout");
      fixture.endLingers();
    });

    fixture.message("first", 1_800);
    fixture.endLingers();

    assertThat(fixture.completed).hasSize(52);
    assertThat(fixture.completed.subList(0, 3)).contains("cancel timeout");
  }

  @ParameterizedTest
  @CsvSource({"0, -7200", "50, 0"})
  void aWrongClockDoesNotPutASmallBacklogBehindLargeOnes(long bulkAhead, long ownAhead) {
    duringWrite.add(() -> {
      fixture.skew = Duration.ofSeconds(bulkAhead);
      for (int tenant = 0; tenant < 10; tenant++) {
        fixture.target = "tenant-" + tenant;
        IntStream.range(0, 200).forEach(i -> fixture.cancel("reminder " + i));
      }
      fixture.skew = Duration.ofSeconds(ownAhead);
      fixture.target = "refunds";
      IntStream.range(0, 10).forEach(i -> fixture.cancel("timeout " + i));
      fixture.endLingers();
    });
    fixture.message("first", 1_800);
    fixture.endLingers();

    assertThat(fixture.completed.subList(0, 30)).contains("cancel timeout 9");
  }

  /** Polling pauses in a partition until its long delays are indexed. */
  @Test
  void aFewLongDelaysDoNotWaitForTheCancelsOfAnotherTarget() {
    duringWrite.add(() -> {
      IntStream.range(0, 100).forEach(i -> fixture.cancel("reminder " + i));
      fixture.target = "refunds";
      IntStream.range(0, 50).forEach(i -> fixture.message("refund " + i, 1_800));
      fixture.endLingers();
    });

    fixture.message("first", 1_800);
    fixture.endLingers();

    assertThat(fixture.completed).hasSize(151);
    assertThat(fixture.completed.subList(0, 80)).contains("message refund 49");
  }
}
