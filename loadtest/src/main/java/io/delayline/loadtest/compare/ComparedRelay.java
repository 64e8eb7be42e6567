package io.delayline.loadtest.compare;

import io.delayline.loadtest.deployment.MonitoredReplica;
import io.delayline.loadtest.deployment.SystemUnderTest;
import io.delayline.loadtest.deployment.TestDeployment;
import io.delayline.loadtest.result.RunResult;
import io.delayline.loadtest.run.WorkloadRunner;
import io.delayline.loadtest.workload.Workload;
import io.delayline.local.RelayProcess;
import io.delayline.runtime.AwsPrices;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** One replica of a Delayline build, with its own topics, queues and table. */
final class ComparedRelay implements ComparedSystem {
  private final TestDeployment deployment;
  private final Supplier<RelayProcess> starter;
  private RelayProcess relay;

  ComparedRelay(TestDeployment deployment, Path jar, Map<String, String> environment) {
    this.deployment = deployment;
    this.starter = () -> deployment.start(jar, environment);
    this.relay = starter.get();
    deployment.site().awaitServing(List.of(relay));
  }

  @Override
  public void restart() {
    relay.stop();
    relay = starter.get();
    deployment.site().awaitServing(List.of(relay));
  }

  @Override
  public List<RunResult> run(ComparisonScenario scenario) {
    try (var thread = Executors.newSingleThreadExecutor()) {
      var side =
          CompletableFuture.supplyAsync(
              () ->
                  scenario
                      .sideTraffic()
                      .map(traffic -> runOn(deployment.targets().getLast(), traffic)),
              thread);
      RunResult main = runOn(deployment.targets().getFirst(), scenario.workload());
      return Stream.concat(Stream.of(main), side.join().stream()).toList();
    }
  }

  private RunResult runOn(String target, Workload workload) {
    SystemUnderTest whole = deployment.systemUnderTest().onlyTarget(target);
    // Polling the metrics and the queue depth would add to the measured CPU time.
    var monitored = new MonitoredReplica(relay.name(), () -> "", process());
    var system = new SystemUnderTest(whole.cluster(), whole.topics(), List.of(monitored), () -> 0);
    return new WorkloadRunner(system, AwsPrices.US_EAST_1, WorkloadRunner.DEFAULT_TIMEOUT)
        .run(target, workload)
        .run();
  }

  @Override
  public Optional<ProcessHandle> process() {
    return ProcessHandle.of(relay.pid());
  }

  @Override
  public void close() {
    deployment.close();
  }
}
