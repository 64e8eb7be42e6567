package io.delayline.loadtest.sizing;

import io.delayline.local.drill.Fault;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Counts the DynamoDB calls for markers, packs and the watermark, and the write units that the
 * table reports for them. A replica's metrics do not separate them from those for messages.
 */
final class CancelCallCounter implements Fault {
  /** The partition key of an item, a key or a query. */
  private static final Pattern CANCEL_KEY = Pattern.compile("pk\":\\{\"S\":\"cancel");

  private static final Pattern UNITS = Pattern.compile("\"CapacityUnits\":([0-9.]+)");

  private final Fault table;
  private final LongAdder calls = new LongAdder();
  private final DoubleAdder writeUnits = new DoubleAdder();

  CancelCallCounter(Fault table) {
    this.table = table;
  }

  @Override
  public Reply answer(Call call, Api api) throws InterruptedException {
    Reply reply = table.answer(call, api);
    if (CANCEL_KEY.matcher(call.text()).find()) {
      calls.increment();
      if (!call.action().matches("Query|.*GetItem")) {
        // A write whose condition fails reports no units, but costs at least one.
        Matcher units = UNITS.matcher(reply.text());
        writeUnits.add(units.find() ? Double.parseDouble(units.group(1)) : 1);
      }
    }
    return reply;
  }

  long calls() {
    return calls.sum();
  }

  double writeUnits() {
    return writeUnits.sum();
  }
}
