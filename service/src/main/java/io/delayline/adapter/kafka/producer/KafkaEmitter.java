package io.delayline.adapter.kafka.producer;

import io.delayline.adapter.kafka.internals.KeyPartitioner;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.PartitionerRule;
import io.delayline.model.PartitionerRule.KeyHash;
import io.delayline.relay.delivery.Emitter;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Writes messages to their target topics. The record timestamp is the time of delivery.
 *
 * @param partitioners each target is partitioned by the first rule that matches it
 */
public record KafkaEmitter(RecordSender sender, List<PartitionerRule> partitioners)
    implements Emitter {

  /** Creates an emitter that leaves all partitioning to the producer. */
  public KafkaEmitter(RecordSender sender) {
    this(sender, List.of());
  }

  @Override
  public PreparedSend prepare(DelayedMessage message, List<Header> headers) {
    var outgoing =
        new RecordSender.OutgoingRecord(
            message.target(), message.source().key(), message.source().value(), headers);
    KeyHash hash = hashFor(partitioners, message);
    return callback -> sender.send(outgoing, hash, callback);
  }

  @Override
  public Optional<String> quotaProblem() {
    return sender.quotaProblem();
  }

  @Override
  public void prefetchMetadata(String topic) {
    sender.prefetchMetadata(topic);
  }

  @Override
  public int partition(DelayedMessage message, int partitionCount) {
    return partitionOf(message, partitioners, partitionCount).orElse(ANY_PARTITION);
  }

  /** Returns empty if any partition will do. A custom {@code partitioner.class} may differ. */
  public static OptionalInt partitionOf(
      DelayedMessage message, List<PartitionerRule> partitioners, int partitionCount) {
    Integer explicit = message.target().partition();
    byte[] key = message.source().key();
    if (explicit != null) {
      return OptionalInt.of(explicit);
    }
    return key == null
        ? OptionalInt.empty()
        : KeyPartitioner.partition(hashFor(partitioners, message), key, partitionCount);
  }

  private static KeyHash hashFor(List<PartitionerRule> partitioners, DelayedMessage message) {
    for (PartitionerRule rule : partitioners) {
      if (rule.targets().matches(message.target().topic())) {
        return rule.hash();
      }
    }
    return KeyHash.MURMUR2;
  }
}
