package io.delayline.ops.recovery;

import io.delayline.adapter.kafka.ClusterAdmin;
import io.delayline.adapter.kafka.KafkaClientFactory;
import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.source.TopicScanner;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;

/**
 * Checks the Kafka permissions of a recovery before its long scans. It makes real requests, because
 * not every cluster reports a principal's authorized operations.
 */
final class RecoveryPermissions {

  private static final TopicScanner.ScanLimit LAST_RECORD =
      new TopicScanner.ScanLimit(1, Deadline.UNLIMITED);

  private RecoveryPermissions() {}

  /** Throws a {@link ConfigurationException} that names every missing permission. */
  static void requireReads(
      KafkaSettings kafka, Collection<String> topics, String group, Duration timeout) {
    List<String> missing = new ArrayList<>();
    for (String topic : topics) {
      try {
        TopicScanner.scan(kafka, List.of(topic), Optional.empty(), LAST_RECORD, _ -> false);
      } catch (TopicAuthorizationException _) {
        missing.add(KafkaProblems.denied("Read", "ReadData", "topic " + topic));
      }
    }
    try (ClusterAdmin admin = new KafkaClientFactory(kafka).admin(timeout)) {
      admin.committedOffsets(group);
    } catch (GroupAuthorizationException _) {
      missing.add(KafkaProblems.denied("Describe", "DescribeGroup", "group " + group));
    } catch (KafkaException e) {
      throw KafkaProblems.unavailable(kafka, "Checking Kafka permissions", e);
    }
    if (!missing.isEmpty()) {
      throw new ConfigurationException(
          String.join(" ", missing) + " Grant that to your principal, and run the command again.");
    }
  }

  /** Committing offsets needs the same permission as joining the group. */
  static boolean mayCommit(KafkaSettings kafka, String group, Duration timeout) {
    try (ClusterAdmin admin = new KafkaClientFactory(kafka).admin(timeout)) {
      return admin.mayJoin(group);
    } catch (KafkaException _) {
      return true; // A cluster that does not support the probe must not prevent a recovery.
    }
  }
}
