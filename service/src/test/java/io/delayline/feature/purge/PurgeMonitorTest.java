package io.delayline.feature.purge;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.CapturedLog;
import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.codec.SampleMessages;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.MeterNames;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PurgeMonitorTest {
  private static final Instant DUE = SampleMessages.NOON.plusSeconds(1);
  private static final DelayedMessage MESSAGE = SampleMessages.message(0, DUE, 1);
  private static final String TARGET = MESSAGE.target().topic();
  private static final Instant WRITTEN = MESSAGE.source().timestamp();
  private static final PurgeRule RULE =
      new PurgeRule("p", TARGET, WRITTEN, WRITTEN, WRITTEN, DUE.plusMillis(1));

  private final ManualClock clock = new ManualClock(SampleMessages.NOON);
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final TestTable table = new TestTable();
  private final PurgeMonitor monitor = table.newPurgeMonitor(clock, registry);
  private final List<String> results = new ArrayList<>();

  private void awaitRead() throws InterruptedException {
    int before = table.calls(TableCall.READ_PURGES);
    while (table.calls(TableCall.READ_PURGES) == before) {
      monitor.runOnce();
    }
  }

  private void dropAtDueTime(int copies) throws InterruptedException {
    table.setPurges(List.of(RULE));
    awaitRead();
    clock.advance(Duration.between(clock.instant(), DUE));
    for (int i = 0; i < copies; i++) {
      monitor.drop(
          MESSAGE,
          outcome -> results.add(outcome == SendOutcome.Dropped.PURGED ? "dropped" : "kept"),
          () -> results.add("undone"));
    }
  }

  @Test
  void logsTheRulesWhenTheyChange() throws InterruptedException {
    try (var log = new CapturedLog(PurgeMonitor.class)) {
      table.setPurges(List.of(RULE));
      awaitRead();
      table.setPurges(List.of());
      awaitRead();
      assertThat(log.lines())
          .containsExactly(
              "The purge rules are now p (%s, written from %s to %s)"
                  .formatted(TARGET, WRITTEN, WRITTEN),
              "The purge rules are now empty");
    }
  }

  @Test
  void ruleCoversBothEndsOfItsRangeUntilItExpires() {
    assertThat(new PurgeRules(1, List.of(RULE)).find(MESSAGE)).contains(RULE);
    assertThat(RULE.covers(TARGET, WRITTEN.minusMillis(1), DUE)).isFalse();
    assertThat(RULE.covers(TARGET, WRITTEN.plusMillis(1), DUE)).isFalse();
    assertThat(RULE.covers(TARGET + "2", WRITTEN, DUE)).isFalse();
    assertThat(RULE.covers(TARGET, WRITTEN, RULE.expiresAt())).isFalse();
  }

  @Test
  void readsOncePerIntervalWhileIdle() throws InterruptedException {
    for (int i = 0; i < 4; i++) {
      awaitRead();
    }
    assertThat(clock.instant()).isEqualTo(SampleMessages.NOON.plusSeconds(15));
  }

  @Test
  void dueMessagesShareOneRead() throws InterruptedException {
    dropAtDueTime(3);
    assertThat(results).isEmpty();
    awaitRead();
    assertThat(results).containsExactly("dropped", "dropped", "dropped");
    assertThat(clock.instant()).isEqualTo(DUE);
    assertThat(registry.counter(MeterNames.PURGED).count()).isEqualTo(3);
  }

  @Test
  void seesAnUndoThatItsCopyLacks() throws InterruptedException {
    dropAtDueTime(1);
    table.setPurges(List.of());
    awaitRead();
    assertThat(results).containsExactly("undone");
    assertThat(registry.get(MeterNames.PURGE_REVISION).gauge().value()).isEqualTo(2);
  }

  @Test
  void seesAnUndoAfterAReadWithAFastClock() throws InterruptedException {
    table.setPurges(List.of(RULE));
    clock.step(Duration.ofSeconds(30));
    awaitRead();
    clock.step(Duration.ofSeconds(-30));
    table.setPurges(List.of());
    clock.advance(Duration.ofSeconds(1));

    monitor.drop(MESSAGE, _ -> results.add("dropped"), () -> results.add("undone"));
    awaitRead();

    assertThat(results).containsExactly("undone");
  }

  @Test
  void neitherDropsNorReleasesAMessageWhileTheRulesAreUnreadable() throws InterruptedException {
    dropAtDueTime(1);
    table.unavailable(true);
    awaitRead();
    assertThat(results).containsExactly("kept");
    assertThat(monitor.mayDrop(MESSAGE)).isTrue();
  }

  @Test
  void passesNoMessageWhileTheRulesAreInvalid() throws InterruptedException {
    awaitRead();
    table.setPurges(List.of(RULE));
    table.editor().setPurgeVersion(2);
    awaitRead();
    check();
    assertThat(monitor.problem().orElseThrow()).contains("delivers no messages", "Upgrade it.");
    assertThat(monitor.unreadyReason()).isEqualTo(monitor.problem());
    table.editor().setPurgeVersion(1);
    awaitRead();
    check();
    assertThat(results).containsExactly("Wait", "Deliver");
    assertThat(monitor.problem()).isEmpty();
  }

  @Test
  void needsTheTableOnlyForTheFirstRead() throws InterruptedException {
    assertThat(monitor.unreadyReason()).isPresent();
    check();
    awaitRead();
    table.unavailable(true);
    for (int i = 0; i < 30; i++) {
      awaitRead();
    }
    check();
    assertThat(results).containsExactly("Wait", "Deliver");
    assertThat(monitor.unreadyReason()).isEmpty();
  }

  @Test
  void readsTheRulesAfterAFreezeBeforeAMessagePasses() throws InterruptedException {
    awaitRead();
    table.setPurges(List.of(RULE));
    clock.advance(PurgeMonitor.PROPAGATION_TIME.plusMillis(1));
    check();
    assertThat(results).isEmpty();
    awaitRead();
    assertThat(results).containsExactly("Deliver");
    assertThat(monitor.mayDrop(MESSAGE)).isTrue();
  }

  private void check() {
    monitor.check(MESSAGE, verdict -> results.add(verdict.getClass().getSimpleName()));
  }
}
