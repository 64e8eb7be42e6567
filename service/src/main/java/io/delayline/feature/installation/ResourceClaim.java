package io.delayline.feature.installation;

import io.delayline.feature.journal.JournalEntry.Owner;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Predicate;

/** Marks the table and the queues as this installation's, before a replica starts to use them. */
record ResourceClaim(Installation own, InstantSource wall) {
  /**
   * Takes what a check has found free.
   *
   * @param findings the check's own, which get the failures, and a refusal if another installation
   *     has claimed the table first
   */
  void run(OwnershipCheck check, Findings findings) {
    if (check.mayClaimTable()) {
      findings.attempt(
          "The table does not know its cluster and group, so others could use it unnoticed",
          () -> {
            claimTable(false);
            own.table().owner().ifPresent(check::compare);
          });
    }
    if (findings.refusals().isEmpty()) {
      findings.attempt(
          "The queues lack the tag %s, so another installation could use them unnoticed"
              .formatted(QueueOwners.TAG),
          () -> claimQueues(check::isFree));
    }
  }

  /**
   * @param isMove whether this installation replaces the table's present owner
   */
  void claimTable(boolean isMove) {
    InstallationTable table = own.table();
    table.offsetsBeforeOwner().forEach(table.journal()::put);
    String cluster = own.groups().clusterId();
    Instant at = InstallationTable.after(table.owner(), wall);
    table.journal().put(new Owner(at, cluster, own.settings().group(), isMove));
  }

  /**
   * @param isFree whether a tag that names this table may be replaced
   */
  void claimQueues(Predicate<String> isFree) {
    String table = own.table().name();
    for (InstallationSettings.QueueSetting queue : own.settings().queues()) {
      if (own.queues()
          .table(queue.queue())
          .map(it -> !it.equals(table) && isFree.test(it))
          .orElse(true)) {
        own.queues().setTable(queue.queue(), table);
      }
    }
  }
}
