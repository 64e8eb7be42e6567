package io.delayline.relay.delivery;

import io.delayline.model.ServiceUnavailableException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A cluster's topics in memory. Thread-safe. */
public final class FakeTopicMetadata implements TopicMetadataLookup {
  private final Map<String, Integer> partitions = new HashMap<>();
  private final List<String> lookups = new ArrayList<>();
  private boolean reachable = true;

  /** Creates the topic, or changes its partition count. */
  public synchronized void create(String topic, int count) {
    partitions.put(topic, count);
  }

  public synchronized void delete(String topic) {
    partitions.remove(topic);
  }

  public synchronized Map<String, Integer> partitionCounts() {
    return Map.copyOf(partitions);
  }

  public synchronized void reachable(boolean value) {
    reachable = value;
  }

  /** The topics that were looked up, in order. */
  public synchronized List<String> lookups() {
    return List.copyOf(lookups);
  }

  @Override
  public synchronized int partitions(String topic) {
    lookups.add(topic);
    if (!reachable) {
      throw new ServiceUnavailableException("metadata lookup timed out for topic " + topic);
    }
    return partitions.getOrDefault(topic, MISSING);
  }

  @Override
  public synchronized boolean isReachable() {
    return reachable;
  }
}
