package io.delayline.relay.park;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.codec.SampleMessages;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.queue.DelayQueue.OutgoingBundle;
import io.delayline.relay.queue.FakeDelayQueue;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LateWriteCheckTest {
  private final ParkFixture fixture = new ParkFixture();

  /** A row that is in the table. */
  private ParkedRow written(long offset, Instant due) {
    return written(fixture, offset, due);
  }

  private static ParkedRow written(ParkFixture fixture, long offset, Instant due) {
    ParkedRow row = fixture.row(SampleMessages.message(offset, due, 100));
    assertThat(fixture.table.rows().put(List.of(row))).containsExactly(SendOutcome.ACKNOWLEDGED);
    return row;
  }

  @Test
  void keepsRowAtOrAboveFrontier() {
    List<ParkedRow> rows =
        List.of(
            written(1, ParkFixture.FRONTIER),
            written(2, ParkFixture.FRONTIER.plusMillis(999)),
            written(3, ParkFixture.FRONTIER.plusSeconds(1)));

    assertThat(fixture.lateWriteCheck.check(rows).outcomes())
        .hasSize(3)
        .containsOnly(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.parked()).containsExactly(1L, 2L, 3L);
    assertThat(fixture.queue.size()).isZero();
    assertThat(fixture.rowsWritten()).isEqualTo(3);
    assertThat(fixture.table.calls(TableCall.READ_FRONTIER))
        .as("one read for the batch and one in the fixture")
        .isEqualTo(2);
  }

  @Test
  void enqueuesAndRollsBackRowBelowFrontier() {
    List<ParkedRow> rows =
        List.of(written(1, ParkFixture.FRONTIER.minusMillis(1)), written(2, ParkFixture.FRONTIER));

    assertThat(fixture.lateWriteCheck.check(rows).outcomes())
        .hasSize(2)
        .containsOnly(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.queued()).containsExactly(1L);
    assertThat(fixture.parked()).as("rollback is asynchronous").containsExactly(1L, 2L);
    fixture.runRollbacks();
    assertThat(fixture.parked()).containsExactly(2L);
    assertThat(fixture.lateWrites()).isEqualTo(1);
    assertThat(fixture.rowsWritten()).isEqualTo(2);
  }

  /** The writer cannot know whether the promoter's read found the row. */
  @Test
  void countsLateRowAsPossibleDuplicate() {
    ParkedRow late = written(1, ParkFixture.FRONTIER.minusSeconds(1));
    fixture.lateWriteCheck.check(List.of(late, written(2, ParkFixture.FRONTIER)));
    fixture.runRollbacks();
    assertThat(fixture.redelivered()).isEqualTo(1);
  }

  @Test
  void countsNoDuplicateIfRolledBackBeforeFrontierPasses() {
    List<ParkedRow> rows =
        List.of(
            written(1, ParkFixture.FRONTIER.plusSeconds(60)),
            written(2, ParkFixture.FRONTIER.plusSeconds(3_600)));
    fixture.table.fail(TableCall.READ_FRONTIER, CallFault.THROTTLED);
    fixture.lateWriteCheck.check(rows);
    fixture.table.checkpoints().raiseFrontier(ParkFixture.FRONTIER.getEpochSecond() + 61);
    fixture.runRollbacks();
    assertThat(fixture.redelivered()).as("the frontier passed only the first row").isEqualTo(1);
  }

  @Test
  void enqueuesBundleBeforeDeletingRow() {
    List<Integer> rowsAtSend = new ArrayList<>();
    ParkFixture[] itself = new ParkFixture[1];
    itself[0] =
        new ParkFixture(clock ->
            new FakeDelayQueue(clock) {
              @Override
              public synchronized List<SendOutcome> send(List<OutgoingBundle> entries) {
                rowsAtSend.add(itself[0].table.contents().rowCount());
                return super.send(entries);
              }
            });
    ParkedRow row = written(itself[0], 1, ParkFixture.FRONTIER.minusSeconds(1));
    itself[0].lateWriteCheck.check(List.of(row));
    itself[0].runRollbacks();

    assertThat(rowsAtSend).containsExactly(1);
    assertThat(itself[0].table.contents().rowCount()).isZero();
  }

  @Test
  void overflowsAndRollsBackIfFrontierIsUnreadable() {
    ParkedRow row = written(1, ParkFixture.FRONTIER.plusSeconds(3_600));
    fixture.table.fail(TableCall.READ_FRONTIER, CallFault.THROTTLED);

    assertThat(fixture.lateWriteCheck.check(List.of(row)).outcomes())
        .containsExactly(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.queued()).containsExactly(1L);
    fixture.runRollbacks();
    assertThat(fixture.table.contents().rowCount()).isZero();
    assertThat(fixture.overflowed()).isEqualTo(1);
    assertThat(fixture.lateWrites()).isZero();
    assertThat(fixture.rowsWritten()).isEqualTo(1);
  }

  /** Otherwise every row would be written, sent and rolled back. */
  @Test
  void probesWithOneRowWhileFrontierIsUnreadable() {
    fixture.table.fail(TableCall.READ_FRONTIER, CallFault.THROTTLED, CallFault.THROTTLED);
    assertThat(fixture.parker.park(fixture.anHourAhead(5)))
        .hasSize(5)
        .containsOnly(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.rollback.size()).as("the whole first batch was written").isEqualTo(5);
    assertThat(fixture.parker.park(fixture.anHourAhead(5)))
        .hasSize(5)
        .containsOnly(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.rollback.size()).as("one probe row was added").isEqualTo(6);
    assertThat(fixture.queue.size()).isEqualTo(10);

    assertThat(fixture.parker.park(fixture.anHourAhead(5)))
        .hasSize(5)
        .containsOnly(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.rowsWritten()).as("the second probe succeeded").isEqualTo(7);
    assertThat(fixture.parker.park(fixture.anHourAhead(5)))
        .hasSize(5)
        .containsOnly(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.rowsWritten()).isEqualTo(12);
  }

  @Test
  void keepsRowWithUnknownOutcomeIfSendFails() {
    ParkedRow row = written(1, ParkFixture.FRONTIER.minusSeconds(1));
    fixture.queue.fail(FakeDelayQueue.QueueCall.SEND, CallFault.THROTTLED);

    assertThat(fixture.lateWriteCheck.check(List.of(row)).outcomes())
        .as("the row may still be promoted")
        .allMatch(ParkFixture::isUnknown);
    assertThat(fixture.table.contents().rowCount()).isEqualTo(1);
    assertThat(fixture.lateWrites()).isZero();
  }

  @Test
  void rollsBackRowThatSqsPermanentlyRejects() {
    List<ParkedRow> rows =
        List.of(
            written(1, ParkFixture.FRONTIER.minusSeconds(1)),
            written(2, ParkFixture.FRONTIER.minusSeconds(2)));
    fixture.queue.fail(FakeDelayQueue.QueueCall.SEND, CallFault.PARTLY_REJECTED);

    List<SendOutcome> outcomes = fixture.lateWriteCheck.check(rows).outcomes();
    assertThat(outcomes.getFirst()).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(outcomes.getLast()).isInstanceOf(SendOutcome.PermanentFailure.class);
    fixture.runRollbacks();
    assertThat(fixture.table.contents().rowCount()).isZero();
  }

  @Test
  void batchesSendsOfLateRows() {
    List<ParkedRow> rows =
        IntStream.rangeClosed(1, 25)
            .mapToObj(i -> written(i, ParkFixture.FRONTIER.minusSeconds(i)))
            .toList();
    assertThat(fixture.lateWriteCheck.check(rows).outcomes())
        .hasSize(25)
        .containsOnly(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.queue.calls(FakeDelayQueue.QueueCall.SEND)).isEqualTo(3);
    assertThat(fixture.queue.size()).isEqualTo(25);
  }

  @Test
  void updatesShardCountFromFrontier() {
    fixture.table.checkpoints().raiseShards(9);
    fixture.lateWriteCheck.check(List.of(written(1, ParkFixture.FRONTIER)));
    assertThat(fixture.shards.orOne()).isEqualTo(9);
  }

  @Test
  void retriesFailedRollback() {
    ParkedRow row = written(1, ParkFixture.FRONTIER.minus(Duration.ofMinutes(1)));
    fixture.table.fail(TableCall.ROLL_BACK_ROW, CallFault.THROTTLED);
    assertThat(fixture.lateWriteCheck.check(List.of(row)).outcomes())
        .containsExactly(SendOutcome.ACKNOWLEDGED);
    assertThatThrownBy(fixture.rollback::runOnce)
        .isInstanceOf(ServiceUnavailableException.class)
        .hasMessageContaining("1 pending");
    assertThat(fixture.queued()).containsExactly(1L);
    assertThat(fixture.writeBudget.records())
        .as("a pending rollback holds its budget")
        .isEqualTo(1);

    fixture.runRollbacks();
    assertThat(fixture.table.contents().rowCount()).isZero();
    assertThat(fixture.writeBudget.records()).isZero();
    assertThat(fixture.writeBudget.bytes()).isZero();
  }
}
