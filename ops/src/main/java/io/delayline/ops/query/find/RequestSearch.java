package io.delayline.ops.query.find;

import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import java.util.List;
import java.util.Optional;

/** Finds the request that has cancelled a message, if the id index does not show it. */
public interface RequestSearch {

  /**
   * Returns empty if no source has the request.
   *
   * @param markers the markers that cancel the message; not empty
   * @param isSeen false if the markers may belong to several messages with this key
   */
  Optional<CancelCause> find(CancelKey subject, List<CancelMarker> markers, boolean isSeen);
}
