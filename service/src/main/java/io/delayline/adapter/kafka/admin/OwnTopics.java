package io.delayline.adapter.kafka.admin;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * The topics of an installation other than its targets, and the settings that decide how long they
 * must keep their records.
 *
 * @param deadLetterByDelayTopic the dead-letter topic of each delay topic
 * @param policyDeadLetterTopics dead-letter topics that can receive records from any delay topic
 * @param ttlGrace the longest outage that the table survives
 * @param horizon the longest delay, which is also the retention of a dead-letter topic
 */
public record OwnTopics(
    SequencedMap<String, String> deadLetterByDelayTopic,
    Set<String> policyDeadLetterTopics,
    Optional<String> eventsTopic,
    Duration ttlGrace,
    Duration horizon) {

  /** Covers the time to notice damage and to restore a copy of the table, and the consumer lag. */
  private static final Duration RECOVERY_RETENTION = Duration.ofDays(3);

  SequencedSet<String> delayTopics() {
    return deadLetterByDelayTopic.sequencedKeySet();
  }

  SequencedSet<String> deadLetterTopics() {
    SequencedSet<String> all = new LinkedHashSet<>(deadLetterByDelayTopic.values());
    all.addAll(new TreeSet<>(policyDeadLetterTopics));
    return all;
  }

  /** Unread records must outlast any outage that the parked messages outlast. */
  Duration delayRetention() {
    return Collections.max(List.of(ttlGrace, RECOVERY_RETENTION));
  }
}
