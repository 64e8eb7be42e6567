package io.delayline.ops.action.resend;

/** Whether a rejected message was cancelled, replaced, stopped or purged. */
sealed interface Withdrawal {
  Withdrawal NONE = new None();

  /** The message can be sent. */
  record None() implements Withdrawal {}

  /** The message must not be sent. */
  record Found(String cause) implements Withdrawal {}

  /** Only the operator can decide. */
  record Unknown(String cause) implements Withdrawal {}
}
