package io.delayline.feature.requests.index;

import io.delayline.feature.requests.index.IdIndexStore.ExpiringEntry;
import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.DeadlineBatcher;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Writes the entries of many operations in few calls. An operation whose write fails here repeats
 * it on its own, with the usual retries.
 */
record SharedIndexWrites(IdIndexStore store) {
  private record Write(IndexOperation operation, ExpiringEntry entry) {}

  void write(List<IndexOperation> operations) {
    List<Write> writes = new ArrayList<>();
    for (IndexOperation operation : operations) {
      operation.batchableWrites().forEach(entry -> writes.add(new Write(operation, entry)));
    }
    Set<IndexOperation> failed = new HashSet<>();
    for (int from = 0; from < writes.size(); from += DeadlineBatcher.MAX_WRITES) {
      List<Write> batch =
          writes.subList(from, Math.min(writes.size(), from + DeadlineBatcher.MAX_WRITES));
      List<SendOutcome> outcomes = store.putAll(batch.stream().map(Write::entry).toList());
      for (int i = 0; i < batch.size(); i++) {
        if (!(outcomes.get(i) instanceof SendOutcome.Acknowledged)) {
          failed.add(batch.get(i).operation());
        }
      }
    }
    for (Write write : writes) {
      if (!failed.contains(write.operation())) {
        write.operation().markWritten();
      }
    }
  }
}
