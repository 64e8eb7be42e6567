package io.delayline.ops.recovery.survey;

import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.DerivedIds;
import io.delayline.ops.recovery.context.RequestedId;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The timestamp of the latest request for each id, in a fixed amount of memory. Ids with the same
 * hash share a timestamp. Thread-safe.
 */
final class LatestRequestTimes {
  private static final int SLOTS = 1 << 20;

  private final long[] epochMillis = new long[SLOTS];

  synchronized void add(RequestedId id, Instant written) {
    epochMillis[slot(id)] = Math.max(epochMillis[slot(id)], written.toEpochMilli());
  }

  /** Returns whether a later request may name the message or, for a retry, its application's id. */
  synchronized boolean mayCancel(CancelKey message, Instant written) {
    Optional<RequestedId> application =
        DerivedIds.parseRetryId(message.id().delayId())
            .map(retry -> new RequestedId(message.topic(), retry.application().text()));
    return Stream.concat(Stream.of(RequestedId.byDueTime(message)), application.stream())
        .anyMatch(id -> epochMillis[slot(id)] > written.toEpochMilli());
  }

  private static int slot(RequestedId id) {
    return Math.floorMod(id.topic().hashCode() + id.delayId().hashCode(), SLOTS);
  }
}
