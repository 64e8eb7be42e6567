package io.delayline.sim.harness.workload;

import static io.delayline.sim.harness.workload.IdIndexWorkload.Placement.on;

import io.delayline.model.SourcePartition;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.oracle.IdIndexOracle;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.oracle.TimelyRequestOracle;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleFunction;
import java.util.stream.DoubleStream;

/**
 * A shop that starts a timeout for each order, and cancels nine in ten by id. All times are in
 * seconds.
 */
public final class ShopLoad {
  /** Two replicas and four partitions, with the real periods. */
  public static final ScenarioConfig CONFIG =
      ScenarioConfig.DEFAULT.with("CANCEL", "packed").with("ID_INDEX", "on");

  public static final double PROBE_DELAY = 20;

  public final IdIndexWorkload ids;

  /** Each message with the request that cancels or replaces it. */
  public final Map<TrackedRecord, TrackedRecord> requests = new LinkedHashMap<>();

  private final SimEnvironment env;
  private final int partitions;

  public ShopLoad(Scenario scenario) {
    this.env = scenario.env();
    this.ids = new IdIndexWorkload(env);
    this.partitions = env.partitionsPerTopic();
    scenario.skipFirstPromotion();
  }

  public void orders(double from, double to, double perSecond, double timeout, double paidAfter) {
    for (int i = 0; i < (to - from) * perSecond; i++) {
      double at = from + i / perSecond;
      String id = newId();
      TrackedRecord message = ids.message(id, on(i % partitions, at), timeout);
      if (i % 10 > 0) {
        requests.put(message, ids.cancel(id, on(i % partitions, at + paidAfter)));
      }
    }
  }

  /** Writes a timeout of 60 s, and replaces it every 20 s. */
  public void renewedSession(double from, double to) {
    String id = newId();
    TrackedRecord latest = ids.message(id, on(0, from), 60);
    for (double at = from + 20; at < to; at += 20) {
      TrackedRecord next = ids.replace(id, on(0, at), 60);
      requests.put(latest, next);
      latest = next;
    }
  }

  /** Writes a message with an id every 3 s, which is never cancelled. */
  public List<TrackedRecord> probes(int partition, double from, double to) {
    return every3Seconds(from, to, at -> ids.message(newId(), on(partition, at), PROBE_DELAY));
  }

  public List<TrackedRecord> probesWithoutIds(int partition, double from, double to) {
    return every3Seconds(from, to, at -> ids.messageWithoutId(on(partition, at), PROBE_DELAY));
  }

  private static List<TrackedRecord> every3Seconds(
      double from, double to, DoubleFunction<TrackedRecord> write) {
    return DoubleStream.iterate(from, at -> at < to, at -> at + 3).mapToObj(write).toList();
  }

  public String newId() {
    return "order-" + env.ledger().entries().size();
  }

  public List<String> violations() {
    return new TimelyRequestOracle(env, requests).violations();
  }

  /** Also compares the result events with the deliveries, so every message must be past due. */
  public List<String> violationsOfResults() {
    List<String> violations = violations();
    violations.addAll(
        new IdIndexOracle(ids.records(), env.cancelResults().resultsById(), Instant.MIN)
            .violations());
    return violations;
  }

  /** The problems that the latest replica reports now. */
  public List<String> problems() {
    return env.fleet().all().getLast().replica().problems();
  }

  public static SourcePartition partition(int number) {
    return new SourcePartition(SimEnvironment.DELAY_TOPIC, number);
  }
}
