package io.delayline.local.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class DeliveryLedgerTest {
  private static final long DUE = 1_000;
  private static final long FINGERPRINT = 42;

  private final Ledger ledger = new Ledger();

  @Test
  void reportsEachViolationById() {
    List.of("correct", "lost", "early", "altered").forEach(this::expect);
    deliver("correct", DUE, FINGERPRINT);
    deliver("early", DUE - 1, FINGERPRINT);
    deliver("altered", DUE, FINGERPRINT);
    deliver("altered", DUE, FINGERPRINT + 1);
    deliver("unexpected", DUE, FINGERPRINT);

    Verdict verdict = ledger.verdict();

    assertThat(verdict.lost()).containsExactly("lost");
    assertThat(verdict.early()).containsExactly("early");
    assertThat(verdict.altered()).containsExactly("altered");
    assertThat(verdict.unasked()).containsExactly("unexpected");
    assertThat(verdict.once()).isEqualTo(2);
    assertThat(verdict.duplicates()).isEqualTo(1);
  }

  @Test
  void measuresTheEarliestDeliveryRegardlessOfCallOrder() {
    deliver("a", DUE + 30, FINGERPRINT);
    deliver("a", DUE + 10, FINGERPRINT);
    expect("a");

    assertThat(ledger.verdict().broken()).isEmpty();
    assertThat(ledger.verdict().lateness().max()).isEqualTo(10);
  }

  @Test
  void onlyACancelThirtySecondsBeforeTheDueTimeMustTakeEffect() {
    cancel("dropped", DUE - 30_000);
    cancel("revived", DUE - 30_000);
    cancel("late and dropped", DUE - 29_999);
    cancel("late and delivered", DUE - 29_999);

    deliver("revived", DUE, FINGERPRINT);
    deliver("late and delivered", DUE, FINGERPRINT);

    assertThat(ledger.complete()).isTrue();
    assertThat(ledger.verdict().timelyCancels()).isEqualTo(2);
    assertThat(ledger.verdict().broken())
        .containsExactly("delivered despite a timely cancel: [revived]");
  }

  @Test
  void aRecordWithALateCancelMustNotBeEarly() {
    cancel("late", DUE);

    deliver("late", DUE - 1, FINGERPRINT);

    assertThat(ledger.verdict().early()).containsExactly("late");
  }

  private void cancel(String id, long acknowledgedMillis) {
    Promise record = new Promise(id, DUE, FINGERPRINT, 0, true);
    ledger.expectCancel(record);
    ledger.cancelWritten(record, acknowledgedMillis);
  }

  private void expect(String id) {
    ledger.promise(new Promise(id, DUE, FINGERPRINT, 0, true));
  }

  private void deliver(String id, long appendedMillis, long fingerprint) {
    ledger.arrived(new Arrival(id, "delay-0-0", appendedMillis, fingerprint));
  }
}
