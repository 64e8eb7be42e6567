package io.delayline.loadtest.deployment;

import io.delayline.local.RelayProcess;
import io.delayline.local.drill.DelayQueueProbe;
import io.delayline.local.drill.Site;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The deployment of a load test: a {@link Site} with target topics and common replica settings.
 * Cancellation and the id index are off unless the settings turn them on. Most workloads use ids
 * only to track their records, and would otherwise measure how fast the emulator indexes them.
 */
public final class TestDeployment implements AutoCloseable {
  private static final int TARGET_PARTITIONS = 8;

  private static final String BURST_QUEUE = "DELAYLINE_BURST_QUEUE";

  private final Site site;
  private final Optional<DelayQueueProbe> burstQueue;
  private final Map<String, String> settings;
  private final List<String> targets;

  public TestDeployment(
      LocalTestbed testbed, String name, Map<String, String> settings, List<String> targets) {
    this(testbed, name, settings, targets, TARGET_PARTITIONS);
  }

  /**
   * Creates the topics, queues and table, but starts no replica.
   *
   * @param settings environment variables for every replica. A {@code DELAYLINE_BURST_QUEUE} is
   *     created, with the deployment's name as a prefix.
   * @param targets name suffixes of the target topics
   */
  public TestDeployment(
      LocalTestbed testbed,
      String name,
      Map<String, String> settings,
      List<String> targets,
      int targetPartitions) {
    this.site = Site.in(testbed.world(), name);
    this.settings = new HashMap<>(settings);
    this.settings.putIfAbsent("DELAYLINE_CANCEL", "off");
    this.settings.putIfAbsent("DELAYLINE_ID_INDEX", "off");
    this.settings.computeIfPresent(BURST_QUEUE, (_, suffix) -> name + "-" + suffix);
    this.burstQueue =
        Optional.ofNullable(this.settings.get(BURST_QUEUE))
            .map(queue -> DelayQueueProbe.create(testbed.world(), queue));
    if (testbed.awsLatency().isPositive()) {
      testbed.awsProxies().environment().forEach(this.settings::putIfAbsent);
    }
    this.targets = targets.stream().map(target -> site.target(target, targetPartitions)).toList();
  }

  public Site site() {
    return site;
  }

  public List<String> targets() {
    return targets;
  }

  /** Starts a replica without waiting for it. */
  public RelayProcess start(Path jar, Map<String, String> overrides) {
    Map<String, String> variables = new HashMap<>(settings);
    variables.putAll(overrides);
    return site.start(jar, variables);
  }

  /** Starts any missing replicas and waits until each owns partitions. */
  public void scaleUpTo(int replicas) {
    while (site.running().size() < replicas) {
      site.start(settings);
    }
    site.awaitServing(site.running());
  }

  public int replicas() {
    return site.running().size();
  }

  /** Describes the deployment with its currently running replicas. */
  public SystemUnderTest systemUnderTest() {
    return new SystemUnderTest(
        LoadTestKafkaClients.at(site.kafka().bootstrap()),
        new SystemUnderTest.KafkaResources(
            site.delayTopic(), site.deadLetterTopic(), targets, site.group()),
        site.running().stream().map(MonitoredReplica::of).toList(),
        () -> site.queue().messages() + burstQueue.map(DelayQueueProbe::messages).orElse(0));
  }

  /** Stops the replicas with SIGTERM. */
  @Override
  public void close() {
    burstQueue.ifPresent(DelayQueueProbe::close);
    site.close();
  }
}
