package io.delayline.loadtest.drill;

import io.delayline.testkit.ScaledTimes;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** Kills a replica whose delivery timer holds records, including some received from SQS. */
record KillWhileHoldingDrill(String name, String description) implements Drill {
  private static final int RECORDS = 300;

  @Override
  public boolean supportsTier() {
    return true;
  }

  @Override
  public int run(DrillContext context) {
    context.startTwo(ScaledTimes.EIGHT_SECONDS);
    int kills = context.scale().choose(1, 5);
    for (int kill = 0; kill < kills; kill++) {
      context.fillTier();
      ProxiedReplica victim = awaitHolding(context);
      context.send(RECORDS, 500, 1_900);
      context.kill(victim);
      context.start(ScaledTimes.EIGHT_SECONDS);
      context.awaitServing();
    }
    return kills;
  }

  /**
   * Sends records and returns a replica that holds some. One replica may receive all the bundles.
   */
  private static ProxiedReplica awaitHolding(DrillContext context) {
    Map<ProxiedReplica, Double> before = new HashMap<>();
    context.replicas().forEach(replica -> before.put(replica, received(replica)));
    context.send(RECORDS, 2_500, 6_000);
    AtomicReference<Optional<ProxiedReplica>> holding = new AtomicReference<>(Optional.empty());
    DrillContext.await(
        "a replica holds records received from SQS",
        Duration.ofSeconds(20),
        () -> {
          holding.set(
              context.replicas().stream()
                  .filter(
                      each -> held(each) > 10 && received(each) > before.getOrDefault(each, 0.0))
                  .findFirst());
          return holding.get().isPresent();
        });
    return holding.get().orElseThrow();
  }

  private static double received(ProxiedReplica replica) {
    return replica.counters().bundles("received");
  }

  private static double held(ProxiedReplica replica) {
    return replica.counters().sum("delayline_held");
  }
}
