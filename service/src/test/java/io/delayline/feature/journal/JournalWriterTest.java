package io.delayline.feature.journal;

import static io.delayline.codec.SampleMessages.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.feature.journal.JournalEntry.Lag;
import io.delayline.feature.journal.JournalEntry.Overflow;
import io.delayline.feature.journal.JournalEntry.Regrouped;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class JournalWriterTest {

  private final ManualClock clock = new ManualClock(NOON);
  private final TestTable table = new TestTable();
  private final List<JournalEntry> written = table.contents().watchJournal();

  private final JournalWriter writer = new JournalWriter(table.journal(), new FakeHost(clock));

  private void flushAfter(int seconds) {
    clock.advance(Duration.ofSeconds(seconds));
    writer.flush();
  }

  private static Instant justAfter(int seconds) {
    return NOON.plusSeconds(seconds).plusMillis(1);
  }

  @Test
  void writesTheFirstLagAtOnceAndMergesTheNextMinute() {
    writer.recordRead(NOON.minusSeconds(60));
    flushAfter(0);
    assertThat(written).isEmpty();

    writer.recordRead(NOON.minusSeconds(61));
    flushAfter(0);
    for (int age : List.of(100, 300, 200)) {
      flushAfter(19);
      writer.recordRead(NOON.minusSeconds(age));
    }
    flushAfter(2);
    assertThat(written).hasSize(1);
    flushAfter(1);
    flushAfter(60);

    assertThat(written)
        .containsExactly(
            new Lag(justAfter(0), NOON.minusSeconds(61)),
            new Lag(justAfter(57), NOON.minusSeconds(300)));
  }

  @Test
  void keepsTheLatestTimeIfTheClockStepsBack() {
    writer.overflowed();
    clock.step(Duration.ofSeconds(-1));
    writer.overflowed();
    writer.flush();

    assertThat(written).containsExactly(new Overflow(justAfter(0)));
  }

  @Test
  void writesEverythingAsSoonAsTheTableWorksAgain() {
    table.unavailable(true);
    writer.recordRead(NOON.minusSeconds(500));
    writer.regrouped(Set.of("a"));
    writer.regrouped(Set.of());
    flushAfter(1);
    writer.overflowed();
    flushAfter(1);
    writer.recordRead(NOON.minusSeconds(100));
    table.unavailable(false);
    flushAfter(1);

    assertThat(written)
        .containsExactlyInAnyOrder(
            new Overflow(justAfter(1)),
            new Lag(justAfter(2), NOON.minusSeconds(500)),
            new Regrouped(justAfter(0), Set.of("a")));
  }

  @Test
  void storesOverflowBeforeALaterRegroupingDespiteTheInterval() {
    writer.overflowed();
    flushAfter(1);
    writer.overflowed();
    flushAfter(1);
    assertThat(written).hasSize(1);
    writer.regrouped(Set.of("a"));
    writer.flush();

    assertThat(written)
        .endsWith(new Overflow(justAfter(1)), new Regrouped(justAfter(2), Set.of("a")));
  }

  @Test
  void storesOverflowBeforeALaterRegroupingIfBothAreNotedDuringAFlush() {
    writer.regrouped(Set.of("a"));
    table.duringNext(
        TableCall.WRITE_JOURNAL,
        () -> {
          writer.overflowed();
          writer.regrouped(Set.of("b"));
        });
    writer.flush();

    assertThat(written)
        .endsWith(new Overflow(justAfter(0)), new Regrouped(justAfter(0), Set.of("b")));
  }

  @Test
  void storesOverflowBeforeALaterRegroupingIfClosingOvertakesAFlush() {
    writer.overflowed();
    writer.regrouped(Set.of("a"));
    table.duringNext(TableCall.WRITE_JOURNAL, () -> writer.close(Duration.ofSeconds(1)));
    writer.flush();

    assertThat(written)
        .containsExactly(new Overflow(justAfter(0)), new Regrouped(justAfter(0), Set.of("a")));
  }

  @Test
  void limitsTheChecksumsThatWait() {
    Set<String> full =
        IntStream.range(0, 1_000).mapToObj(Integer::toString).collect(Collectors.toSet());
    for (int round = 1; round <= 2; round++) {
      for (int i = 0; i < 60; i++) {
        clock.advance(Duration.ofMillis(1));
        writer.regrouped(full);
      }
      writer.flush();

      assertThat(written).hasSize(50 * round);
    }
  }
}
