package io.delayline.ops.recovery;

import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.model.CallRefusedException;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.Scan;
import io.delayline.runtime.ConfigurationException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Checks the Kafka permissions of a recovery before its long scans. It makes real requests, because
 * not every cluster reports a principal's authorized operations.
 */
final class RecoveryPermissions {

  private RecoveryPermissions() {}

  /** Throws a {@link ConfigurationException} that names every missing permission. */
  static void requireReads(Cluster cluster, Collection<String> topics) {
    List<String> missing = new ArrayList<>();
    for (String topic : topics) {
      try {
        cluster.scan(Scan.of(topic).newest(1), _ -> false);
      } catch (CallRefusedException _) {
        missing.add(KafkaProblems.denied("Read", "ReadData", "topic " + topic));
      }
    }
    try {
      cluster.commits();
    } catch (CallRefusedException _) {
      missing.add(KafkaProblems.denied("Describe", "DescribeGroup", "group " + cluster.groupId()));
    }
    if (!missing.isEmpty()) {
      throw new ConfigurationException(
          String.join(" ", missing) + " Grant that to your principal, and run the command again.");
    }
  }

  /** Returns why expired offsets may not be set, which is the last step of a recovery. */
  static Optional<String> commitProblem(Cluster cluster) {
    return cluster.mayCommit()
        ? Optional.empty()
        : Optional.of(
            KafkaProblems.denied("Read", "AlterGroup", "group " + cluster.groupId())
                + " The recovery needs it to set the expired offsets. Grant it to your principal.");
  }
}
