package io.delayline.ops.recovery;

import io.delayline.app.InstallationFactory;
import io.delayline.config.Config;
import io.delayline.feature.installation.Installation;
import io.delayline.feature.installation.ReplacementCheck;
import io.delayline.feature.journal.JournalEntry.SavedOffsets;
import io.delayline.ops.recovery.context.FormerOffsets;
import io.delayline.ops.source.table.BulkRetrier;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The damage that the replicas' own checks have found, and that a recovery ends. The table must
 * exist.
 */
record RecoveredInstallation(Config config) {
  boolean isTableRestored() {
    return ask(own -> replacements(own).isRestoredTable());
  }

  /** Returns the delay topics without offsets in which the group has had some. */
  Map<String, FormerOffsets> formerOffsets() {
    return ask(own -> {
      Map<String, FormerOffsets> former = new HashMap<>();
      for (String topic : own.unreadTopics()) {
        String log = own.groups().logId(topic);
        own.table()
            .offsets(log)
            .ifPresent(
                entry -> former.put(topic, new FormerOffsets(entry.lostAfter(), saved(own, log))));
      }
      return former;
    });
  }

  private static Optional<SavedOffsets> saved(Installation own, String log) {
    return own.table().journal().read(SavedOffsets.class, Instant.EPOCH).stream()
        .filter(saved -> saved.log().equals(log))
        .findAny();
  }

  /** Lets the replicas start on the table, if the recovery has restored its cancels. */
  void acceptTableAfter(Recovery recovery) {
    if (recovery instanceof FullComparison) {
      var _ = ask(own -> replacements(own).acceptTable());
    }
  }

  /** Ends the problems of the queues whose loss a recovery from this time on has covered. */
  void acceptQueues(Instant damagedAt) {
    var _ = ask(own -> replacements(own).acceptQueues(damagedAt));
  }

  private static ReplacementCheck replacements(Installation own) {
    return new ReplacementCheck(own, InstantSource.system());
  }

  private <T> T ask(Function<Installation, T> question) {
    return BulkRetrier.SHARED.get(() -> {
      try {
        return InstallationFactory.ask(config, question::apply);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException("The recovery was interrupted.", e);
      }
    });
  }
}
