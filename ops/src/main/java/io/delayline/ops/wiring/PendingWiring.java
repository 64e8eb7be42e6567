package io.delayline.ops.wiring;

import io.delayline.ops.query.pending.BacklogQuery;
import io.delayline.ops.query.pending.MessageExport;
import io.delayline.ops.query.pending.PendingCounter;
import io.delayline.ops.query.pending.PendingQuery;
import io.delayline.ops.query.pending.PendingSources;
import io.delayline.ops.source.table.Table;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Builds the objects of {@code pending}, {@code export} and {@code backlog}. */
public final class PendingWiring {
  private PendingWiring() {}

  /** For a listing whose user waits, and would rather see a failure at once. */
  public static PendingQuery interactiveQuery(InstallationPorts ports) {
    return new PendingQuery(sources(ports, ports.table()), Runtime.getRuntime().maxMemory());
  }

  /** For a listing that may run for hours, and outlasts an outage of the table. */
  public static PendingQuery query(InstallationPorts ports) {
    return new PendingQuery(
        sources(ports, ports.table().outlastingOutages()), Runtime.getRuntime().maxMemory());
  }

  /** Returns an export that passes one line at a time to {@code out}. */
  public static MessageExport export(InstallationPorts ports, Consumer<String> out) {
    return new MessageExport(
        ports.intakeWait(), sources(ports, ports.table().outlastingOutages()), out);
  }

  public static PendingCounter counter(InstallationPorts ports) {
    return new PendingCounter(sources(ports, ports.table()));
  }

  public static BacklogQuery backlog(InstallationPorts ports) {
    return new BacklogQuery(
        ports.table(), ports.cluster(), ports.own().config(), counter(ports), ports.wall());
  }

  private static Supplier<PendingSources> sources(InstallationPorts ports, Table table) {
    return () -> PendingSources.read(table, ports.cluster(), ports.own(), ports.host());
  }
}
