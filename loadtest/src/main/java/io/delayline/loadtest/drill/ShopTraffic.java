package io.delayline.loadtest.drill;

import io.delayline.loadtest.deployment.Futures;
import io.delayline.model.HeaderNames;
import io.delayline.testkit.Sleep;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Sends timeouts with ids to the drill's target until it is closed, and cancels two of every three
 * by id. Half of the cancels are timely. The others are written 20 s ahead, and so take effect only
 * if they do not wait behind other requests.
 */
final class ShopTraffic implements AutoCloseable {
  static final Duration DELAY = Duration.ofSeconds(40);

  private static final Duration INTERVAL = Duration.ofMillis(500);
  private static final Duration TIMELY_MARGIN = Duration.ofSeconds(35);
  private static final Duration SHORT_MARGIN = Duration.ofSeconds(20);

  private final DrillContext context;
  private final CancelResultReader results;
  private final Set<String> timely = ConcurrentHashMap.newKeySet();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Future<?> sending;
  private volatile boolean isClosed;

  ShopTraffic(DrillContext context) {
    this.context = context;
    this.results = new CancelResultReader(context);
    this.sending = threads.submit(this::sendUntilClosed);
  }

  private void sendUntilClosed() {
    List<Future<?>> cancels = new ArrayList<>();
    for (int i = 0; !isClosed; i++) {
      Instant now = Instant.now();
      long due = now.plus(DELAY).toEpochMilli();
      context.ledger().promise(RequestSender.promise("unpaid-" + i, due));
      send("unpaid-" + i, due);
      cancels.add(sendAndCancel("paid-early-" + i, due, TIMELY_MARGIN));
      cancels.add(sendAndCancel("paid-late-" + i, due, SHORT_MARGIN));
      Sleep.until(now.plus(INTERVAL));
    }
    cancels.forEach(cancel -> Futures.await(cancel, "cancel a timeout"));
  }

  private void send(String id, long due) {
    context.requests().send(context.target(), id, Map.of(HeaderNames.UNTIL, Long.toString(due)));
  }

  private Future<?> sendAndCancel(String id, long due, Duration margin) {
    send(id, due);
    return threads.submit(() -> {
      Sleep.until(Instant.ofEpochMilli(due).minus(margin));
      context.requests().send(context.target(), id, Map.of(HeaderNames.CANCEL, "true"));
      results.expect(id, due);
      if (due - System.currentTimeMillis() >= TimelyCancelTraffic.GUARANTEED_MARGIN.toMillis()) {
        timely.add(id);
      }
    });
  }

  /** Waits for the results. A busy machine can make a cancel too late only if it is not timely. */
  void check() {
    List<String> tooLate = results.await();
    List<String> failed = tooLate.stream().filter(timely::contains).toList();
    if (!failed.isEmpty()) {
      context.reportProblem("timely cancels of the shop were too late: " + failed);
    }
    context.checkAtMost(
        "the number of the shop's cancels 20 s ahead that were too late",
        tooLate.size() - failed.size(),
        0);
  }

  /** Sends no further timeouts, and waits until the remaining cancels are written. */
  @Override
  public void close() {
    isClosed = true;
    try (threads) {
      Futures.await(sending, "send the shop's timeouts");
    }
  }
}
