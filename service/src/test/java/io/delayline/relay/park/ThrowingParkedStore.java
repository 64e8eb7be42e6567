package io.delayline.relay.park;

import io.delayline.model.RowPartitionKey;
import io.delayline.model.SendOutcome;
import java.util.List;
import java.util.Optional;

/** A store whose put throws, in violation of its contract. */
record ThrowingParkedStore(List<ParkedRow> rolledBack) implements ParkedStore {
  @Override
  public List<SendOutcome> put(List<ParkedRow> rows) {
    throw new IllegalStateException("simulated contract violation");
  }

  @Override
  public SendOutcome rollBack(ParkedRow row) {
    rolledBack.add(row);
    return SendOutcome.ACKNOWLEDGED;
  }

  @Override
  public List<SendOutcome> delete(List<RowKey> rows) {
    throw new AssertionError("unexpected call");
  }

  @Override
  public RowPage read(RowPartitionKey key, Optional<String> after) {
    throw new AssertionError("unexpected call");
  }

  @Override
  public RowPage readFirst(RowPartitionKey key) {
    throw new AssertionError("unexpected call");
  }
}
