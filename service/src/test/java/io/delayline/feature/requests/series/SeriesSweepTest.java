package io.delayline.feature.requests.series;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TestIdIndex;
import io.delayline.codec.SampleMessages;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.model.ApplicationId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests which series each sweep reads. The simulation tests what it does with them. */
class SeriesSweepTest {
  /** The number that docs/operator/limits.md promises. */
  private static final int LIMIT = 50_000;

  /** Lists series with consecutive numbers, and notes whose states are read. */
  private static final class NumberedSeries extends TestIdIndex {
    private final List<Long> checked = new ArrayList<>();
    private long count;
    private long failAfter = -1;

    @Override
    public synchronized List<IndexEntry> listShard(
        int shard, Optional<IndexEntry> after, int limit) {
      if (after.map(NumberedSeries::number).equals(Optional.of(failAfter))) {
        failAfter = -1;
        throw new ServiceUnavailableException("throttled");
      }
      long first = after.map(last -> number(last) + LIST_SHARDS).orElse((long) shard);
      return LongStream.iterate(first, number -> number < count, number -> number + LIST_SHARDS)
          .limit(limit)
          .mapToObj(number ->
              SeriesStore.entryAt(
                  new IndexKey("orders", new ApplicationId("id" + number)),
                  new RecordPosition(SampleMessages.NOON, new RecordOrigin("delay", 0, number))))
          .toList();
    }

    @Override
    public synchronized Optional<SeriesState> state(IndexEntry definition) {
      checked.add(number(definition));
      return Optional.empty();
    }

    private static long number(IndexEntry definition) {
      return definition.position().origin().offset();
    }
  }

  private final NumberedSeries store = new NumberedSeries();
  private final SeriesSweep sweep = newSweep();

  @SuppressWarnings("NullAway") // A series without a state is neither sent nor reported.
  private SeriesSweep newSweep() {
    var host = new FakeHost(new ManualClock(SampleMessages.NOON));
    var ender = new SeriesEnder(SeriesStopper.of(store, host.wall(), Duration.ZERO), null);
    return new SeriesSweep(
        new SeriesContinuer(ender, null, null, null, host),
        () -> true,
        () -> (_, _) -> false,
        host);
  }

  private long distinctChecked() {
    return store.checked.stream().distinct().count();
  }

  @Test
  void checksEverySeriesOnceInEachSweepUpToTheLimit() {
    store.count = LIMIT;
    for (int i = 0; i < 2; i++) {
      store.checked.clear();

      sweep.start();

      assertThat(store.checked.size()).isEqualTo(LIMIT);
      assertThat(distinctChecked()).isEqualTo(LIMIT);
    }
  }

  @Test
  void goesOnWithinAShardInTheNextSweepBeyondTheLimit() {
    store.count = 2 * LIMIT - 1_000;

    sweep.start();
    assertThat(store.checked.size()).isBetween(LIMIT, LIMIT + 500);
    sweep.start();

    assertThat(distinctChecked()).isEqualTo(store.count);
  }

  /** The failure comes after the first page of the fourth shard. */
  @Test
  void checksEverySeriesInTheSweepAfterAFailedPage() {
    store.count = 20_000;
    store.failAfter = 3 + 499 * SeriesStore.LIST_SHARDS;
    sweep.start();
    assertThat(store.checked.size()).isEqualTo(3 * 1_250 + 500);
    store.checked.clear();

    sweep.start();

    assertThat(store.checked.getFirst()).isEqualTo(3 + 500 * SeriesStore.LIST_SHARDS);
    assertThat(distinctChecked()).isEqualTo(store.count);
  }
}
