package io.delayline.ops.recovery;

import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.marker.CancelKey;

/**
 * The target topic and the id that a cancel or a replacement names.
 *
 * @param delayId an application's id, or in a request by due time also the id of one retry
 */
record RequestedId(String topic, String delayId) {
  static RequestedId byId(IndexKey key) {
    return new RequestedId(key.topic(), key.delayId());
  }

  static RequestedId byDueTime(CancelKey subject) {
    return new RequestedId(subject.topic(), subject.id().delayId());
  }
}
