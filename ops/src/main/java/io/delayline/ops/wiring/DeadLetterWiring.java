package io.delayline.ops.wiring;

import io.delayline.ops.action.resend.DeadLetterActions;
import io.delayline.ops.fact.deadletter.DeadLetters;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.ops.query.deadletter.DeadLetterQuery;

/** Builds what lists, resends and dismisses dead letters. No object keeps what it has read. */
public final class DeadLetterWiring {
  private DeadLetterWiring() {}

  /** Reads the replicas' settings again for each scan. */
  public static DeadLetters letters(InstallationPorts ports) {
    return new DeadLetters(
        ports.cluster(),
        () -> {
          var _ = ports.cluster().settings(); // Reports a missing address before the table is read.
          return ports.readSettings().deadLetterTopics();
        });
  }

  public static DeadLetterQuery query(InstallationPorts ports) {
    return new DeadLetterQuery(letters(ports), ports.wall());
  }

  /** Like the other method, for a command that has read the settings. */
  public static DeadLetterQuery query(InstallationPorts ports, SettingsTimeline settings) {
    return new DeadLetterQuery(
        new DeadLetters(ports.cluster(), settings::deadLetterTopics), ports.wall());
  }

  public static DeadLetterActions actions(InstallationPorts ports) {
    return new DeadLetterActions(
        ports::readSettings, ports.cluster(), ports.producerCluster(), ports.table(), ports.wall());
  }
}
