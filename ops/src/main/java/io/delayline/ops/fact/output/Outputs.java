package io.delayline.ops.fact.output;

import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.fact.topic.PartitionSizes;
import io.delayline.ops.fact.topic.TopicRetention;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.Scan;
import io.delayline.ops.source.TopicReader;
import io.delayline.runtime.ConfigurationException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Reads what the replicas have written to the targets and the dead-letter topics. An operator may
 * lack the permissions for a target, so a failure is a {@link Coverage}. Thread-safe.
 */
public record Outputs(Cluster cluster, InstantSource wall) {
  /** Like {@link #readAll}, for a caller that asks for the retention even if the reading fails. */
  public Coverage scan(String topic, Optional<Instant> since, Consumer<Output> visitor) {
    Scan scan = Scan.of(topic).since(since);
    return attempt(
        topic,
        () ->
            new Coverage.Scanned(
                cluster.forEach(scan, record -> visitor.accept(new Output(record)))));
  }

  /**
   * Visits all outputs of a topic, and then checks how far back it has retained them.
   *
   * @param since empty for the beginning
   */
  public Coverage readAll(String topic, Optional<Instant> since, Consumer<Output> visitor) {
    return readAll(topic, since, cluster::reader, visitor);
  }

  private Coverage readAll(
      String topic, Optional<Instant> since, Supplier<TopicReader> open, Consumer<Output> visitor) {
    return attempt(
        topic,
        () -> {
          var sizes = new PartitionSizes();
          try (TopicReader reader = open.get()) {
            reader.scan(
                Scan.of(topic).since(since),
                record -> {
                  sizes.add(record);
                  visitor.accept(new Output(record));
                  return true;
                });
          }
          return new Coverage.Retained(
              new TopicRetention(cluster, wall).completeSince(topic, sizes).orElse(Instant.MIN));
        });
  }

  /**
   * Returns the messages that a target has received since a time, also behind another producer's
   * open transaction.
   */
  public ArrivedMessages deliveries(String target, Instant since) {
    return ArrivedMessages.collect(
        visitor -> readAll(target, Optional.of(since), cluster::uncommittedReader, visitor), true);
  }

  /** Returns the messages that a dead-letter topic has received since a time. */
  public ArrivedMessages deadLetters(String topic, Instant since) {
    return ArrivedMessages.collect(visitor -> readAll(topic, Optional.of(since), visitor), false);
  }

  private Coverage attempt(String topic, Supplier<Coverage> read) {
    try {
      return read.get();
    } catch (ConfigurationException e) {
      return isMissing(topic)
          ? new Coverage.NoTopic()
          : new Coverage.Failed(String.valueOf(e.getMessage()));
    } catch (ServiceUnavailableException e) {
      return new Coverage.Failed(String.valueOf(e.getMessage()));
    }
  }

  /** Returns false unless the brokers say that there is no such topic. */
  public boolean isMissing(String topic) {
    try {
      return cluster.partitionCount(topic).isEmpty();
    } catch (ConfigurationException | ServiceUnavailableException _) {
      return false;
    }
  }
}
