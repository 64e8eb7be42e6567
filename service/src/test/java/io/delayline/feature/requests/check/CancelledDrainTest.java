package io.delayline.feature.requests.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.model.SourceRecord;
import io.delayline.relay.drain.DrainFixture;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Draining bundles that contain cancelled records. */
class CancelledDrainTest {
  private final DrainFixture fixture = new DrainFixture();

  @BeforeEach
  void start() {
    fixture.confirmClock();
  }

  /** Produced a minute ago with an explicit ID, and due a second after noon. */
  private static DelayedMessage message(long offset) {
    DelayedMessage message = DrainFixture.dueAfter(offset, 1_000);
    SourceRecord source = message.source();
    return new DelayedMessage(
        new SourceRecord(
            source.origin(), source.timestamp().minusSeconds(60), null, source.value(), List.of()),
        message.target(),
        new MessageId("id-" + offset, message.due()));
  }

  private void drain() throws InterruptedException {
    fixture.drainer.runOnce();
    fixture.markerReads.runAll();
    while (fixture.timer.size() > 0) {
      fixture.timer.runOnce();
    }
    fixture.batches.runAll();
  }

  @Test
  void settlesCancelledRecordsAndDeliversTheRest() throws Exception {
    fixture.cancels.table.editor().cancel(message(2));
    fixture.put(message(1), message(2), message(3));
    drain();
    assertThat(fixture.delivered()).containsExactly(1L, 3L);
    assertThat(fixture.queue.size()).isZero();
    fixture.assertNothingInFlight();
  }

  @Test
  void retriesTheBundleWhenTheCancellationCheckFails() throws Exception {
    fixture.cancels.table.editor().cancel(message(1));
    fixture.cancels.table.fail(TableCall.READ_MARKERS, CallFault.LOST_REQUEST);
    fixture.put(message(1));
    drain();
    assertThat(fixture.queue.size()).isEqualTo(1);
    fixture.assertNothingInFlight();
    fixture.advance(Duration.ofSeconds(2));
    drain();
    assertThat(fixture.queue.size()).isZero();
    assertThat(fixture.delivered()).isEmpty();
  }
}
