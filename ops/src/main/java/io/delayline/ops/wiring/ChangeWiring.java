package io.delayline.ops.wiring;

import io.delayline.ops.action.change.CancelAndRescheduleService;
import io.delayline.ops.action.change.ChangeSources;
import io.delayline.ops.action.change.ListCanceller;
import io.delayline.ops.fact.deadletter.DeadLetters;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.ops.source.table.Table;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Builds what cancels, moves and stops messages. Each method reads the replicas' settings, and its
 * result serves one command.
 */
public final class ChangeWiring {
  private static final Duration SCAN_TIME = Duration.ofSeconds(20);

  private ChangeWiring() {}

  public static CancelAndRescheduleService service(
      InstallationPorts ports, Duration timeout, Consumer<String> progress) {
    Withdrawals withdrawals = Withdrawals.forFew(ports.table(), ports.wall());
    return new CancelAndRescheduleService(
        sources(ports, ports.table(), withdrawals), timeout, progress);
  }

  public static ListCanceller listCanceller(
      InstallationPorts ports, String topic, Duration timeout, Consumer<String> progress) {
    Table table = ports.table().outlastingOutages();
    Withdrawals withdrawals = Withdrawals.forMany(table, ports.wall());
    return new ListCanceller(sources(ports, table, withdrawals), topic, timeout, progress);
  }

  private static ChangeSources sources(
      InstallationPorts ports, Table table, Withdrawals withdrawals) {
    SettingsTimeline settings = SettingsTimeline.forRequests(ports::readSettings);
    return new ChangeSources(
        FindWiring.ids(ports, table, settings, withdrawals, SCAN_TIME),
        new DeadLetters(ports.cluster(), settings::deadLetterTopics),
        ports.intakeWait(),
        ports.host());
  }
}
