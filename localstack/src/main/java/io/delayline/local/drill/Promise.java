package io.delayline.local.drill;

/**
 * A record that was written to the delay topic and must be delivered.
 *
 * @param delayedId the expected {@link Arrival#delayedId}
 * @param dueMillis due time, epoch milliseconds
 * @param fingerprint checksum of the key and value
 * @param sentMillis send time, epoch milliseconds
 * @param hasId whether the record has a {@code delay-id}
 */
public record Promise(
    String delayedId, long dueMillis, long fingerprint, long sentMillis, boolean hasId) {
  /** The requested delay; negative if the record was already overdue. */
  public long delayMillis() {
    return dueMillis - sentMillis;
  }
}
