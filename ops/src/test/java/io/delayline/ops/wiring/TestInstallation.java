package io.delayline.ops.wiring;

import io.delayline.ops.fact.settings.CommandSettings;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.QueueDepth;
import io.delayline.ops.source.QueueDepthReader;
import io.delayline.ops.source.Replicas;
import io.delayline.ops.source.table.Table;
import io.delayline.runtime.ConfigurationException;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.Host;
import io.delayline.runtime.ManualClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Makes an installation from fakes, so that a test runs the same wiring as the commands. */
public final class TestInstallation {
  /** Every replica answers that it holds nothing and waits for nothing. */
  public static final Replicas IDLE_REPLICAS =
      (_, _, _) -> CompletableFuture.completedFuture(Optional.of(new Replicas.Response(200, "{}")));

  private TestInstallation() {}

  /**
   * A wait of a command returns at once, and does not advance {@code wall}.
   *
   * @param settings those of the command's shell
   */
  public static InstallationPorts of(
      Map<String, String> settings,
      Cluster cluster,
      Table table,
      Replicas replicas,
      InstantSource wall) {
    Host host =
        new FakeHost(new ManualClock(Instant.EPOCH)) {
          @Override
          public InstantSource wall() {
            return wall;
          }
        };
    return of(settings, cluster, table, replicas, host);
  }

  /** Like the other method, with a host on which the commands wait. */
  public static InstallationPorts of(
      Map<String, String> settings, Cluster cluster, Table table, Replicas replicas, Host host) {
    var own = CommandSettings.of(settings);
    return new InstallationPorts(
        own,
        cluster,
        cluster,
        table,
        _ -> table,
        () -> {
          throw new ConfigurationException("This installation has no delay queue.");
        },
        new QueueDepthReader(own.config(), _ -> new QueueDepth(0, 0, 0)),
        replicas,
        host,
        new SimpleMeterRegistry(),
        List.of());
  }
}
