package io.delayline.feature.requests.index;

import io.delayline.feature.requests.index.IdIndexStore.ExpiringEntry;
import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.DeadlineBatcher;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Gatherers;

/**
 * Writes the entries of many operations in few calls. An operation whose write fails here repeats
 * it on its own, with the usual retries.
 */
record SharedIndexWrites(IdIndexStore store) {
  private record Write(IndexOperation operation, ExpiringEntry entry) {}

  void write(List<IndexOperation> operations) {
    List<Write> writes =
        operations.stream()
            .flatMap(each -> each.batchableWrites().stream().map(entry -> new Write(each, entry)))
            .toList();
    Set<IndexOperation> failed = new HashSet<>();
    for (List<Write> batch :
        writes.stream().gather(Gatherers.windowFixed(DeadlineBatcher.MAX_WRITES)).toList()) {
      List<SendOutcome> outcomes = store.putAll(batch.stream().map(Write::entry).toList());
      for (int i = 0; i < batch.size(); i++) {
        if (!(outcomes.get(i) instanceof SendOutcome.Acknowledged)) {
          failed.add(batch.get(i).operation());
        }
      }
    }
    writes.stream()
        .map(Write::operation)
        .filter(operation -> !failed.contains(operation))
        .forEach(IndexOperation::markWritten);
  }
}
