package io.delayline.loadtest.recovery;

import io.delayline.loadtest.deployment.LocalTestbed;
import io.delayline.loadtest.deployment.OperatorShell;
import io.delayline.loadtest.deployment.RunningScript;
import io.delayline.local.RelayProcess;
import io.delayline.local.drill.Counters;
import io.delayline.local.drill.Ledger;
import io.delayline.local.drill.Sender;
import io.delayline.local.drill.Site;
import io.delayline.local.drill.StorageDamage;
import io.delayline.local.process.RelayProcessBuilder;
import io.delayline.ops.base.terminal.ProgressReporter;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;

/** One replica with the default periods and the id index, on emulators of its own. */
final class RecoveryTestbed implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofHours(1);

  private static final int VALUE_BYTES = 200;

  /** Two batches fit the replica's parking slots, so that no record overflows to the queue. */
  private static final int BATCH = 2_500;

  private final LocalTestbed testbed = LocalTestbed.forLoadTests(Duration.ZERO);
  private final Site site = Site.in(testbed.world(), "recovery");
  private final Map<String, String> settings =
      new HashMap<>(Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", "on"));
  private final Random random = new Random(1);
  private long sent;

  LocalTestbed testbed() {
    return testbed;
  }

  Site site() {
    return site;
  }

  StorageDamage damage() {
    return new StorageDamage(testbed.world(), site);
  }

  void enableTier() {
    settings.putAll(testbed.world().s3().createBucket("recovery"));
  }

  RelayProcess startReplica(Map<String, String> overrides) {
    Map<String, String> all = new HashMap<>(settings);
    all.put("_JAVA_OPTIONS", RelayProcessBuilder.LARGE_HEAP);
    all.putAll(overrides);
    RelayProcess replica = site.start(all);
    site.awaitServing(List.of(replica));
    return replica;
  }

  Counters counters() {
    return Counters.of(site.running());
  }

  Sender sender(Ledger ledger) {
    return new Sender(site.kafka(), site.delayTopic(), ledger, Sender.Ids.ALL);
  }

  /** Sends records with ids and random delays, and waits until their offsets are committed. */
  void send(Sender sender, String target, int records, Duration from, Duration to) {
    try (var progress = ProgressReporter.start("Sending %,d records".formatted(records))) {
      for (int done = 0; done < records; done += BATCH) {
        await("the replica keeps up", () -> accepted(counters()) >= sent - BATCH);
        int batch = Math.min(BATCH, records - done);
        sender.sendSpread(
            target, batch, VALUE_BYTES, (int) from.toMillis(), (int) to.toMillis(), random);
        sent += batch;
        progress.update("%,d sent".formatted(done + batch));
      }
      await(
          "all records are committed",
          () -> {
            Counters counters = counters();
            return accepted(counters) >= sent && counters.sum("delayline_uncommitted") == 0;
          });
    }
  }

  /** Like {@link #send}, for records that do not become due during a benchmark. */
  void sendDistant(int records) {
    try (Sender sender = sender(new Ledger())) {
      send(sender, site.target("distant", 4), records, Duration.ofHours(4), Duration.ofHours(28));
    }
  }

  private static double accepted(Counters counters) {
    return counters.sum("delayline_records_accepted_total");
  }

  /** Starts {@code delayline recover} in a process with these further variables. */
  RunningScript recover(Instant damagedAt, Map<String, String> variables) {
    Map<String, String> environment = site.environment();
    environment.putAll(settings);
    environment.putAll(variables);
    return new OperatorShell(environment, testbed.directory())
        .start("delayline recover --yes --damaged-at " + damagedAt);
  }

  static void await(String description, Callable<Boolean> condition) {
    Awaitility.await(description)
        .atMost(TIMEOUT)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(250))
        .until(condition);
  }

  static double secondsBetween(long startNanos, long endNanos) {
    return (endNanos - startNanos) / 1e9;
  }

  @Override
  public void close() {
    try (testbed) {
      site.close();
    }
  }
}
