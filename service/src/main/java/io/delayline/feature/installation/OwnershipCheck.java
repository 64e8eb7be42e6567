package io.delayline.feature.installation;

import io.delayline.feature.installation.InstallationSettings.QueueSetting;
import io.delayline.feature.installation.TableActivity.State;
import io.delayline.feature.journal.JournalEntry.Owner;
import io.delayline.model.CallRefusedException;
import io.delayline.runtime.ConfigurationException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the resources that belong to another installation, whether that one is running or not. It
 * changes nothing. Use an instance for one reading.
 */
final class OwnershipCheck {
  static final String TABLE_QUESTION = "the table belongs to another installation";

  private static final String OWN_RESOURCES =
      "For a second environment, set DELAYLINE_TABLE, DELAYLINE_DELAY_QUEUE and"
          + " DELAYLINE_TICK_QUEUE to its own, and create them with 'delayline setup --aws'.";

  private final Installation own;
  private final TableActivity activity;
  private final Findings findings = new Findings();
  private final Set<String> freeTables = new HashSet<>();
  private boolean mayClaimTable;
  private boolean isUndecided;

  OwnershipCheck(Installation own, TableActivity activity) {
    this.own = own;
    this.activity = activity;
  }

  /**
   * @param searchesAllTopics whether to look for other readers even if the group has offsets. Such
   *     a search examines all groups of the cluster.
   */
  Findings run(boolean searchesAllTopics) {
    findings.check(TABLE_QUESTION, this::checkTable);
    if (findings.refusals().isEmpty()) {
      findings.check(
          "another installation reads the delay topics", () -> checkTopics(searchesAllTopics));
    }
    for (QueueSetting queue : own.settings().queues()) {
      findings.check(
          "another installation uses the queues",
          () -> own.otherOwner(queue.queue()).ifPresent(table -> checkQueue(queue, table)));
    }
    return findings;
  }

  /** Whether other replicas may be running, which only their next tick can show. */
  boolean isUndecided() {
    return isUndecided;
  }

  /** Whether the table has no {@link Owner} yet, and nothing speaks against this installation. */
  boolean mayClaimTable() {
    return mayClaimTable;
  }

  /** Whether a queue's tag that names this table may be replaced. */
  boolean isFree(String table) {
    return freeTables.contains(table);
  }

  private void checkTable() {
    Optional<Owner> owner = own.table().owner();
    if (owner.isPresent()) {
      compare(owner.get());
      return;
    }
    // A replica claims the table before it joins the group. So if the table still has no owner
    // after these readings, they show no replica that has just started beside this one.
    boolean hasMembers = !own.groups().members(own.groupId()).isEmpty();
    boolean hasCommits =
        own.groups().hasReplicaCommits(own.groupId(), own.settings().delayTopics());
    own.table().owner().ifPresentOrElse(this::compare, () -> inferOwner(hasMembers, hasCommits));
  }

  /** Refuses unless the owner is this installation. */
  void compare(Owner owner) {
    if (!owner.cluster().equals(own.groups().clusterId())) {
      refuseCluster(owner.cluster());
    } else if (!own.hasGroup(owner.group())) {
      refuseGroup(owner.group());
    }
  }

  /** A table has no owner if it is new or recovered, or if only 0.8.0 or earlier has used it. */
  private void inferOwner(boolean hasMembers, boolean hasCommits) {
    List<String> groups = own.table().history().stream().map(it -> it.settings().group()).toList();
    Optional<String> cluster = own.clusterOfTopicLogs();
    if (cluster.filter(id -> !id.equals(own.groups().clusterId())).isPresent()) {
      refuseCluster(cluster.get());
    } else if (groups.isEmpty()) {
      if ((hasMembers || hasCommits) && own.table().isUnused()) {
        refuseNewTable();
      }
    } else if (!own.hasGroup(groups.getLast())) {
      // The latest settings may be those of a stray replica, beside which this group kept running.
      if (!hasMembers || groups.stream().noneMatch(own::hasGroup)) {
        refuseGroup(groups.getLast());
      }
    } else if (cluster.isEmpty()
        && !hasMembers
        && own.unreadTopics().equals(own.settings().delayTopics())) {
      // Without topic ids, those releases stored no cluster.
      if (isRunning(own.table())) {
        refuseCluster("of its running replicas");
      }
    }
    mayClaimTable = findings.refusals().isEmpty() && !isUndecided;
  }

  private boolean isRunning(InstallationTable table) {
    State state = activity.of(table, own.settings());
    isUndecided |= state == State.UNDECIDED;
    return state == State.RUNNING;
  }

  private void refuseCluster(String cluster) {
    findings.refusal(
        "The table '%s' belongs to the Kafka cluster %s, but these settings lead to the cluster %s. The replica would deliver the other cluster's waiting messages here. %s If the brokers are wrong, correct DELAYLINE_KAFKA_BOOTSTRAP_SERVERS. To move the installation and its messages to this cluster, wait until the other has no consumer lag, stop all replicas, and run %s."
            .formatted(
                own.table().name(),
                cluster,
                own.groups().clusterId(),
                OWN_RESOURCES,
                ChangeAcceptance.COMMAND));
  }

  private void refuseGroup(String group) {
    findings.refusal(
        "The table '%s' belongs to the consumer group '%s', but DELAYLINE_GROUP_ID is '%s'. The replica would deliver again what that group has read, or take over another installation's messages. %s To rename the group, stop all replicas and run %s, which copies the offsets. Otherwise set DELAYLINE_GROUP_ID back."
            .formatted(
                own.table().name(), group, own.groupId(), OWN_RESOURCES, ChangeAcceptance.COMMAND));
  }

  private void refuseNewTable() {
    findings.refusal(
        "The table '%s' is new, but the consumer group '%s' has run with another one. The replica would neither deliver the messages in that table nor honour its cancels. Set DELAYLINE_TABLE back, or run 'delayline recover' if that table is lost. For a second environment, set DELAYLINE_GROUP_ID and DELAYLINE_TOPIC to its own. To go on with an empty table, wait until the former one has no messages left or move them with 'delayline export', stop all replicas, and run %s."
            .formatted(own.table().name(), own.groupId(), ChangeAcceptance.COMMAND));
  }

  private void checkTopics(boolean searchesAll) {
    Set<String> unread = own.unreadTopics();
    for (ConsumerGroups.TopicReader reader :
        own.otherReaders(searchesAll ? own.settings().delayTopics() : unread)) {
      if (reader.isRunning()
          || (unread.contains(reader.topic()) && own.groups().hasRecords(reader.topic()))) {
        findings.refusal(topicRefusal(own, reader));
      }
    }
    if (searchesAll) {
      // This call is not made at every start, because its denials would fill the audit log.
      own.groups().requireAllVisible();
    }
  }

  static String topicRefusal(Installation own, ConsumerGroups.TopicReader reader) {
    return "The consumer group '%s' %s the delay topic '%s', but DELAYLINE_GROUP_ID is '%s'. The replica would deliver that group's messages again, including cancelled ones. For a second environment, set DELAYLINE_TOPIC to its own, and create that with 'delayline setup'. To move that installation's waiting messages here, run 'delayline export' with its settings, and send the result to this installation's own delay topic. If that installation no longer exists, you can reuse the topic without its present records: stop all replicas, and run %s."
        .formatted(
            reader.group(),
            reader.isRunning() ? "is reading" : "has read",
            reader.topic(),
            own.groupId(),
            new OffsetReset(own.groupId(), reader.topic()).toLatest());
  }

  private void checkQueue(QueueSetting queue, String owner) {
    String difference =
        "The queue '%s' belongs to the table '%s', but DELAYLINE_TABLE is '%s'. The replica would take that installation's SQS messages, and ignore its parked messages and cancels. Set %s to this installation's own, or correct DELAYLINE_TABLE."
            .formatted(queue.name(), owner, own.table().name(), queue.variable());
    try {
      Optional<InstallationTable> other = own.otherTables().apply(owner);
      if (other.isEmpty()
          || other.get().isUnused()
          || (own.table().sharesHistoryWith(other.get()) && !isRunning(other.get()))) {
        freeTables.add(owner);
      } else {
        findings.refusal(
            "%s To give the queue to this table, wait until the other installation has delivered its messages, stop it, and run %s."
                .formatted(difference, ChangeAcceptance.COMMAND));
      }
    } catch (ConfigurationException | CallRefusedException e) {
      // A role is usually denied other tables, including the one of which its own is a copy.
      if (mayHaveUsed(queue)) {
        throw e;
      }
      findings.refusal(
          "%s These credentials cannot read the other table. If it no longer exists, run %s with credentials that can see that."
              .formatted(difference, ChangeAcceptance.COMMAND));
    }
  }

  private boolean mayHaveUsed(QueueSetting queue) {
    List<InstallationTable.RecordedPeriod> history = own.table().history();
    return history.isEmpty()
        ? !own.table().isUnused()
        : history.stream().anyMatch(period -> period.settings().hasQueue(queue));
  }
}
