package io.delayline.feature.installation;

import io.delayline.order.DelayTopicLog;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Marks the table and the queues as this installation's, before a replica starts to use them. Call
 * it only after a {@link SharingCheck} has found no problem.
 *
 * @param abandonedTables the tables that the check found abandoned. A mark that names any other
 *     table is not replaced.
 */
public record ResourceClaim(Installation own, Set<String> abandonedTables, InstantSource wall) {
  /** Returns a warning for each mark that could not be set. */
  public List<String> run() {
    var findings = new Findings();
    findings.attempt("The table was not marked as moved to this Kafka cluster", this::claimTable);
    findings.attempt(
        "The queues lack the tag %s, so another installation could use them unnoticed"
            .formatted(QueueOwners.TAG),
        this::claimQueues);
    return findings.warnings();
  }

  /**
   * Records in the table that it has moved to this Kafka cluster. Otherwise the other new replicas
   * would mistake this replica's ticks for activity of the former cluster. The id of each log is
   * stored later, when the replica reads the topic.
   */
  private void claimTable() {
    if (abandonedTables.contains(own.table().name()) && own.formerCluster().isPresent()) {
      Instant now = wall.instant();
      for (String topic : own.settings().delayTopics()) {
        own.table().markers().putTopicLog(new DelayTopicLog(topic, DelayTopicLog.UNKNOWN_ID, now));
      }
    }
  }

  private void claimQueues() {
    for (InstallationSettings.QueueSetting queue : own.settings().queues()) {
      Optional<String> owner = own.queues().table(queue.queue());
      if (owner.map(this::mayReplace).orElse(true)) {
        own.queues().setTable(queue.queue(), own.table().name());
      }
    }
  }

  /**
   * Returns whether a queue's tag may be overwritten. The tag must keep naming a former table while
   * {@link ChangeCheck} reports messages in that table.
   */
  private boolean mayReplace(String owner) {
    return abandonedTables.contains(owner)
        && !owner.equals(own.table().name())
        && own.otherTables().apply(owner).map(new ChangeCheck(own, wall)::strandedIn).orElse(0L)
            == 0;
  }
}
