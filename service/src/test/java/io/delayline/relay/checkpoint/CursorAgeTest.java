package io.delayline.relay.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.SampleMessages;
import io.delayline.runtime.MeterNames;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** The cursor age gauge, on which the promotion alarms are based. */
class CursorAgeTest {
  private static final long NOON = SampleMessages.NOON.getEpochSecond();

  private final CheckpointMonitorFixture fixture = new CheckpointMonitorFixture();

  private double age() {
    return fixture.gauge(MeterNames.CURSOR_AGE);
  }

  @Test
  void growsWhileNoTickRaisesFrontier() throws Exception {
    assertThat(age()).as("nothing seen yet").isZero();
    fixture.confirmClock();
    fixture.table.checkpoints().createCursor(0, Cursor.at(NOON + 900));
    fixture.table.checkpoints().createFrontier(new Frontier(NOON + 900, 1));
    fixture.monitor.runOnce();
    for (int second = 0; second < 45; second++) {
      assertThat(age()).as("the tick is not due").isZero();
      fixture.clock.advance(Duration.ofSeconds(1));
    }
    fixture.clock.advance(Duration.ofMinutes(14));
    double before = age();
    assertThat(before).isBetween(13 * 60.0, 15 * 60.0);
    fixture.clock.advance(Duration.ofMinutes(1));
    assertThat(age()).as("grows between checks").isEqualTo(before + 60);
    fixture.runChecks(1);
    assertThat(age()).isGreaterThanOrEqualTo(before + 60);
  }

  @Test
  void isRefreshedMoreOftenWhileLagging() throws Exception {
    fixture.confirmClock();
    fixture.table.checkpoints().createCursor(0, Cursor.at(NOON - 3_600));
    fixture.table.checkpoints().createFrontier(new Frontier(NOON - 3_600, 1));
    fixture.monitor.runOnce();
    assertThat(age()).isGreaterThan(3_600);
    Instant before = fixture.clock.instant();
    fixture.runChecks(1);
    assertThat(Duration.between(before, fixture.clock.instant()))
        .isLessThan(Duration.ofSeconds(15));
  }

  /** A shard with a missing cursor is not promoted, even if all other shards are up to date. */
  @Test
  void growsWhileCursorIsMissing() throws Exception {
    fixture.table.checkpoints().createCursor(0, Cursor.at(NOON + 890));
    fixture.table.checkpoints().createCursor(1, Cursor.at(NOON + 900));
    fixture.table.checkpoints().createFrontier(new Frontier(NOON + 900, 2));
    fixture.monitor.runOnce();
    fixture.table.editor().removeCursor(0);
    assertAgeGrows();
    assertThat(fixture.monitor.problem()).get().asString().contains("cursor of shard 0");
  }

  @Test
  void growsWhileCursorIsUnreadable() throws Exception {
    fixture.table.checkpoints().createCursor(0, Cursor.at(NOON + 900));
    fixture.table.checkpoints().createFrontier(new Frontier(NOON + 900, 1));
    fixture.monitor.runOnce();
    fixture.table.editor().corruptCursor(0);
    assertAgeGrows();
  }

  /** Otherwise a restart, which repairs nothing, would clear the alarm. */
  @Test
  void growsFromStartupIfNothingWasEverRead() throws Exception {
    fixture.table.editor().corruptFrontier();
    fixture.monitor.runOnce();
    assertAgeGrows();
  }

  /** Advances the healthy shard for an hour and asserts that the age still grows. */
  private void assertAgeGrows() throws InterruptedException {
    for (int minute = 0; minute < 60; minute++) {
      fixture.clock.advance(CheckpointMonitorFixture.PERIOD);
      fixture
          .table
          .checkpoints()
          .cursor(1)
          .ifPresent(
              at -> fixture.table.checkpoints().moveCursor(1, at, Cursor.at(at.second() + 60)));
      fixture.runChecks(1);
    }
    assertThat(age()).isGreaterThan(1_800);
  }
}
