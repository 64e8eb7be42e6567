package io.delayline.ops.wiring;

import io.delayline.ops.action.send.IdLookup;
import io.delayline.ops.action.send.SendInput;
import io.delayline.ops.action.send.SendOperation;
import io.delayline.ops.fact.id.IdStateReader;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.ops.source.table.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Builds the objects of {@code send}. */
public final class SendWiring {
  private SendWiring() {}

  /**
   * Reads the replicas' settings, and returns the operation for one input.
   *
   * @param delayTopic empty for the first that allows a record's target
   */
  public static SendOperation operation(
      InstallationPorts ports,
      SendInput input,
      Optional<String> delayTopic,
      Consumer<String> warnings,
      Consumer<String> progress) {
    Instant start = ports.wall().instant();
    var _ =
        ports.producerCluster().settings(); // Reports a missing address before the table is read.
    Set<String> delayTopics =
        delayTopic.map(Set::of).orElse(ports.own().config().topics().delayTopics());
    Supplier<SettingsTimeline> read =
        () -> SettingsTimeline.read(ports.table(), ports.own(), delayTopics);
    SettingsTimeline settings =
        input.mayHaveRequests() ? SettingsTimeline.forRequests(read) : read.get();
    Table table = input.condition().isPresent() ? ports.table().outlastingOutages() : ports.table();
    IdStateReader ids =
        FindWiring.ids(
            ports, table, settings, Withdrawals.forMany(table, ports.wall()), Duration.ZERO);
    var destination =
        new SendOperation.Destination(
            ports.producerCluster(),
            delayTopic,
            settings,
            ports.intakeWait(),
            new IdLookup(ids),
            ports.host());
    return new SendOperation(destination, input, start, warnings, progress);
  }
}
