package io.delayline.loadtest.drill;

import io.delayline.loadtest.deployment.LocalTestbed;
import io.delayline.local.drill.Verdict;
import io.delayline.testkit.BrokerProcess;
import io.delayline.testkit.SecureCluster;
import io.delayline.testkit.Sleep;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Restarts each of three brokers with TLS and SCRAM in turn, under steady load. A short drill
 * restarts only the first.
 *
 * @param shutdown how a broker ends
 * @param downtime how long it then stays down
 */
record BrokerRestartDrill(
    String name,
    String description,
    Consumer<BrokerProcess> shutdown,
    Duration downtime,
    long maxLatenessMillis,
    int maxDuplicates)
    implements Drill {
  static final Drill ROLLING =
      new BrokerRestartDrill(
          "broker-restart",
          "A rolling restart of three brokers with TLS and SCRAM; at most 5 s late, no duplicates.",
          BrokerProcess::stop,
          Duration.ZERO,
          5_000,
          0);

  /**
   * The downtime outlasts the broker's session of 9 s, so that the controller moves the leaders.
   */
  static final Drill KILL =
      new BrokerRestartDrill(
          "broker-kill",
          "kill -9 of each of three brokers with TLS and SCRAM; at most 30 s late and 1,000"
              + " duplicates.",
          BrokerProcess::kill,
          Duration.ofSeconds(12),
          30_000,
          1_000);

  private static final int RECORDS_PER_SECOND = 100;

  @Override
  public LocalTestbed startTestbed(Path parent) {
    return LocalTestbed.withCluster(parent, name);
  }

  @Override
  public int run(DrillContext context) {
    SecureCluster cluster = context.testbed().cluster();
    List<BrokerProcess> brokers = cluster.brokers().subList(0, context.scale().choose(1, 3));
    context.startOneOrTwo(cluster.environment());
    context.awaitFirstPromotion();
    context.underLoad(
        RECORDS_PER_SECOND,
        3_000,
        10_000,
        () -> {
          Sleep.forDuration(context.scale().seconds(5, 10));
          for (BrokerProcess broker : brokers) {
            shutdown.accept(broker);
            Sleep.forDuration(downtime);
            broker.start();
            cluster.awaitRecovery();
            Sleep.forDuration(context.scale().seconds(1, 10));
          }
        });
    return brokers.size();
  }

  @Override
  public void verify(DrillContext context) {
    Verdict verdict = context.ledger().verdict();
    context.checkAtMost("the highest lateness in ms", verdict.lateness().max(), maxLatenessMillis);
    context.checkAtMost("the number of duplicates", verdict.duplicates(), maxDuplicates);
  }
}
