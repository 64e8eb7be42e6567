package io.delayline.ops.action.purge;

import io.delayline.adapter.kafka.admin.ConsumerGroupMembers;
import io.delayline.cli.PrometheusSamples;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.base.ConcurrentReads;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.Replicas;
import io.delayline.runtime.ConfigurationException;
import io.delayline.runtime.MeterNames;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Which replicas have a revision of the purge rules, according to their metrics.
 *
 * @param confirmed the addresses of the replicas that have it
 * @param missing the replicas that lack it, and so deliver the purged messages
 * @param warnings the reasons why a replica could not be asked
 */
public record ReplicaConfirmation(
    List<String> confirmed, List<String> missing, List<String> warnings) {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final String SAMPLE = MeterNames.PURGE_REVISION.replace('.', '_');

  /** Asks the members of the consumer group. */
  public static ReplicaConfirmation query(Cluster cluster, Replicas replicas, long revision) {
    try {
      return query(cluster.withTimeout(TIMEOUT).members(), replicas, revision, TIMEOUT);
    } catch (ConfigurationException | ServiceUnavailableException e) {
      return new ReplicaConfirmation(
          List.of(), List.of(), List.of("The replicas could not be listed: " + e.getMessage()));
    }
  }

  static ReplicaConfirmation query(
      ConsumerGroupMembers members, Replicas replicas, long revision, Duration timeout) {
    List<String> addresses = members.addresses().stream().distinct().toList();
    var result = new ReplicaConfirmation(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    if (!members.isStable()) {
      result.warnings.add(
          "The consumer group is rebalancing, so a replica may not have been asked.");
    } else if (addresses.isEmpty()) {
      result.warnings.add(
          "The consumer group has no members. Either no replica is running, or this command has"
              + " other settings than the replicas.");
    }
    if (addresses.size() < members.addresses().size()) {
      result.warnings.add(
          "Several replicas have the same address, so not all could be asked. Give each its own"
              + " DELAYLINE_HTTP_ADVERTISED_ADDRESS.");
    }

    var responses =
        ConcurrentReads.map(addresses, address -> metrics(replicas, address, timeout)).iterator();
    for (String address : addresses) {
      Optional<Map<String, Double>> metrics = responses.next();
      if (metrics.isEmpty()) {
        result.warnings.add(
            "Replica %s could not be asked, because its HTTP port is not reachable from here."
                .formatted(address));
      } else if (PrometheusSamples.sum(metrics.get(), SAMPLE, List.of()) >= revision) {
        result.confirmed.add(address);
      } else {
        result.missing.add(address);
      }
    }
    return result;
  }

  private static Optional<Map<String, Double>> metrics(
      Replicas replicas, String address, Duration timeout) {
    return replicas
        .get(address, "/metrics", timeout)
        .join()
        .filter(response -> response.status() == HttpURLConnection.HTTP_OK)
        .map(response -> PrometheusSamples.parse(response.body()));
  }
}
