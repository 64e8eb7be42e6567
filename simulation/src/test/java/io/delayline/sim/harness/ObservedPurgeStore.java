package io.delayline.sim.harness;

import io.delayline.feature.purge.PurgeRules;
import io.delayline.feature.purge.PurgeStore;
import io.delayline.sim.harness.oracle.Guarantees;

/** Observes one process's first read of the purge rules, which is a step of its start. */
final class ObservedPurgeStore implements PurgeStore {
  private final PurgeStore delegate;
  private final SimEnvironment env;
  private double firstCallAt = Double.POSITIVE_INFINITY;
  private boolean wasRead;

  ObservedPurgeStore(PurgeStore delegate, SimEnvironment env) {
    this.delegate = delegate;
    this.env = env;
  }

  @Override
  public PurgeRules read() {
    firstCallAt = Math.min(firstCallAt, env.now());
    PurgeRules rules = delegate.read();
    if (!wasRead) {
      boolean wasDelayed = delaysTheStart();
      wasRead = true;
      env.fleet().onFirstPurgeRead(wasDelayed);
    }
    return rules;
  }

  @Override
  public boolean replace(PurgeRules next) {
    return delegate.replace(next);
  }

  boolean wasRead() {
    return wasRead;
  }

  /** Whether the table has left the process without rules for longer than a call may take. */
  boolean delaysTheStart() {
    return !wasRead && env.now() - firstCallAt > 2 * Guarantees.SLOW_CALL;
  }
}
