package io.delayline.loadtest.drill;

import io.delayline.model.HeaderNames;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Sends records that a purge covers, to a target of their own. */
final class PurgedTraffic {
  private final DrillContext context;
  private final String target;
  private final AtomicLong ids = new AtomicLong();

  PurgedTraffic(DrillContext context) {
    this.context = context;
    this.target = context.site().target("purged", 1);
  }

  /** A purge also covers later records that have a timestamp in its range. */
  void send(Instant written, Instant due) {
    Map<String, String> headers = Map.of(HeaderNames.UNTIL, due.toString());
    context.requests().send(target, "purged-" + ids.incrementAndGet(), headers, written);
  }

  /** Runs {@code delayline purge} for the last hour, and returns when the purge holds. */
  void purge() {
    context
        .shell(Map.of())
        .run("delayline purge " + target + " --written-from 1h --written-to now --yes");
  }

  /** Fails the drill if one of the records was delivered. */
  void check() {
    context.checkAtMost(
        "the number of delivered purged records", context.arrivals(target).size(), 0);
  }
}
