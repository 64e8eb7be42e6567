package io.delayline.relay.park;

import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import io.delayline.relay.park.ParkedRowFactory.PackedRow;
import io.delayline.runtime.InFlightBudget;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;

/**
 * Parks bundles that overflowed to the delay queue and were received long before their due time.
 * They overflow again if the budget for table writes is exhausted.
 *
 * @param writeBudget limits the records and bytes being written to the table
 */
public record OverflowParker(RowParker parker, ParkedRowFactory rows, InFlightBudget writeBudget)
    implements OverflowSink {

  @Override
  public List<List<SendOutcome>> park(List<OverflowedBundle> received) {

    List<List<PackedRow>> packedRows =
        received.stream().map(each -> rows.of(each.bundle(), each.messages())).toList();
    List<ParkedRow> all = packedRows.stream().flatMap(List::stream).map(PackedRow::row).toList();
    Iterator<SendOutcome> outcomes =
        parker.batches(all).stream()
            .flatMap(batch -> parkWithinBudget(batch).stream())
            .toList()
            .iterator();
    List<List<SendOutcome>> results = new ArrayList<>();
    for (int i = 0; i < received.size(); i++) {
      IdentityHashMap<DelayedMessage, SendOutcome> byMessage = new IdentityHashMap<>();
      for (PackedRow row : packedRows.get(i)) {
        SendOutcome outcome = outcomes.next();
        row.messages().forEach(message -> byMessage.put(message, outcome));
      }
      results.add(received.get(i).messages().stream().map(byMessage::get).toList());
    }
    return results;
  }

  private List<SendOutcome> parkWithinBudget(List<ParkedRow> batch) {
    if (writeBudget.isFull()) {
      return parker.overflow(batch);
    }
    int records = batch.stream().mapToInt(ParkedRow::count).sum();
    long bytes = batch.stream().mapToLong(row -> row.bundle().size()).sum();
    writeBudget.acquire(records, bytes);
    try {
      return parker.park(batch);
    } finally {
      writeBudget.release(records, bytes);
    }
  }
}
