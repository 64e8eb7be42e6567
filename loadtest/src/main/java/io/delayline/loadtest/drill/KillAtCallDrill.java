package io.delayline.loadtest.drill;

import io.delayline.local.drill.Fault;
import io.delayline.testkit.RequestBreakpoint;
import io.delayline.testkit.ScaledTimes;
import io.delayline.testkit.WrittenRecordCounter;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Repeatedly kills a replica at one exact point of its work.
 *
 * @param trap blocks the first replica that reaches the point
 * @param fromMillis the minimum delay, which determines the records' path
 * @param toMillis the maximum delay
 */
record KillAtCallDrill(
    String name,
    String description,
    Function<DrillContext, RequestBreakpoint> trap,
    int fromMillis,
    int toMillis)
    implements Drill {
  private static final Duration TRAP_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration DRAIN_TIMEOUT = Duration.ofMinutes(2);
  private static final int RECORDS = 300;
  private static final int MAX_ROUNDS = 10;

  @Override
  public boolean supportsTier() {
    return true;
  }

  @Override
  public int run(DrillContext context) {
    context.startTwo(ScaledTimes.EIGHT_SECONDS);
    int kills = context.scale().choose(1, 5);
    for (int kill = 0; kill < kills; kill++) {
      killOnce(context);
    }
    return kills;
  }

  /** Kills the first of two replicas to reach the point. */
  void killOnce(DrillContext context) {
    if (context.replicas().size() < 2) {
      context.start(ScaledTimes.EIGHT_SECONDS); // replaces the previous victim
      context.awaitServing();
      // Another kill could double every copy of a record that the previous one has duplicated.
      DrillContext.await("the earlier records are delivered", DRAIN_TIMEOUT, context::isDrained);
    }
    context.fillTier();
    context.send(RECORDS, fromMillis, toMillis);
    RequestBreakpoint armed = trap.apply(context);
    Map<ProxiedReplica, WrittenRecordCounter> writes = new HashMap<>();
    context.replicas().forEach(replica -> writes.put(replica, arm(replica, armed)));
    String caught = sendUntilCaught(context, armed);
    writes.forEach((replica, written) -> {
      if (replica.name().equals(caught)) {
        context.kill(replica, written);
      }
    });
    context.replicas().forEach(replica -> replica.injectFault(Fault.NONE));
  }

  /**
   * Installs the breakpoint, and starts counting written records. Counting starts now, because a
   * slow write may start before the breakpoint is hit and end after the kill.
   */
  private static WrittenRecordCounter arm(ProxiedReplica replica, RequestBreakpoint breakpoint) {
    WrittenRecordCounter written = new WrittenRecordCounter();
    Fault blocking = breakpoint.faultFor(replica.name());
    replica.injectFault(
        (call, api) -> blocking.answer(call, passed -> written.answer(passed, api)));
    return written;
  }

  /**
   * Sends records until a request hits the breakpoint. Several rounds may be needed, because
   * records that a busy replica reads late take a shorter path and never reach the breakpoint.
   */
  private String sendUntilCaught(DrillContext context, RequestBreakpoint breakpoint) {
    int rounds = 0;
    do {
      context.send(RECORDS, fromMillis, toMillis);
    } while (++rounds < MAX_ROUNDS && !breakpoint.isHitWithin(Duration.ofMillis(toMillis)));
    return breakpoint.await(TRAP_TIMEOUT);
  }
}
