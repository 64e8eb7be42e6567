package io.delayline.sim;

/** The faults that a randomized run combines. Their order determines the meaning of each seed. */
enum FaultKind {
  KILL,
  KILL_BY_STEP,
  STOP,
  PAUSE,
  REBALANCE,
  LOST,
  THROTTLE,
  PARTIAL,
  SLOW,
  TARGET,
  BROKER,
  DUPLICATE,
  SKEW,
  CLOCK,
  OUTAGE
}
