package io.delayline.feature.installation;

import java.util.List;
import java.util.Set;

/**
 * The port for what the Kafka cluster knows of consumer groups. Every method throws {@link
 * io.delayline.model.ServiceUnavailableException} if the call fails or is denied.
 */
public interface ConsumerGroups {
  /**
   * A group of replicas that reads a delay topic, or has read it.
   *
   * @param isRunning whether members of the group read the topic now
   */
  record TopicReader(String group, String topic, boolean isRunning) {}

  String clusterId();

  /** Returns the hosts of a group's members; empty if the group does not exist. */
  List<String> members(String group);

  /** Returns the topics in which a group has committed an offset. */
  Set<String> committedTopics(String group);

  /** Whether a replica, and not a tool, has made one of a group's commits in these topics. */
  boolean hasReplicaCommits(String group, Set<String> topics);

  /**
   * Raises a group's offsets in these topics to the highest of other groups. The group must have no
   * members.
   *
   * @return whether any offset has changed
   */
  boolean copyOffsets(Set<String> from, String to, Set<String> topics);

  /** Returns the number of records that retention has deleted before a group has read them. */
  long deletedUnread(String group, String topic);

  /**
   * Returns {@code <cluster id>/<topic id>}, which differs for a recreated topic. On brokers
   * without topic ids, the topic's name takes the place of its id.
   */
  String logId(String topic);

  /** Returns the number of offsets after a group's commits in a topic; 0 if it has none there. */
  long lag(String group, String topic);

  boolean hasRecords(String topic);

  /**
   * Returns the groups of replicas in these topics, as far as this principal may describe them.
   * Other applications' groups are omitted. The call examines every group of the cluster.
   */
  List<TopicReader> readers(Set<String> topics);

  /** Throws if an ACL can hide groups, which {@link #readers} then leaves out without an error. */
  void requireAllVisible();
}
