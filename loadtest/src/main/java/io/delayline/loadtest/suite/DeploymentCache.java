package io.delayline.loadtest.suite;

import io.delayline.loadtest.deployment.LocalTestbed;
import io.delayline.loadtest.deployment.SystemUnderTest;
import io.delayline.loadtest.deployment.TestDeployment;
import io.delayline.loadtest.run.WorkloadRunner;
import io.delayline.loadtest.suite.Benchmark.RelayProfile;
import io.delayline.loadtest.workload.Workload;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one warmed-up deployment, and replaces it when a benchmark needs other settings or fewer
 * replicas.
 */
final class DeploymentCache implements AutoCloseable {
  private final LocalTestbed testbed;
  private final String name;
  private final Runner warmUp;
  private @Nullable TestDeployment deployment;
  private @Nullable RelayProfile profile;
  private int count;

  /** Runs a workload. */
  interface Runner {
    WorkloadRunner.WorkloadResult run(String name, Workload workload, SystemUnderTest system);
  }

  /**
   * @param name distinguishes deployments that exist at the same time
   */
  DeploymentCache(LocalTestbed testbed, String name, Runner warmUp) {
    this.testbed = testbed;
    this.name = name;
    this.warmUp = warmUp;
  }

  /** Blocks until the replicas own their partitions and are warmed up. */
  SystemUnderTest acquire(RelayProfile requested, int replicas) {
    TestDeployment current = deployment;
    if (current == null || profile != requested || current.replicas() > replicas) {
      close();
      count++;
      String site = name + requested.name().toLowerCase(Locale.ROOT) + count;
      current = new TestDeployment(testbed, site, requested.settings(testbed), List.of("target"));
      deployment = current;
      profile = requested;
    }
    boolean isNew = current.replicas() < replicas;
    current.scaleUpTo(replicas);
    SystemUnderTest system = current.systemUnderTest();
    if (isNew) {
      warmUp.run("warm-up", requested.warmUp(), system);
    }
    return system;
  }

  @Override
  public void close() {
    if (deployment != null) {
      deployment.close();
      deployment = null;
    }
  }
}
