package io.delayline.ops.wiring;

import io.delayline.ops.query.overview.InstallationMonitor;
import java.util.List;

/** Builds what keeps the console's overview current. */
public final class OverviewWiring {
  private OverviewWiring() {}

  /** See {@link InstallationMonitor#start}. */
  public static InstallationMonitor startMonitor(InstallationPorts ports, List<String> addresses) {
    var sources =
        new InstallationMonitor.Sources(
            ports.own().config(),
            ports.cluster(),
            ports.table(),
            ports.queueDepths(),
            ports.replicas(),
            PendingWiring.backlog(ports),
            PendingWiring.counter(ports),
            ports.wall());
    return InstallationMonitor.start(sources, addresses);
  }
}
