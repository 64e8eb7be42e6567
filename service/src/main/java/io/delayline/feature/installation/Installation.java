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

  /** Returns the Kafka cluster that the table was last used with, unless it is this one. */
  Optional<String> formerCluster() {
    String cluster = groups.clusterId();
    return table.cluster(cluster, settings.delayTopics()).filter(last -> !last.equals(cluster));
  }

  /** Returns the table that a queue's tag names, unless that is this installation's. */
  Optional<String> otherOwner(String queue) {
    return queues.table(queue).filter(owner -> !owner.equals(table.name()));
  }

  /** Whether recorded settings name this installation's group, perhaps in an earlier spelling. */
  boolean hasGroupOf(InstallationSettings recorded) {
    return recorded.group().equals(settings.group()) || recorded.group().equals(groupId);
  }

  /** The delay topics in which the group has no offsets, so that it reads them from the start. */
  Set<String> unreadTopics() {
    Set<String> topics = new TreeSet<>(settings.delayTopics());
    topics.removeAll(groups.committedTopics(groupId));
    return topics;
  }

  List<ConsumerGroups.TopicReader> otherReaders(Set<String> topics) {
    return topics.isEmpty()
        ? List.of()
        : groups.readers(topics).stream().filter(each -> !each.group().equals(groupId)).toList();
  }

  /** Whether replicas have run with these resources. Kafka alone decides if the table is down. */
  boolean hasRunBefore() {
    Set<String> committed = Set.of();
    try {
      committed = groups.committedTopics(groupId);
      return !committed.isEmpty()
          && table.latestSettings().filter(this::hadAllResources).isPresent();
    } catch (RuntimeException _) {
      return committed.containsAll(settings.delayTopics());
    }
  }

  private boolean hadAllResources(InstallationSettings recorded) {
    return hasGroupOf(recorded)
        && recorded.delayTopics().containsAll(settings.delayTopics())
        && settings.queues().stream().allMatch(recorded::hasQueue);
  }
}
