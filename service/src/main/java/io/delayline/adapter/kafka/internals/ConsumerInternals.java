package io.delayline.adapter.kafka.internals;

import java.util.Collection;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/** Consumer operations that Kafka's public API lacks. No method blocks. */
public interface ConsumerInternals {
  /** The metadata that the consumer fetches with, including topic ids. */
  Cluster cluster();

  /** Makes a following poll refresh the metadata. */
  void requestMetadataUpdate();

  /** The position of an assigned partition; empty while the consumer resets or validates it. */
  OptionalLong position(TopicPartition partition);

  /** Discards records that were fetched but not yet polled. */
  void discardFetched(Collection<TopicPartition> partitions);

  /**
   * Reports fetch responses that deny a partition or have no parsable batch to a handler. Otherwise
   * they fail the poll, for all partitions.
   */
  void onFailedFetch(BiConsumer<TopicPartition, KafkaException> handler);

  /** Lets the leaders redirect the following fetches to their followers in this rack. */
  void fetchFromRack(String rack);

  /**
   * Sends the following fetches to the leaders, even if a fetch from a follower is still pending.
   */
  void fetchFromLeaders();

  /** Whether the leader has redirected the fetches of this partition to a follower. */
  boolean fetchesFromFollower(TopicPartition partition);

  /** Returns whether a broker is ready for a request. If necessary, the following polls connect. */
  boolean connect(Node broker);

  /** Whether the last connection to a broker has failed or was closed. */
  boolean isDisconnected(Node broker);
}
