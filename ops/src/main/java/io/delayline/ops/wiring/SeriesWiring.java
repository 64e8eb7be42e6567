package io.delayline.ops.wiring;

import io.delayline.ops.fact.id.IdStateReader;
import io.delayline.ops.fact.series.SeriesQuery;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import java.time.Duration;

/** Builds what lists and shows series. */
public final class SeriesWiring {
  private SeriesWiring() {}

  /** Returns a query for one page. It reads the cancel log and the purge rules once. */
  public static SeriesQuery query(InstallationPorts ports) {
    return SeriesQuery.of(ports.table().stores().idIndex(), withdrawals(ports), ports.wall());
  }

  /** Returns a reader that finds a series by its id, without a scan of Kafka. */
  public static IdStateReader ids(InstallationPorts ports) {
    return FindWiring.ids(
        ports, ports.table(), ports.readSettings(), withdrawals(ports), Duration.ZERO);
  }

  private static Withdrawals withdrawals(InstallationPorts ports) {
    return Withdrawals.forFew(ports.table(), ports.wall());
  }
}
