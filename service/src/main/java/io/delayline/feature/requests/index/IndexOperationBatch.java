package io.delayline.feature.requests.index;

import io.delayline.feature.requests.decide.CancelDecider;
import io.delayline.feature.requests.decide.TopicLogTracker;
import io.delayline.order.WriteOrder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Advances the operations of one id in three phases: write what no shared call has written, look
 * up, decide. The calls of a phase run concurrently, and the thread that finishes last starts the
 * next phase.
 */
record IndexOperationBatch(
    List<IndexAttempt> attempts,
    IdIndexStore table,
    CancelDecider decider,
    TopicLogTracker offsets,
    Instant deadline,
    Executor executor,
    Runnable onDone) {
  /** An id with this many decisions is busy, and a linger would delay its next batch. */
  private static final int MANY_DECISIONS = 8;

  /**
   * How many of an id's latest requests, and how many of its latest messages, are reordered to
   * correct for a producer's wrong clock.
   */
  private static final int SKEWED_ENTRIES = 500;

  /** Runs the next phase after it has itself run once, and once more for each added step. */
  private record Countdown(Runnable next, AtomicInteger remaining) implements Runnable {
    Countdown(Runnable next) {
      this(next, new AtomicInteger(1));
    }

    Runnable add() {
      remaining.incrementAndGet();
      return this;
    }

    @Override
    public void run() {
      if (remaining.decrementAndGet() == 0) {
        next.run();
      }
    }
  }

  /** Returns whether every operation has stored its entries, and has read nothing yet. */
  boolean isReadyForLookup() {
    for (IndexAttempt attempt : attempts) {
      if (!attempt.operation().isWritten() || !attempt.operation().isBeforeLookup()) {
        return false;
      }
    }
    return !attempts.isEmpty();
  }

  IndexKey key() {
    return attempts.getFirst().operation().entry().key();
  }

  /**
   * Estimates the id's entries. Each request is taken to have a message, in this batch or before.
   */
  int expectedEntries() {
    int requests = 0;
    for (IndexAttempt attempt : attempts) {
      requests += attempt.operation().entry().kind() == IndexEntry.EntryKind.REQUEST ? 1 : 0;
    }
    return Math.max(attempts.size(), 2 * requests);
  }

  /** Starts the batch without blocking. */
  void start() {
    start(List.of());
  }

  /**
   * Like {@link #start()}.
   *
   * @param known all entries of the id, read after the batch was ready for its lookup; or none
   */
  void start(List<IndexEntry> known) {
    if (needsNoCall(known)) {
      write(known);
      return;
    }
    try {
      executor.execute(() -> write(known));
    } catch (RejectedExecutionException e) {
      attempts.forEach(attempt -> attempt.fail("stopping"));
      onDone.run();
    }
  }

  /** Only the rules for a series read more than the id's entries. */
  private boolean needsNoCall(List<IndexEntry> known) {
    for (IndexEntry entry : known) {
      if (entry.isDefinition() || entry.movedFrom().isPresent()) {
        return false;
      }
    }
    return !known.isEmpty() && offsets.isKnown();
  }

  private void write(List<IndexEntry> known) {
    attempts.forEach(IndexAttempt::tryStart); // A handover can have ended since the shared write.
    List<IndexAttempt> unwritten = active(operation -> !operation.isWritten());
    if (!unwritten.isEmpty()
        && unwritten.stream().anyMatch(attempt -> attempt.operation().entry().lacksStart())) {
      writeInOrder(unwritten);
    }
    runPhase(operation -> !operation.isWritten(), IndexOperation::write, () -> lookUp(known));
  }

  /** Concurrently, each interval without a start would write all requests before it again. */
  private static void writeInOrder(List<IndexAttempt> unwritten) {
    unwritten.sort(
        Comparator.comparingLong(each -> each.operation().entry().position().origin().offset()));
    boolean hasFailed = false;
    for (IndexAttempt attempt : unwritten) {
      if (hasFailed) {
        attempt.fail("an earlier record with this id is not in the id index yet");
      } else {
        attempt.run(attempt.operation()::write);
        hasFailed = attempt.hasFailed();
      }
    }
  }

  private void lookUp(List<IndexEntry> known) {
    List<IndexEntry> stored = new ArrayList<>();
    for (IndexAttempt attempt : attempts) {
      if (attempt.operation().isBeforeLookup()) {
        stored.add(attempt.operation().stored());
      }
    }
    // The usual batch of one needs no hash.
    Set<IndexEntry> lookingUp =
        stored.size() == 1 ? Set.of(stored.getFirst()) : new HashSet<>(stored);
    IndexLookup entries = read(lookingUp, known);
    var lookup = new CancelRules.Lookup(entries, entries.order(), lookingUp);
    runPhase(_ -> true, operation -> operation.lookUp(lookup, entries::entries), this::decide);
  }

  /**
   * Fails the batch if the entries or their order cannot be read, because the order of the
   * timestamps could cancel the wrong message.
   */
  private IndexLookup read(Set<IndexEntry> batch, List<IndexEntry> known) {
    if (!batch.isEmpty() && !active().isEmpty()) {
      try {
        WriteOrder order = offsets.current();
        int skewed = offsets.mayBeSkewed() && !order.logs().isEmpty() ? SKEWED_ENTRIES : 0;
        return known.isEmpty()
            ? IndexLookup.read(table, batch, skewed, order)
            : IndexLookup.ofAll(table, known, order);
      } catch (RuntimeException e) {
        active().forEach(attempt -> attempt.fail(String.valueOf(e.getMessage())));
      }
    }
    // The remaining operations continue with the lookups that they have begun.
    return IndexLookup.ofAll(table, List.of(), WriteOrder.BY_TIMESTAMP);
  }

  /** A decision holds no place in the executor while its marker waits for a shared write. */
  private void decide() {
    Countdown countdown = new Countdown(onDone);
    int decisions = 0;
    for (IndexAttempt attempt : active()) {
      for (Decision decision : attempt.operation().undecided()) {
        decisions++;
        Runnable onStepDone = countdown.add();
        attempt.operation().startDecision(decision, call -> submit(attempt, call, onStepDone));
      }
    }
    if (decisions >= MANY_DECISIONS) {
      decider.endLinger();
    }
    countdown.run();
  }

  private List<IndexAttempt> active() {
    return active(_ -> true);
  }

  private List<IndexAttempt> active(Predicate<IndexOperation> needed) {
    List<IndexAttempt> active = new ArrayList<>(attempts.size());
    for (IndexAttempt attempt : attempts) {
      if (!attempt.hasFailed() && needed.test(attempt.operation())) {
        active.add(attempt);
      }
    }
    return active;
  }

  private void runPhase(
      Predicate<IndexOperation> needed, Consumer<IndexOperation> step, Runnable next) {
    List<IndexAttempt> steps = active(needed);
    if (steps.isEmpty()) {
      next.run();
      return;
    }
    Countdown countdown = new Countdown(next);
    for (IndexAttempt attempt : steps.subList(1, steps.size())) {
      submit(attempt, () -> step.accept(attempt.operation()), countdown.add());
    }
    IndexAttempt first = steps.getFirst(); // The usual batch of one does not queue again.
    run(first, () -> step.accept(first.operation()), countdown);
  }

  private void submit(IndexAttempt attempt, Runnable call, Runnable onStepDone) {
    try {
      executor.execute(() -> run(attempt, call, onStepDone));
    } catch (RejectedExecutionException e) {
      attempt.fail("stopping");
      onStepDone.run();
    }
  }

  private static void run(IndexAttempt attempt, Runnable call, Runnable onStepDone) {
    try {
      attempt.run(call);
    } finally {
      onStepDone.run();
    }
  }
}
