package io.delayline.feature.backlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.SampleMessages;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The contract of {@link BacklogStore}, run on the table in memory and on an emulator. */
public abstract class BacklogStoreContract {
  private static final long HOUR = SampleMessages.NOON.getEpochSecond();

  /** Returns the same, initially empty store throughout a test. */
  protected abstract BacklogStore store();

  @Test
  protected void sumsCountsByMinuteInOrder() {
    assertThat(store().read(HOUR, Long.MAX_VALUE)).isEmpty();
    store().add(List.of(minute(59, 3, 300), minute(0, 1, 0)));
    store().add(List.of(minute(60, 1_000_000_000_000L, 5)));
    store().add(List.of(minute(0, 2, 200)));
    List<BacklogMinute> all =
        List.of(minute(0, 3, 200), minute(59, 3, 300), minute(60, 1_000_000_000_000L, 5));
    assertThat(store().read(HOUR + 1_800, HOUR + 3_600)).as("the whole hour").isEqualTo(all);
    assertThat(store().read(0, HOUR + 3_599)).isEqualTo(all.subList(0, 2));
    assertThat(store().read(HOUR + 3_600, Long.MAX_VALUE)).isEqualTo(all.subList(2, 3));
  }

  @Test
  protected void addsAllMinutesOfAnHourInOneCall() {
    List<BacklogMinute> full = LongStream.range(0, 60).mapToObj(i -> minute(i, 1 + i, i)).toList();
    store().add(full);
    assertThat(store().read(HOUR, Long.MAX_VALUE)).isEqualTo(full);
  }

  @Test
  protected void listsTheDueSecondsOfASparseHour() {
    store().add(List.of(dueAt(0), dueAt(3_599)));
    store().add(List.of(dueAt(7)));
    store().add(List.of(dueAt(7)));
    assertThat(dueSeconds()).containsExactly(0L, 7L, 3_599L);
  }

  @Test
  protected void countsCancelsInAnyOrderAndKeepsTheDueSeconds() {
    BacklogMinute cancel = BacklogMinute.ofCancel(SampleMessages.NOON.plusSeconds(7));
    store().add(List.of(cancel));
    assertThat(store().read(HOUR, HOUR)).isEmpty();
    store().add(List.of(dueAt(7).plus(dueAt(7)).plus(dueAt(9))));
    store().add(List.of(cancel));
    assertThat(store().read(HOUR, HOUR))
        .containsExactly(new BacklogMinute(HOUR, 3, 3, 1 << 7 | 1 << 9, 2));
  }

  @Test
  protected void keepsEveryCountAndDueSecondWhenAnHourBecomesDense() {
    List<Long> added = new ArrayList<>();
    for (long second = 0; second < 9; second++) {
      List<Long> seconds = LongStream.iterate(second, next -> next + 60).limit(60).boxed().toList();
      store().add(seconds.stream().map(BacklogStoreContract::dueAt).toList());
      added.addAll(seconds);
    }
    assertThat(dueSeconds()).containsAll(added);
    assertThat(store().read(HOUR, HOUR)).hasSize(60).map(BacklogMinute::records).containsOnly(9L);
  }

  private List<Long> dueSeconds() {
    return store().read(HOUR, HOUR).stream()
        .flatMapToLong(BacklogMinute::dueSeconds)
        .mapToObj(second -> second - HOUR)
        .toList();
  }

  private static BacklogMinute dueAt(long second) {
    return BacklogMinute.of(SampleMessages.NOON.plusSeconds(second), 1);
  }

  private static BacklogMinute minute(long number, long records, long bytes) {
    return new BacklogMinute(HOUR + 60 * number, records, bytes);
  }
}
