package io.delayline.ops.action.smoke;

import java.util.Locale;

/** The paths that a record can take through an installation. */
public enum SmokePath {
  /** Waits in a replica's memory. */
  HELD,
  /** Waits in SQS. */
  QUEUE,
  /** Waits in DynamoDB until it is promoted to SQS. */
  PARKED,
  /** Parked in a slice of the S3 tier. */
  S3,
  /** Too large for a bundle, so its payload is stored separately. */
  LARGE,
  /** Invalid, so it goes to the dead-letter topic. */
  REJECTED,
  CANCEL,
  RESCHEDULE,
  RETRY,
  /** Due at the offset that {@code delay-spread} gives its id. */
  SPREAD,
  /** Two occurrences of a series that ends by itself. */
  SERIES,
  /** Dropped by a purge. */
  PURGE;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
