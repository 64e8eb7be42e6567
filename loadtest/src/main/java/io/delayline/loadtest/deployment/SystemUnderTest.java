package io.delayline.loadtest.deployment;

import io.delayline.local.drill.Counters;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The local or remote deployment that a load test runs against.
 *
 * @param relays the replicas to monitor; empty if their addresses are unknown
 * @param queueDepth supplies the number of messages in the delay queue; 0 if the queue is unknown
 */
public record SystemUnderTest(
    LoadTestKafkaClients cluster,
    KafkaResources topics,
    List<MonitoredReplica> relays,
    LongSupplier queueDepth) {
  public SystemUnderTest {
    relays = List.copyOf(relays);
  }

  public record KafkaResources(
      String delay, String deadLetters, List<String> targets, String group) {
    public KafkaResources {
      targets = List.copyOf(targets);
    }
  }

  /** The same deployment, for a workload that uses one of its targets. */
  public SystemUnderTest onlyTarget(String target) {
    var one =
        new KafkaResources(topics.delay(), topics.deadLetters(), List.of(target), topics.group());
    return new SystemUnderTest(cluster, one, relays, queueDepth);
  }

  /** Fetches and sums the metrics of all monitored replicas. */
  public Counters counters() {
    return Counters.ofTexts(relays.stream().map(relay -> relay.metrics().get()).toList());
  }
}
