package io.delayline.testrelay;

import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.delivery.TopicMetadataLookup;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Looks up each topic once for all the messages that are delivered together. Otherwise each message
 * for a missing topic would wait for a confirmation of its own. Not thread-safe.
 */
final class TopicSnapshot implements TopicMetadataLookup {
  private final TopicMetadataLookup topics;
  private final Map<String, Integer> partitions = new HashMap<>();
  private final Map<String, ServiceUnavailableException> failures = new HashMap<>();
  private final Set<String> denied = new HashSet<>();
  private boolean confirmed;

  TopicSnapshot(TopicMetadataLookup topics) {
    this.topics = topics;
  }

  /** Confirms a missing topic, because the test may have created it a moment ago. */
  @Override
  public int partitions(String topic) {
    int count = lookUp(topic, false);
    return count == MISSING ? confirmPartitions(topic) : count;
  }

  /** After one confirmation, all earlier changes have reached the brokers. */
  @Override
  public int confirmPartitions(String topic) {
    boolean first = !confirmed;
    if (first) {
      confirmed = true;
      partitions.clear();
    }
    return lookUp(topic, first);
  }

  @Override
  public boolean isReachable() {
    return topics.isReachable();
  }

  /** Notes a denied send, because a lookup needs only the permission to describe the topic. */
  void onSendOutcome(String topic, SendOutcome outcome) {
    if (outcome instanceof SendOutcome.PermanentFailure failure
        && failure.rejection().unauthorized()) {
      denied.add(topic);
    }
  }

  boolean isMissingOrDenied(String topic) {
    Integer count = partitions.get(topic);
    return denied.contains(topic) || (count != null && (count == MISSING || count == UNAUTHORIZED));
  }

  private int lookUp(String topic, boolean confirm) {
    ServiceUnavailableException failure = failures.get(topic);
    if (failure != null) {
      throw failure;
    }
    try {
      return partitions.computeIfAbsent(
          topic, confirm ? topics::confirmPartitions : topics::partitions);
    } catch (ServiceUnavailableException e) {
      failures.put(topic, e);
      throw e;
    }
  }
}
