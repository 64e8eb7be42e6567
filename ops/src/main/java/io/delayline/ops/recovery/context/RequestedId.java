package io.delayline.ops.recovery.context;

import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.marker.CancelKey;

/**
 * The target topic and the id that a cancel or a replacement names.
 *
 * @param delayId an application's id, or in a request by due time also the id of one retry
 */
public record RequestedId(String topic, String delayId) {
  public static RequestedId byId(IndexKey key) {
    return new RequestedId(key.topic(), key.delayId());
  }

  public static RequestedId byDueTime(CancelKey subject) {
    return new RequestedId(subject.topic(), subject.id().delayId());
  }
}
