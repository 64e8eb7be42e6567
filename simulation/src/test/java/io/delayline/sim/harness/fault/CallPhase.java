package io.delayline.sim.harness.fault;

/** The points of a remote call at which a scenario can kill or pause the caller. */
public enum CallPhase {
  /** The request is about to be sent. */
  BEFORE_REQUEST,
  /** The service has applied the request, but the caller has no response yet. */
  AFTER_EFFECT,
  /** The response is reaching the caller. */
  ON_RESPONSE
}
