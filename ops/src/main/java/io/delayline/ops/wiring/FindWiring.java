package io.delayline.ops.wiring;

import io.delayline.ops.fact.deadletter.DeadLetters;
import io.delayline.ops.fact.id.IdRecords;
import io.delayline.ops.fact.id.IdStateReader;
import io.delayline.ops.fact.output.Outputs;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.ops.fact.topic.WrittenRangeScan;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.ops.query.find.FindOptions;
import io.delayline.ops.query.find.FindSources;
import io.delayline.ops.query.find.MessageFinder;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.table.Table;
import java.time.Duration;

/** Builds what looks up an id. Each object sees the cancels up to its first read. */
public final class FindWiring {
  private FindWiring() {}

  /** Reads the replicas' settings, and fails at once if the table is unavailable. */
  public static MessageFinder finder(InstallationPorts ports, FindOptions options) {
    var _ = ports.table().stores();
    SettingsTimeline settings = ports.readSettings();
    Cluster cluster = ports.cluster();
    return new MessageFinder(
        new FindSources(
            ids(
                ports,
                ports.table(),
                settings,
                Withdrawals.forFew(ports.table(), ports.wall()),
                options.scanTime()),
            new Outputs(cluster, ports.wall()),
            new DeadLetters(cluster, settings::deadLetterTopics),
            new WrittenRangeScan(cluster, settings, ports.wall()),
            ports.replicas()),
        options);
  }

  /** Returns a reader that scans each Kafka topic for at most {@code scanTime}. */
  public static IdStateReader ids(
      InstallationPorts ports,
      Table table,
      SettingsTimeline settings,
      Withdrawals withdrawals,
      Duration scanTime) {
    var records = new IdRecords(ports.cluster(), settings);
    return new IdStateReader(table, withdrawals, records, ports.wall(), scanTime);
  }
}
