package io.delayline.feature.installation;

import io.delayline.feature.installation.InstallationSettings.QueueSetting;
import io.delayline.feature.installation.InstallationSettings.Resource;
import io.delayline.feature.installation.InstallationTable.RecordedPeriod;
import io.delayline.feature.installation.TableActivity.State;
import io.delayline.feature.journal.JournalEntry.Owner;
import io.delayline.feature.journal.JournalEntry.RemovalAccepted;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Makes a planned change known to the table, so that {@link StartCheck} no longer refuses it. It
 * verifies everything before it writes anything, and can be repeated after a failure.
 *
 * @param lastDueInBucket scans the table for the latest due time of a message in a bucket
 * @param out gets a line for each step
 */
public record ChangeAcceptance(
    Installation own,
    Function<String, Optional<Instant>> lastDueInBucket,
    Consumer<String> out,
    InstantSource wall,
    Pause pause) {
  static final String COMMAND = "'delayline setup --accept-change' with these settings";

  /** By then, Kafka has dropped a killed member. */
  private static final Duration MEMBER_TIMEOUT = Duration.ofSeconds(15);

  /**
   * Verifies and records the change.
   *
   * @throws ConfigurationException if the change would lose or repeat messages
   * @throws io.delayline.model.ServiceUnavailableException if a call fails or is denied
   */
  public void run() throws InterruptedException {
    List<RecordedPeriod> history = own.table().history();
    Findings ownership = new OwnershipCheck(own, new TableActivity(wall)).run(false);
    if (!ownership.transientFailures().isEmpty()) {
      throw new ConfigurationException(ownership.transientFailures().getFirst());
    }
    List<Runnable> steps = new ArrayList<>();
    boolean isMove = !ownership.refusals().isEmpty();
    if (isMove) {
      steps.add(prepareMove(history));
    }
    for (Resource resource : new Removals(own, history, wall).all()) {
      String result = verifyRemoval(resource, history.getLast().settings());
      steps.addFirst(() -> {
        own.table().journal().put(new RemovalAccepted(wall.instant(), resource.id()));
        out.accept(
            "Accepted the removal of the %s. %s Deploy these settings within a day."
                .formatted(resource, result));
      });
    }
    steps.forEach(Runnable::run);
    if (!acceptReplacements() && steps.isEmpty()) {
      out.accept("These settings make no change that needs to be accepted.");
    }
  }

  /** Returns whether the table or a queue was replaced. */
  private boolean acceptReplacements() {
    var replacements = new ReplacementCheck(own, wall);
    boolean isTableReplaced = replacements.acceptTable();
    if (isTableReplaced) {
      out.accept(
          "Accepted the table '%s' as it is. Messages and cancels that it lacks stay lost unless you run 'delayline recover'."
              .formatted(own.table().name()));
    }
    List<String> queues = replacements.acceptQueues(Instant.EPOCH);
    queues.forEach(queue ->
        out.accept(
            "Accepted the recreated queue '%s'. Messages of the deleted queue stay lost unless you run 'delayline recover'."
                .formatted(queue)));
    return isTableReplaced || !queues.isEmpty();
  }

  /** Waits until the former replicas have stopped, and returns the step that replaces them. */
  private Runnable prepareMove(List<RecordedPeriod> history) throws InterruptedException {
    Optional<Owner> owner = own.table().owner();
    String cluster = own.groups().clusterId();
    boolean isSameCluster =
        owner.map(Owner::cluster).or(own::clusterOfTopicLogs).filter(cluster::equals).isPresent();
    Set<String> groups = formerGroupsInTopics(history);
    Optional<String> formerGroup =
        owner
            .map(Owner::group)
            .or(() -> history.reversed().stream().map(it -> it.settings().group()).findFirst())
            .filter(group -> !own.hasGroup(group));
    formerGroup.ifPresent(groups::add);

    if (!isSameCluster) {
      awaitStop(own.table());
    } else if (formerGroup.isPresent()) {
      awaitEmptyGroup(formerGroup.get());
    }
    if (!groups.isEmpty() || !isSameCluster) {
      awaitEmptyGroup(own.groupId());
    }
    awaitStop(
        "Another consumer group is still reading the delay topics",
        () -> own.otherReaders(own.unreadTopics()).stream().anyMatch(it -> it.isRunning()));
    if (!isSameCluster) {
      requireNoMirror(groups);
    }
    Set<String> tables = new TreeSet<>();
    for (QueueSetting queue : own.settings().queues()) {
      Optional<String> table = own.otherOwner(queue.queue());
      table.ifPresent(tables::add);
      Optional<InstallationTable> other = table.flatMap(own.otherTables());
      if (other.isPresent()) {
        awaitStop(other.get());
        requireDelivered(other.get(), queue);
      }
    }
    // A tag with this table's name is from a deleted table of the same name.
    if (own.table().isUnused()
        && own.settings().queues().stream()
            .allMatch(it -> own.queues().table(it.queue()).isEmpty())) {
      throw unknownFormerTable();
    }
    return () -> move(groups, tables);
  }

  /** Only a queue's tag names the table with which the group has run. */
  private ConfigurationException unknownFormerTable() {
    return refused(
        "The consumer group '%s' has run with another table, but no queue of these settings names it, so messages may still wait there. Keep the former queues while you change the table. For a second environment, set DELAYLINE_GROUP_ID and DELAYLINE_TOPIC to its own. If the former table no longer exists, or 'delayline export' has moved its messages, run %s, and start the replicas."
            .formatted(own.groupId(), OffsetReset.toCurrent(own.groupId())));
  }

  /**
   * Returns the groups under which this table's replicas have read the delay topics. Another
   * installation's offsets are never copied, because its waiting messages would stay behind.
   */
  private Set<String> formerGroupsInTopics(List<RecordedPeriod> history) {
    Set<String> names = new TreeSet<>();
    history.forEach(period -> names.add(period.settings().group()));
    own.table().journal().read(Owner.class, Instant.EPOCH).forEach(it -> names.add(it.group()));
    Set<String> groups = new TreeSet<>();
    for (ConsumerGroups.TopicReader reader : own.otherReaders(own.unreadTopics())) {
      // The table has the name without the quotes that a group of an early release may have kept.
      if (names.contains(reader.group().replaceAll("^[\"']|[\"']$", ""))) {
        groups.add(reader.group());
      } else if (reader.isRunning() || own.groups().hasRecords(reader.topic())) {
        throw refused(OwnershipCheck.topicRefusal(own, reader));
      }
    }
    return groups;
  }

  private void requireNoMirror(Set<String> formerGroups) {
    List<String> mirrors = new MirrorCheck(own, formerGroups).refusals();
    if (!mirrors.isEmpty()) {
      throw refused(mirrors.getFirst());
    }
  }

  private void move(Set<String> formerGroups, Set<String> formerTables) {
    if (own.groups().copyOffsets(formerGroups, own.groupId(), own.settings().delayTopics())) {
      out.accept(
          "Copied the offsets of the consumer group '%s'."
              .formatted(String.join("' and '", formerGroups)));
    }
    var claim = new ResourceClaim(own, wall);
    claim.claimTable(true);
    if (!formerTables.isEmpty()) {
      claim.claimQueues(formerTables::contains);
    }
    out.accept(
        "The table '%s' and the queues now belong to the consumer group '%s' in the Kafka cluster %s."
            .formatted(own.table().name(), own.groupId(), own.groups().clusterId()));
  }

  private void awaitEmptyGroup(String group) throws InterruptedException {
    awaitStop(
        "The consumer group '%s' still has members".formatted(group),
        () -> !own.groups().members(group).isEmpty());
  }

  private void awaitStop(String problem, Supplier<Boolean> isRunning) throws InterruptedException {
    Instant deadline = wall.instant().plus(MEMBER_TIMEOUT);
    while (isRunning.get()) {
      if (wall.instant().isAfter(deadline) || pause.await(Duration.ofSeconds(1))) {
        throw stillRunning(problem);
      }
    }
  }

  /** Only the ticks show whether replicas run in another cluster. */
  private void awaitStop(InstallationTable table) throws InterruptedException {
    var activity = new TableActivity(wall);
    State state = activity.of(table, own.settings());
    if (state == State.UNDECIDED) {
      out.accept(
          "Waiting for a tick period, to be sure that the replicas of the table '%s' have stopped."
              .formatted(table.name()));
    }
    while (state == State.UNDECIDED && !pause.await(Duration.ofSeconds(1))) {
      state = activity.of(table, own.settings());
    }
    if (state != State.STOPPED) {
      throw stillRunning("Replicas are still running on the table '%s'".formatted(table.name()));
    }
  }

  private static ConfigurationException stillRunning(String problem) {
    return refused(
        problem
            + ". If these settings replace theirs, stop them and run the command again. A second"
            + " environment needs its own table, queues, delay topics and group instead.");
  }

  private void requireDelivered(InstallationTable former, QueueSetting queue) {
    if (!own.table().sharesHistoryWith(former)
        && (former.hasParkedMessages()
            || (own.settings().messageQueues().contains(queue)
                && own.queues().messages(queue.queue()).orElse(0L) > 0))) {
      throw refused(
          "The installation of the table '%s' still has waiting messages, and needs the queue '%s' for them. Let it deliver them first, or give this installation other queues."
              .formatted(former.name(), queue.name()));
    }
  }

  /** Returns a sentence about what the resource still holds. */
  private String verifyRemoval(Resource resource, InstallationSettings latest) {
    return switch (resource.kind()) {
      case TOPIC ->
          "Up to %d of its records stay unread."
              .formatted(own.groups().lag(own.groupId(), resource.name()));
      case QUEUE -> verifyQueue(latest.messageQueue(resource));
      case BUCKET -> verifyBucket(resource.name(), latest);
    };
  }

  private String verifyQueue(QueueSetting queue) {
    Optional<Long> messages = own.queues().messages(queue.queue());
    if (messages.isEmpty()) {
      return "SQS does not find it. If it was deleted with messages, run 'delayline recover'.";
    }
    Optional<String> obstacle = new ChangeCheck(own, wall).obstacle(queue, messages.get(), true);
    if (obstacle.isPresent()) {
      throw refused(obstacle.get());
    }
    return "It has no messages of this installation.";
  }

  private String verifyBucket(String bucket, InstallationSettings latest) {
    if (own.settings().bucket().isPresent()) {
      return "Its messages still arrive if the replicas may read it, so keep it until it is empty.";
    }
    String keep =
        "Deploy DELAYLINE_S3_BUCKET=%s with DELAYLINE_S3_WRITES=off, and run the command again"
            .formatted(bucket);
    if (latest.writesToBucket() && !own.groups().members(own.groupId()).isEmpty()) {
      throw refused("The running replicas still write to the bucket. %s.".formatted(keep));
    }
    Instant delivered =
        Instant.ofEpochSecond(new TableSearch(own.table(), latest, wall).firstWaitingSecond());
    Optional<Instant> lastDue = lastDueInBucket.apply(bucket).filter(it -> !it.isBefore(delivered));
    if (lastDue.isPresent()) {
      throw refused(
          "Messages are waiting in the bucket '%s'. %s after the last one has arrived, which is due at %s."
              .formatted(bucket, keep, lastDue.get()));
    }
    return "No message in the table refers to it any more.";
  }

  private static ConfigurationException refused(String reason) {
    return new ConfigurationException(Findings.printable("The change was not accepted. " + reason));
  }
}
