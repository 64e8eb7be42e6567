package io.delayline.relay.park;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.delayline.codec.SampleMessages;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.park.FakeParkedStore.ParkedStoreCall;
import io.delayline.relay.park.ParkedStore.MalformedItem;
import io.delayline.relay.park.ParkedStore.RowPage;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FakeParkedStoreTest extends ParkedStoreContract {
  private final ManualClock clock = new ManualClock(SampleMessages.NOON);
  private final FakeParkedStore store = new FakeParkedStore(clock);

  @Override
  protected ParkedStore store() {
    return store;
  }

  @Override
  protected void insertMalformed(RowPartitionKey key, String sortKey) {
    store.insertMalformed(key, new MalformedItem(sortKey, new byte[] {'x'}, "no bundle"));
  }

  @Test
  void fullPageAlwaysHasNextKey() {
    store.put(List.of(row(KEY, "a"), row(KEY, "b")));
    store.pageRows(2);
    assertThat(store.read(KEY, Optional.empty()).next()).contains("b");
    assertThat(store.read(KEY, Optional.of("b")))
        .isEqualTo(new RowPage(List.of(), Optional.empty()));
    store.pageRows(1);
    assertThat(readAll(KEY)).hasSize(2);
    assertThat(store.calls(ParkedStoreCall.READ)).isEqualTo(5);
  }

  @Test
  void appliesOneScriptedFaultPerCall() {
    ParkedRow row = row(KEY, "a");
    store.fail(ParkedStoreCall.PUT, CallFault.THROTTLED, CallFault.LOST_RESPONSE);
    assertThat(store.put(List.of(row))).containsExactly(SendOutcome.notApplied("throttled"));
    assertThat(store.size()).isZero();
    assertThat(store.put(List.of(row))).containsExactly(SendOutcome.unknownOutcome("no response"));
    assertThat(store.size()).isEqualTo(1);
    store.fail(ParkedStoreCall.READ, CallFault.THROTTLED);
    assertThatExceptionOfType(ServiceUnavailableException.class)
        .isThrownBy(() -> store.read(KEY, Optional.empty()));
    store.fail(ParkedStoreCall.ROLL_BACK, CallFault.LOST_REQUEST, CallFault.THROTTLED);
    store.heal();
    assertThat(store.rollBack(row)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(store.keys()).isEmpty();
  }

  @Test
  void keepsExpiredRowsUntilTtlDeletion() {
    store.put(List.of(row(KEY, "a"), row(new RowPartitionKey(KEY.second() + 1, 0), "b")));
    clock.advance(Duration.ofDays(7).plusMillis(1));
    assertThat(store.rows(KEY)).hasSize(1);
    assertThat(store.deleteExpired()).isEqualTo(1);
    assertThat(store.rows(KEY)).isEmpty();
    assertThat(store.size()).isEqualTo(1);
  }

  @Test
  void failsTestOnLimitViolation() {
    assertLimitViolation(IntStream.range(0, 26).mapToObj(i -> row(KEY, "row" + i)).toList());
    assertLimitViolation(List.of(row(KEY, "a"), row(KEY, "a")));
    assertLimitViolation(List.of(row(KEY, "")));
    assertLimitViolation(List.of(row(KEY, "é".repeat(513))));
    assertLimitViolation(List.of(row(KEY, "a", 400 * 1024)));
  }

  private void assertLimitViolation(List<ParkedRow> rows) {
    assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> store.put(rows));
  }
}
