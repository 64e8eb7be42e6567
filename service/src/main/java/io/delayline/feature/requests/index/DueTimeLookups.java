package io.delayline.feature.requests.index;

import io.delayline.feature.requests.decide.CancelRequest;
import io.delayline.feature.requests.decide.TopicLogTracker;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.order.WriteOrder;
import io.delayline.relay.queue.DeadlineBatcher;
import io.delayline.runtime.BoundedExecutor;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Runs the reads of {@link DueTimeReader} asynchronously. Requests that arrive together share a
 * call. Thread-safe.
 */
final class DueTimeLookups extends DeadlineBatcher<DueTimeLookups.Lookup> {
  /** Limits a call to eight ids, whose entries usually fit into one page of its result. */
  private static final int WEIGHT = MAX_WRITES / 8;

  /**
   * @param unwritten the earlier records that were not stored yet when the lookup was submitted
   */
  record Lookup(
      CancelRequest cancel,
      List<IndexEntry> unwritten,
      Instant deadline,
      BooleanSupplier mayStart,
      BiConsumer<DueTimeReader, List<IndexEntry>> onEntries,
      Consumer<SendOutcome> onResult) {}

  private final IdIndexStore store;
  private final UnwrittenEntries unwritten;
  private final SharedIndexReads sharedReads;
  private final TopicLogTracker topicLogs;

  DueTimeLookups(
      IdIndexStore store,
      UnwrittenEntries unwritten,
      SharedIndexReads sharedReads,
      TopicLogTracker topicLogs,
      BoundedExecutor calls,
      Executor lingerTimer,
      InstantSource wall) {
    super(calls, lingerTimer, wall);
    this.store = store;
    this.unwritten = unwritten;
    this.sharedReads = sharedReads;
    this.topicLogs = topicLogs;
  }

  /**
   * Starts a lookup without blocking.
   *
   * @param onEntries receives the result of {@link DueTimeReader#read}, before a successful result
   */
  void submit(
      CancelRequest cancel,
      Instant deadline,
      BooleanSupplier mayStart,
      BiConsumer<DueTimeReader, List<IndexEntry>> onEntries,
      Consumer<SendOutcome> onResult) {
    List<IndexEntry> earlier =
        DueTimeReader.keysOf(cancel.subject()).stream()
            .flatMap(key -> unwritten.before(key, cancel.position()).stream())
            .toList();
    if (earlier.stream().anyMatch(IndexEntry::lacksStart)) {
      onResult.accept(SendOutcome.notApplied("the phase of the series is not stored yet"));
    } else {
      add(new Lookup(cancel, earlier, deadline, mayStart, onEntries, onResult));
    }
  }

  @Override
  protected Instant deadline(Lookup lookup) {
    return lookup.deadline();
  }

  @Override
  protected String owner(Lookup lookup) {
    return lookup.cancel().subject().topic();
  }

  @Override
  protected int writes(Lookup lookup) {
    return WEIGHT;
  }

  @Override
  protected List<SendOutcome> call(List<BatchEntry<Lookup, Lookup>> batch) {
    List<Lookup> lookups = contents(batch);
    Map<IndexKey, List<IndexEntry>> known =
        sharedReads.readShared(
            lookups.stream()
                .flatMap(lookup -> DueTimeReader.keysOf(lookup.cancel().subject()).stream())
                .toList());
    List<SendOutcome> outcomes = new ArrayList<>();
    for (Lookup lookup : lookups) {
      // After a failure, each further read could take as long to fail.
      boolean hasFailed =
          !outcomes.isEmpty() && outcomes.getLast() instanceof SendOutcome.Retriable;
      outcomes.add(hasFailed ? outcomes.getLast() : read(lookup, known));
    }
    return outcomes;
  }

  private SendOutcome read(Lookup lookup, Map<IndexKey, List<IndexEntry>> known) {
    if (!lookup.mayStart().getAsBoolean()) {
      return SendOutcome.notApplied("the partition is revoked");
    }
    try {
      WriteOrder order = topicLogs.current();
      var reader = new DueTimeReader(store, order, lookup.cancel());
      lookup.onEntries().accept(reader, reader.read(known, lookup.unwritten()));
      return SendOutcome.ACKNOWLEDGED;
    } catch (ServiceUnavailableException e) {
      return SendOutcome.notApplied(e);
    }
  }

  @Override
  protected void onOutcome(List<Lookup> lookups, SendOutcome outcome) {
    runForAll(lookups, lookup -> lookup.onResult().accept(outcome));
  }
}
