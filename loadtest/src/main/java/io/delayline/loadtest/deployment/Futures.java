package io.delayline.loadtest.deployment;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/** Waits for calls whose failure ends a load test or a drill. */
public final class Futures {
  private Futures() {}

  /** Returns the call's result. The action completes the error message "Cannot …". */
  public static <T> T await(Future<T> call, String action) {
    try {
      return call.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("Cannot " + action + ": " + e.getCause(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted while waiting to " + action, e);
    }
  }
}
