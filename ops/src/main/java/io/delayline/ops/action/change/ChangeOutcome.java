package io.delayline.ops.action.change;

/** What a cancel or a reschedule achieved. */
public enum ChangeOutcome {
  /** The message will never be delivered. */
  CANCELLED,
  /** Only the replacement will be delivered. */
  MOVED,
  /** The series delivers nothing after its last due time. */
  STOPPED,
  /** The message keeps its original time. It can still expire or be rejected. */
  TOO_LATE,
  /** No message is pending. */
  NOT_FOUND,
  /** The cancel is in effect, but no message with its due time could be seen. */
  UNCONFIRMED,
  /** The request was invalid, or it was dead-lettered. */
  REJECTED,
  /** No replica has decided the request yet. It can still take effect. */
  TIMED_OUT;

  public boolean isSuccess() {
    return this == CANCELLED || this == MOVED || this == STOPPED;
  }
}
