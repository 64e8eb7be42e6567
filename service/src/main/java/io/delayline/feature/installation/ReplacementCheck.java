package io.delayline.feature.installation;

import io.delayline.feature.installation.InstallationSettings.QueueSetting;
import io.delayline.feature.journal.JournalEntry.Creation;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds a table or a queue that another one of the same name has replaced, by comparing its
 * creation time with the one in the journal. A backup contains the journal, so this also finds a
 * restored table under another name. A resource without a recorded time was never replaced.
 */
public record ReplacementCheck(Installation own, InstantSource wall) {
  private static final String TABLE = "table";

  /** A queue, and when SQS has created it. */
  private record Queue(QueueSetting setting, Instant createdAt) {
    String id() {
      return new InstallationSettings.Resource(
              InstallationSettings.Resource.Kind.QUEUE, setting.name())
          .id();
    }
  }

  boolean isTableReplaced() {
    return recorded(TABLE).filter(it -> !it.createdAt().equals(tableCreatedAt())).isPresent();
  }

  /** Whether the table was restored from a backup, and no operator has dealt with that yet. */
  public boolean isRestoredTable() {
    return isTableReplaced() && recorded(TABLE).orElseThrow().at().isBefore(tableCreatedAt());
  }

  /** Returns why no replica may use the table, if it was replaced. */
  Optional<String> tableRefusal() {
    if (!isTableReplaced()) {
      return Optional.empty();
    }
    Optional<Instant> backedUp =
        own.table().lastTick(own.settings()).filter(_ -> isRestoredTable());
    return Optional.of(
        "The table '%s' was restored from a backup or created again, at %s. A replica would deliver cancelled messages, and miss or repeat others. Stop all replicas, and run 'delayline recover --yes --damaged-at %s'%s. If the table is a complete copy that was made while all replicas were stopped, run %s instead."
            .formatted(
                own.table().name(),
                tableCreatedAt(),
                backedUp.map(Instant::toString).orElse("TIME"),
                backedUp.isPresent() ? "" : " with the last time at which deliveries were normal",
                ChangeAcceptance.COMMAND));
  }

  /** Returns a problem for each recreated queue in which messages may have waited. */
  public Findings checkQueues() {
    var findings = new Findings();
    findings.check(
        "a queue was created again",
        () ->
            queues().stream()
                .filter(this::isReplaced)
                .map(this::problem)
                .forEach(findings::problem));
    return findings;
  }

  private String problem(Queue queue) {
    return "The queue '%s' was deleted and created again, at %s. The messages that waited in it are lost until you run 'delayline recover --yes --damaged-at TIME', with the last time before the deletion at which deliveries were normal. If the queue was empty, run %s instead."
        .formatted(queue.setting().name(), queue.createdAt(), ChangeAcceptance.COMMAND);
  }

  private boolean isReplaced(Queue queue) {
    return recorded(queue.id()).filter(it -> !it.createdAt().equals(queue.createdAt())).isPresent()
        && own.table().history().stream()
            .filter(period -> period.until().isAfter(queue.createdAt()))
            .findFirst()
            .map(period -> period.settings().hasQueue(queue.setting()))
            .orElse(true);
  }

  /** Records the creation time of the table, unless the journal has one. */
  void recordTableIfUnknown(Instant createdAt) {
    if (recorded(TABLE).isEmpty()) {
      record(TABLE, createdAt, tableCreatedAt());
    }
  }

  /** Records the queues that are new, or that were created again while no replica used them. */
  void recordAddedQueues() {
    queues().stream()
        .filter(queue -> !isRecorded(queue) && !isReplaced(queue))
        .forEach(queue -> record(queue.id(), queue.createdAt(), queue.createdAt()));
  }

  private boolean isRecorded(Queue queue) {
    return recorded(queue.id()).filter(it -> it.createdAt().equals(queue.createdAt())).isPresent();
  }

  /** Lets replicas use the table as it is. Returns whether they refused it until now. */
  public boolean acceptTable() {
    boolean wasReplaced = isTableReplaced();
    if (wasReplaced) {
      record(TABLE, tableCreatedAt(), tableCreatedAt());
    }
    return wasReplaced;
  }

  /**
   * Ends the problems of the queues that were recreated from a time on, and returns their names.
   */
  public List<String> acceptQueues(Instant since) {
    List<String> accepted = new ArrayList<>();
    for (Queue queue : queues()) {
      // SQS rounds the creation time down to the second.
      if (isReplaced(queue) && queue.createdAt().plusSeconds(1).isAfter(since)) {
        record(queue.id(), queue.createdAt(), queue.createdAt());
        accepted.add(queue.setting().name());
      }
    }
    return accepted;
  }

  private List<Queue> queues() {
    return own.settings().messageQueues().stream()
        .flatMap(it -> own.queues().createdAt(it.queue()).map(time -> new Queue(it, time)).stream())
        .toList();
  }

  private Instant tableCreatedAt() {
    return own.table().createdAt().get();
  }

  private Optional<Creation> recorded(String resource) {
    return own.table().journal().read(Creation.class, Instant.EPOCH).stream()
        .filter(entry -> entry.resource().equals(resource))
        .reduce((_, later) -> later);
  }

  /**
   * @param notBefore keeps an entry from looking like a part of a backup if this clock is slow
   */
  private void record(String resource, Instant createdAt, Instant notBefore) {
    Instant at = InstallationTable.after(recorded(resource), wall);
    own.table()
        .journal()
        .put(new Creation(at.isBefore(notBefore) ? notBefore : at, resource, createdAt));
  }
}
