package io.delayline.feature.installation;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The resources that a replica is about to use, and the ports through which they are examined.
 *
 * @param groupId the group that the replica joins, which may have kept an earlier spelling
 * @param otherTables opens a table; empty if it does not exist. Throws as the ports do.
 */
public record Installation(
    InstallationSettings settings,
    String groupId,
    InstallationTable table,
    ConsumerGroups groups,
    QueueOwners queues,
    Function<String, Optional<InstallationTable>> otherTables) {

  /** Returns the Kafka cluster whose delay topics were read last, if the table has stored it. */
  Optional<String> clusterOfTopicLogs() {
    return table.cluster(groups.clusterId(), settings.delayTopics());
  }

  /** Returns the table that a queue's tag names, unless that is this installation's. */
  Optional<String> otherOwner(String queue) {
    return queues.table(queue).filter(owner -> !owner.equals(table.name()));
  }

  /** Whether this is the installation's group, perhaps in an earlier spelling. */
  boolean hasGroup(String group) {
    return group.equals(settings.group()) || group.equals(groupId);
  }

  /** The delay topics in which the group has no offsets, so that it reads them from the start. */
  public Set<String> unreadTopics() {
    Set<String> topics = new TreeSet<>(settings.delayTopics());
    topics.removeAll(groups.committedTopics(groupId));
    return topics;
  }

  List<ConsumerGroups.TopicReader> otherReaders(Set<String> topics) {
    return topics.isEmpty()
        ? List.of()
        : groups.readers(topics).stream().filter(each -> !each.group().equals(groupId)).toList();
  }

  /**
   * Whether replicas last ran with these resources. If the table is down, the group's offsets and
   * the queues' tags decide.
   */
  boolean hasRunBefore() {
    Set<String> committed = Set.of();
    try {
      committed = groups.committedTopics(groupId);
      String cluster = groups.clusterId();
      return !committed.isEmpty()
          && table.owner().filter(owner -> !owner.cluster().equals(cluster)).isEmpty()
          && table.latestSettings().filter(this::hadSameResources).isPresent();
    } catch (RuntimeException _) {
      return committed.containsAll(settings.delayTopics())
          && settings.messageQueues().stream().allMatch(this::mayBeTaggedAsOwn);
    }
  }

  private boolean hadSameResources(InstallationSettings recorded) {
    return hasGroup(recorded.group())
        && recorded.resources().equals(settings.resources())
        && settings.queues().stream().allMatch(recorded::hasQueue);
  }

  private boolean mayBeTaggedAsOwn(InstallationSettings.QueueSetting queue) {
    try {
      return queues.table(queue.queue()).filter(table.name()::equals).isPresent();
    } catch (RuntimeException e) {
      return !Findings.isTransient(e); // The permission for tags is optional.
    }
  }
}
