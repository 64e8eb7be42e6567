package io.delayline.loadtest.drill;

import io.delayline.model.HeaderNames;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Sends records over every path, on its own thread, until it is closed. */
final class UpgradeTraffic implements AutoCloseable {
  private static final int PERIOD_MILLIS = 500;
  private static final int SMALL_PER_PERIOD = 25;
  private static final int SMALL_BYTES = 200;

  /** Larger than a DynamoDB item, so the record is stored as two chunks. */
  private static final int CHUNKED_BYTES = 450_000;

  /** With the drill's scaled times, delays up to this are held, queued or parked. */
  private static final int MAX_DELAY_MILLIS = 22_000;

  /** Leaves a replica 15 s to read a cancel before the default cancel window begins. */
  private static final int CANCELLED_DELAY_MILLIS = 25_000;

  /** A pack needs four cancels that reach one replica within 200 ms. */
  private static final int CANCELS_PER_PACK = 5;

  private static final int PERIODS_PER_PACK = 4;

  private final DrillContext context;
  private final Runnable further;
  private final CancelResultReader results;
  private final Random random = new Random(23);
  private final AtomicLong ids = new AtomicLong();
  private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
  private final Future<?> sending;
  private int periods;

  /** Calls {@code further} in each period, to send more kinds of record. */
  UpgradeTraffic(DrillContext context, Runnable further) {
    this.context = context;
    this.further = further;
    this.results = new CancelResultReader(context);
    this.sending =
        executor.scheduleWithFixedDelay(this::sendMix, 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void sendMix() {
    context
        .sender()
        .sendSpread(context.target(), SMALL_PER_PERIOD, SMALL_BYTES, 0, MAX_DELAY_MILLIS, random);
    // Large records are expensive for the DynamoDB emulator.
    if (periods++ % context.scale().choose(2, 1) == 0) {
      context.sender().sendSpread(context.target(), 1, CHUNKED_BYTES, 0, MAX_DELAY_MILLIS, random);
    }
    sendCancelledAndReplaced(System.currentTimeMillis() + CANCELLED_DELAY_MILLIS);
    if (periods % PERIODS_PER_PACK == 0) {
      sendCancelledTogether(System.currentTimeMillis() + CANCELLED_DELAY_MILLIS);
    }
    further.run();
  }

  /** The records share their id, and so their partition. Their due times differ. */
  private void sendCancelledTogether(long lastDue) {
    String id = "together-" + ids.incrementAndGet();
    for (int i = 0; i < CANCELS_PER_PACK; i++) {
      results.expect(id, lastDue - i);
      send(id, lastDue - i, Map.of());
    }
    for (int i = 0; i < CANCELS_PER_PACK; i++) {
      send(id, lastDue - i, Map.of(HeaderNames.CANCEL, "true"));
    }
  }

  /** Sends each kind of record and cancel that the load has, and waits for the broker. */
  void sendOneOfEachKind(Instant due) {
    context.sender().sendRandom(context.target(), due, SMALL_BYTES, random);
    context.sender().sendRandom(context.target(), due, CHUNKED_BYTES, random);
    context.sender().flush();
    sendCancelledAndReplaced(due.toEpochMilli());
    sendCancelledTogether(due.toEpochMilli());
  }

  private void sendCancelledAndReplaced(long due) {
    String cancelled = "cancelled-" + ids.incrementAndGet();
    results.expect(cancelled, due);
    send(cancelled, due, Map.of());
    send(cancelled, due, Map.of(HeaderNames.CANCEL, "true"));

    String indexed = "indexed-" + ids.incrementAndGet();
    results.expect(indexed, due);
    send(indexed, due, Map.of());
    send(indexed, Map.of(HeaderNames.CANCEL, "true"));

    String replaced = "replaced-" + ids.incrementAndGet();
    long newDue = due + 1_000;
    results.expect(replaced, due);
    send(replaced, due, Map.of());
    context.ledger().promise(RequestSender.promise(replaced, newDue));
    send(replaced, newDue, Map.of(HeaderNames.REPLACES, Long.toString(due)));
  }

  private void send(String id, long due, Map<String, String> headers) {
    Map<String, String> all = new HashMap<>(headers);
    all.put(HeaderNames.UNTIL, Long.toString(due));
    send(id, all);
  }

  private void send(String id, Map<String, String> headers) {
    context.requests().send(context.target(), id, headers);
  }

  @Override
  public void close() {
    executor.close();
    if (sending.state() == Future.State.FAILED) {
      context.reportProblem("the load stopped early: " + sending.exceptionNow());
    }
    results.await();
  }
}
