package io.delayline.model;

/** A partition of a delay topic. */
public record SourcePartition(String topic, int partition) {
  public static SourcePartition of(RecordOrigin origin) {
    return new SourcePartition(origin.topic(), origin.partition());
  }

  @Override
  public String toString() {
    return topic + "-" + partition;
  }
}
