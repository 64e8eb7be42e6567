package io.delayline.ops.wiring;

import io.delayline.ops.fact.settings.CommandSettings;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.ops.recovery.RecoveryRun;
import io.delayline.ops.recovery.RecoveryTables;
import io.delayline.ops.recovery.context.RecoveryOptions;
import io.delayline.runtime.Host;
import java.util.Optional;

/** Builds a recovery, whose settings come partly from the tables that it reads. */
public final class RecoveryWiring {
  private RecoveryWiring() {}

  /**
   * Runs a recovery.
   *
   * @param shell the ports for the command's own settings
   * @param restoredTable the name of the table's copy
   */
  public static RecoveryRun.Result run(
      InstallationPorts shell,
      Optional<String> restoredTable,
      RecoveryOptions options,
      RecoveryRun.Mode mode,
      RecoveryRun.Operator operator)
      throws InterruptedException {
    var tables = RecoveryTables.find(shell.own().config(), shell.tables(), restoredTable);
    var settings =
        SettingsTimeline.forRecovery(
            tables.readSettings(options.damagedAt()),
            shell.own().values(),
            values -> CommandSettings.of(values).config());
    try (var ports = InstallationPorts.open(settings.own())) {
      var resources =
          new RecoveryRun.Resources(
              ports.cluster(), ports.table(), ports.delayQueue(), Host.real());
      return new RecoveryRun(settings, tables, resources, options, mode, operator).run();
    }
  }
}
