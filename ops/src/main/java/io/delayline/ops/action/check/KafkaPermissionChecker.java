package io.delayline.ops.action.check;

import io.delayline.adapter.kafka.ClusterAdmin;
import io.delayline.adapter.kafka.KafkaClientFactory;
import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.model.ServiceUnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Checks the Kafka permissions that a replica needs.
 *
 * @param readTopics the delay topics
 * @param writeTopics the topics that every replica writes; target topics are unknown until records
 *     name them
 */
record KafkaPermissionChecker(
    Collection<String> readTopics, Collection<String> writeTopics, String group) {
  /**
   * Returns a sentence for each missing permission, without changing the cluster. Skips topics that
   * do not exist or cannot be described.
   *
   * @param timeout the timeout of each request
   * @throws ServiceUnavailableException if Kafka is unavailable
   */
  List<String> missing(KafkaSettings settings, Duration timeout) {
    List<String> missing = new ArrayList<>();
    try (ClusterAdmin admin = new KafkaClientFactory(settings).admin(timeout)) {
      readTopics.stream()
          .filter(topic -> isForbidden(admin, topic, AclOperation.READ))
          .forEach(topic -> missing.add(deniedMessage("Read", "ReadData", "topic " + topic)));
      writeTopics.stream()
          .filter(topic -> isForbidden(admin, topic, AclOperation.WRITE))
          .forEach(topic -> missing.add(deniedMessage("Write", "WriteData", "topic " + topic)));
      if (!admin.mayJoin(group)) {
        missing.add(deniedMessage("Read", "AlterGroup", "group " + group));
      }
    } catch (KafkaException e) {
      throw KafkaProblems.startupFailure(settings, "Checking Kafka permissions", e);
    }
    return missing;
  }

  private static boolean isForbidden(ClusterAdmin admin, String topic, AclOperation operation) {
    try {
      Set<AclOperation> allowed = admin.authorizedOperations(topic);
      return !allowed.isEmpty() && !allowed.contains(operation);
    } catch (UnknownTopicOrPartitionException | TopicAuthorizationException e) {
      return false; // TopicValidator reports this
    }
  }

  private static String deniedMessage(String operation, String action, String resource) {
    return KafkaProblems.denied(operation, action, resource)
        + " Grant it to the relay's principal.";
  }
}
