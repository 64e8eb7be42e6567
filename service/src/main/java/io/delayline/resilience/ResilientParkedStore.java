package io.delayline.resilience;

import io.delayline.health.ExternalCall;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SendOutcome;
import io.delayline.relay.park.ParkedRow;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.park.RowKey;
import io.delayline.resilience.CallRetrier.Policy;
import java.util.List;
import java.util.Optional;

/** Retries and monitors the calls for parked rows. */
public record ResilientParkedStore(ParkedStore delegate, StoreCaller table) implements ParkedStore {
  /** Rows that an overloaded table rejects must overflow to SQS without much delay. */
  @Override
  public List<SendOutcome> put(List<ParkedRow> rows) {
    return table.batch(ExternalCall.WRITE_ROWS, Policy.BRIEF, rows, delegate::put);
  }

  @Override
  public List<SendOutcome> delete(List<RowKey> rows) {
    return table.batch(ExternalCall.DELETE_ROWS, Policy.STANDARD, rows, delegate::delete);
  }

  @Override
  public SendOutcome rollBack(ParkedRow row) {
    return table.single(ExternalCall.ROLL_BACK_ROW, Policy.STANDARD, row, delegate::rollBack);
  }

  @Override
  public RowPage read(RowPartitionKey key, Optional<String> after) {
    return table.get(ExternalCall.READ_ROWS, () -> delegate.read(key, after));
  }

  @Override
  public RowPage readFirst(RowPartitionKey key) {
    return table.get(ExternalCall.FIND_ROWS, () -> delegate.readFirst(key));
  }
}
