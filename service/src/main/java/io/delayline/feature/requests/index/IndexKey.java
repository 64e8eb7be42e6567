package io.delayline.feature.requests.index;

import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.ApplicationId;

/**
 * Groups the index entries of an application's id, including those of its retries.
 *
 * @param topic the target topic
 */
public record IndexKey(String topic, ApplicationId id) {

  /** Returns the key of an occurrence's series. Unlike a retry, it has its application's id. */
  public static IndexKey ofOccurrence(CancelKey occurrence) {
    return new IndexKey(occurrence.topic(), new ApplicationId(occurrence.id().delayId()));
  }

  /** Returns the value of the {@code delay-id} header. */
  public String delayId() {
    return id.text();
  }
}
