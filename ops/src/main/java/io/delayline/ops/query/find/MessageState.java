package io.delayline.ops.query.find;

/** Where a message is. {@link MessageSearchEvidence} describes each state. */
public enum MessageState {
  PLANNED,
  PARKED,
  QUEUED,
  HELD,
  DELIVERED,
  CANCELLED,
  MOVED,
  PURGED,
  REJECTED,
  NOT_FOUND,
  UNKNOWN
}
