package io.delayline.sim.harness;

/** A property that correctness depends on. Disabling one must cause an invariant violation. */
public enum Safeguard {
  /** The frontier is read after a write. Disabled: the writer sees a frontier far in the past. */
  LATE_WRITE_CHECK,
  /** Row reads are strongly consistent. Disabled: rows of the last two seconds are invisible. */
  CONSISTENT_READS,
  /** Replicas read new purge rules. Disabled: they see none. */
  PURGE_REFRESH,
  /** A purge ends with its range. Disabled: a second later. */
  EXACT_PURGE_RANGE,
  /** A drop follows a read at the due time. Disabled: the rules are a refresh interval old. */
  READ_BEFORE_DROP,
  /** A cursor update is conditional on the previous value. */
  CONDITIONAL_CURSOR,
  /** An offset is committed when its record is settled. Disabled: when it is polled. */
  COMMIT_AFTER_SETTLE,
  /** An SQS message is deleted when its records are settled. Disabled: when it is received. */
  DELETE_AFTER_SETTLE,
  /** A lease lasts as long as requested. Disabled: a quarter as long. */
  FULL_LEASE,
  /** The skew monitor observes the machine's clock. Disabled: it observes true time. */
  CLOCK_SKEW_MONITOR,
  /** Rows expire after their grace period. Disabled: at their due time. */
  TTL_AFTER_GRACE,
  /** The cursors of new shards are created before the shard count is raised. */
  CURSORS_BEFORE_SHARDS,
  /** The tick queue accepts each deduplication id once. */
  DEDUPLICATION,
  /** An acknowledged SQS send is stored. Disabled: one in twenty is dropped. */
  DURABLE_SENDS,
  /** An acknowledged DynamoDB write is stored. Disabled: one in twenty is dropped. */
  DURABLE_WRITES,
  /** The cancel watermark closes seconds to cancellation. Disabled: it reads as zero. */
  CANCEL_WATERMARK,
  /** A second is closed after intake has passed it. Disabled: replicas see no partition. */
  WAIT_FOR_INTAKE,
  /** A cancel marker is decided once. Disabled: the last decision wins. */
  CONDITIONAL_DECISION,
  /** A marker that is written without a condition has a new key. Disabled: the same key. */
  RANDOM_MARKER_TAGS,
  /** A message looks for a request that overtook it. Disabled: it finds none. */
  TOMBSTONES,
  /** Only one copy of an occurrence gets its claim. Disabled: the token is ignored. */
  CLAIM_TOKENS,

  /** The copy that has a claim gets it again. Disabled: the same token is refused. */
  REPEATED_CLAIM,

  /** A definition's entry is written only if it is absent. Disabled: every write resets it. */
  CONDITIONAL_DEFINITION,

  /** An occurrence is settled after SQS has its successor. Disabled: a second before. */
  SETTLE_AFTER_SUCCESSOR,

  /** A series skips what its predecessor has claimed. Disabled: it does not learn of that. */
  INHERITED_CLAIMS,

  /** A chunk remains until it is deleted. Disabled: until it is read. */
  CHUNKS_RETAINED,
  /** A retrying consumer writes back the headers it received. Disabled: it drops them. */
  HEADERS_WRITTEN_BACK
}
