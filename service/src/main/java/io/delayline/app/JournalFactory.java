package io.delayline.app;

import io.delayline.config.Config;
import io.delayline.feature.journal.IrregularRecords;
import io.delayline.feature.journal.JournalRecoveryLog;
import io.delayline.feature.journal.JournalWriter;
import io.delayline.feature.journal.OverdueTargets;
import io.delayline.feature.journal.QueueSettingsRecorder;
import io.delayline.feature.journal.RunningSettingsRecorder;
import io.delayline.feature.journal.SettingsRecorder;
import io.delayline.relay.RecoveryLog;
import io.delayline.relay.RelayListener;
import io.delayline.runtime.LoopStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Builds the journal, which notes what a recovery needs to know. */
final class JournalFactory {
  private final ReplicaContext context;
  private final JournalWriter writer;
  private final IrregularRecords irregular;

  JournalFactory(ReplicaContext context) {
    this.context = context;
    writer = new JournalWriter(context.ports().journal(), context.host());
    irregular = new IrregularRecords(writer, context.wall());
  }

  JournalWriter writer() {
    return writer;
  }

  RelayListener listener() {
    return irregular.and(new OverdueTargets(writer, context.wall()));
  }

  RecoveryLog recoveryLog(Supplier<Map<String, String>> settings) {
    return new JournalRecoveryLog(context.ports().journal(), settings, context.wall());
  }

  /** Makes intake's offset commits state the time of the last irregular record. */
  void reportInCommits() {
    context.ports().source().reportIrregularRecords(irregular::last, context.wall());
  }

  /** Returns the step that records changed settings and writes the journal's entries. */
  LoopStep createStep(Supplier<Map<String, String>> settings) {
    Config config = context.config();
    List<String> queues =
        new ArrayList<>(List.of(config.shortDelay().delayQueue(), config.parking().tickQueue()));
    config.burst().queue().ifPresent(queues::add);
    var recorder =
        new QueueSettingsRecorder(
            queues, context.ports().queueSettings(), context.ports().journal(), context.host());
    // Installations that share a table would overwrite each other's settings in turn.
    boolean ownsTable = config.service().refusesSharedResources();
    var running =
        new RunningSettingsRecorder(
            new SettingsRecorder(context.ports().journal(), context.wall()),
            settings,
            context.ports().source()::otherMembers,
            context.nanos());
    return () -> {
      if (recorder.recordIfDue() || (ownsTable && running.recordIfDue())) {
        // Ends the step here, because the timeouts of all its calls together would look like a
        // stall.
        return true;
      }
      writer.flush();
      return false;
    };
  }
}
