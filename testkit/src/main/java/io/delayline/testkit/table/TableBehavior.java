package io.delayline.testkit.table;

import java.time.Duration;
import java.util.OptionalInt;

/** Makes the choices that DynamoDB's documentation leaves open. The defaults are the kindest. */
public interface TableBehavior {
  TableBehavior KIND = new TableBehavior() {};

  /**
   * Decides whether a page ends early, with a last evaluated key.
   *
   * @param items the size of the full page
   * @return the size of the page, from zero to {@code items}; empty for a full page
   */
  default OptionalInt shortPage(int items) {
    return OptionalInt.empty();
  }

  /** Returns how far an eventually consistent read is behind the writes. */
  default Duration staleness() {
    return Duration.ZERO;
  }

  /** Returns false to throttle a read. */
  default boolean admitsRead(String partitionKey) {
    return true;
  }

  /** Returns false to throttle a write, or to leave an entry of a batch unprocessed. */
  default boolean admitsWrite(String partitionKey) {
    return true;
  }

  /** Observes the read units of an admitted request. */
  default void chargeRead(String partitionKey, double units) {}

  /** Observes the write units of an admitted request, even if its condition fails. */
  default void chargeWrite(String partitionKey, double units) {}
}
