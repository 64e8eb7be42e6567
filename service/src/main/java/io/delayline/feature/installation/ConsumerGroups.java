package io.delayline.feature.installation;

import io.delayline.feature.journal.JournalEntry.SavedOffsets.Commit;
import java.time.Instant;
import java.util.List;
import java.util.Map;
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

  /**
   * The oldest record of a partition.
   *
   * @param isCreateTime whether its producer has chosen the timestamp
   */
  record FirstRecord(Instant timestamp, boolean isCreateTime) {}

  String clusterId();

  /** Returns the hosts of a group's members; empty if the group does not exist. */
  List<String> members(String group);

  /** Returns the topics in which a group has committed an offset. */
  Set<String> committedTopics(String group);

  /** Returns what a group has committed in a topic, by partition. */
  Map<Integer, Commit> commits(String group, String topic);

  /** Sets a group's offsets in a topic. The group must have no members. */
  void commit(String group, String topic, Map<Integer, Commit> partitions);

  /** Returns the offset after the last record, by partition; empty for a missing topic. */
  Map<Integer, Long> endOffsets(String topic);

  /** Returns the oldest record of each partition in which a group has no offset. */
  List<FirstRecord> firstRecordsWithoutOffset(String group, String topic);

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
   * Returns the groups of replicas with offsets in these topics, as far as this principal may
   * describe them. Other applications' groups are omitted. The call reads every group's offsets in
   * these topics.
   */
  List<TopicReader> readers(Set<String> topics);

  /** Throws if an ACL can hide groups, which {@link #readers} then leaves out without an error. */
  void requireAllVisible();
}
