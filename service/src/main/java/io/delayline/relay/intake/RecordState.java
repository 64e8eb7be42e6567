package io.delayline.relay.intake;

import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/** The states of an {@link InFlightRecord}, and the transitions between them. */
enum RecordState {
  /** Waits for a retry, a refetch or an executor. The next owner can take over at any time. */
  WAITING,
  /** Runs its {@link IntakeStep}. Repeating this duplicates no message. */
  RUNNING_STEP,
  /** Stores a large payload, to which nothing refers yet. */
  WRITING_PAYLOAD,
  /** Waits in memory for its due time. */
  HELD,
  /** Waits in a batch for the delay queue or the table. */
  BATCHED,
  /** Is being sent to the delay queue or the table. Repeating this duplicates the record. */
  STORING,
  /** Is being sent to its target or the dead-letter topic. Repeating this duplicates the record. */
  DELIVERING,
  /** Is acknowledged, and only waits for its step to report the result. */
  REPORTING,
  /** Its offset can be committed. */
  SETTLED,
  /** Is left to the partition's next owner. */
  DROPPED;

  private static final Map<RecordState, Set<RecordState>> TRANSITIONS =
      Map.of(
          WAITING,
              EnumSet.of(
                  WAITING, RUNNING_STEP, WRITING_PAYLOAD, HELD, BATCHED, DELIVERING, DROPPED),
          RUNNING_STEP,
              EnumSet.of(WAITING, RUNNING_STEP, WRITING_PAYLOAD, HELD, BATCHED, REPORTING, SETTLED),
          WRITING_PAYLOAD, EnumSet.of(WAITING, BATCHED),
          HELD, EnumSet.of(WAITING, WRITING_PAYLOAD, BATCHED, DELIVERING, REPORTING, SETTLED),
          BATCHED, EnumSet.of(WAITING, STORING),
          STORING, EnumSet.of(WAITING, REPORTING, SETTLED),
          DELIVERING, EnumSet.of(WAITING, REPORTING, SETTLED),
          REPORTING, EnumSet.of(SETTLED));

  boolean leadsTo(RecordState next) {
    return TRANSITIONS.getOrDefault(this, Set.of()).contains(next);
  }

  /** Returns whether entering this state starts work, which a revocation can forbid. */
  boolean startsWork() {
    return this != WAITING && this != REPORTING && this != SETTLED && this != DROPPED;
  }
}
