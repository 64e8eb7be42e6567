package io.delayline.model;

/** Why a record went to the dead-letter topic; the names are the codes of {@code delayed-error}. */
public enum RejectReason {
  /** No {@code delay-topic}. */
  MISSING_TARGET,
  /** Not a legal topic name, an internal topic, a delay topic or the dead-letter topic. */
  BAD_TARGET,
  /** Outside the configured allow-list. */
  TARGET_NOT_ALLOWED,
  /** The target topic still does not exist after the grace period. */
  TARGET_UNKNOWN,
  /** Not a partition number, or one that the target does not have. */
  BAD_PARTITION,
  /** None of {@link HeaderNames#TIMES}. */
  MISSING_TIME,
  /** More than one of {@link HeaderNames#TIMES}. */
  AMBIGUOUS_TIME,
  /** A malformed or implausible time. */
  BAD_TIME,
  /** Due beyond the horizon. */
  TOO_FAR,
  /** A {@code delay-id} that is over 256 bytes, or is missing or generated in a cancel. */
  BAD_ID,
  /** A {@code delay-…} header that is unknown, given twice, empty or not UTF-8. */
  BAD_HEADER,
  /** A {@code delay-retry} that names no configured policy. */
  RETRY_UNKNOWN,
  /** The consumer failed on every retry that the policy allows. */
  RETRIES_EXHAUSTED,
  /** The encoded record exceeds the size limit. */
  TOO_LARGE,
  /** The target topic permanently rejects the record. */
  TARGET_REFUSED,
  /** Data that cannot be read or decoded, or that SQS or DynamoDB permanently rejects. */
  UNREADABLE,
  /** More overdue than its {@code delay-expires-after} allows. */
  EXPIRED,
  /** A request of the same id was written to another partition at nearly the same time. */
  ORDER_UNKNOWN
}
