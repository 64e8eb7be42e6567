package io.delayline.feature.requests.index;

import io.delayline.model.RecordOrigin;

/** Groups the records of one id that Kafka keeps in order. */
record IdInPartition(IndexKey id, String delayTopic, int partition) {
  static IdInPartition of(IndexEntry entry) {
    RecordOrigin origin = entry.position().origin();
    return new IdInPartition(entry.key(), origin.topic(), origin.partition());
  }
}
