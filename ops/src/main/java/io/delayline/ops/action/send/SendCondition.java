package io.delayline.ops.action.send;

/** Which lines of an input are sent, by what has become of their ids. */
public enum SendCondition {
  /** Those whose id the index has never seen, or has forgotten. */
  IF_ABSENT,

  /** Those whose id has a waiting message or a running series, which they replace. */
  IF_PENDING;

  /** Returns the option. */
  @Override
  public String toString() {
    return this == IF_ABSENT ? "--if-absent" : "--if-pending";
  }
}
