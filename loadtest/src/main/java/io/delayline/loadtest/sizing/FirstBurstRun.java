package io.delayline.loadtest.sizing;

import io.delayline.loadtest.deployment.LocalTestbed;
import io.delayline.loadtest.deployment.MonitoredReplica;
import io.delayline.loadtest.deployment.ReplicaCpu;
import io.delayline.loadtest.deployment.SystemUnderTest;
import io.delayline.loadtest.deployment.TestDeployment;
import io.delayline.loadtest.result.RunResult;
import io.delayline.loadtest.run.WorkloadRunner;
import io.delayline.loadtest.workload.DelayDistribution;
import io.delayline.loadtest.workload.RecordGenerator;
import io.delayline.loadtest.workload.Workload;
import io.delayline.local.RelayProcess;
import io.delayline.runtime.AwsPrices;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Measures the first burst of a new replica on one CPU. All runs share one installation. */
final class FirstBurstRun implements AutoCloseable {
  private final TestDeployment deployment;
  private final int records;

  FirstBurstRun(LocalTestbed testbed, int records) {
    Map<String, String> settings = new HashMap<>(TaskSizeBenchmark.BURST_QUEUE);
    settings.putAll(testbed.inMemoryQueuesWithFullReceives());
    settings.putAll(testbed.inMemoryTable());
    settings.put("DELAYLINE_CANCEL", "on");
    settings.put("DELAYLINE_ID_INDEX", "on");
    this.deployment = new TestDeployment(testbed, "burst", settings, List.of("out"));
    this.records = records;
  }

  /** Warms up the broker and the emulators with a burst, and makes the table's first tick. */
  void warmUpServices() {
    deployment.scaleUpTo(1);
    sendBurst("15s");
    TaskSizeBenchmark.makeFirstTick(deployment.site(), deployment.site().running().getFirst());
  }

  NewReplicaRun.Result measure(NewReplicaRun.Build build) {
    try (RelayProcess relay = NewReplicaRun.start(deployment, build)) {
      ReplicaCpu cpu = NewReplicaRun.cpuOf(relay);
      cpu.reserveOneCpu();
      deployment.site().awaitServing(List.of(relay));
      RunResult.DeliveryTotals totals = sendBurst(NewReplicaRun.Load.BURST.delays());
      Map<String, Long> figures = new LinkedHashMap<>();
      figures.put("Delivered messages a second", Math.round(totals.drainPerSecond()));
      figures.put("Duplicates", totals.duplicates());
      figures.put("CPU of the prefetch thread, ms", cpu.ofThreads("burst-prefetch").toMillis());
      System.out.println("  Figures, in the order of the medians below: " + figures.values());
      relay.stop();
      return new NewReplicaRun.Result(
          figures, totals.lost() + totals.early() + totals.altered() == 0);
    }
  }

  private RunResult.DeliveryTotals sendBurst(String delay) {
    RecordGenerator values = RecordGenerator.random(RecordGenerator.KB);
    Workload burst =
        new Workload(records, 0, DelayDistribution.parse(delay), true, values)
            .withIds(Workload.IdUsage.NONE);
    SystemUnderTest whole = deployment.systemUnderTest();
    // Polling the metrics would take some of the replica's CPU.
    var replica = new MonitoredReplica("replica", () -> "", Optional.empty());
    var system = new SystemUnderTest(whole.cluster(), whole.topics(), List.of(replica), () -> 0);
    return new WorkloadRunner(system, AwsPrices.US_EAST_1, WorkloadRunner.DEFAULT_TIMEOUT)
        .run("burst", burst)
        .run()
        .outcome();
  }

  @Override
  public void close() {
    deployment.close();
  }
}
