package io.delayline.feature.requests.index;

import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.requests.decide.CancelDecider;
import io.delayline.feature.requests.index.CancelRules.Lookup;
import io.delayline.feature.requests.index.CancelRules.MessageScan;
import io.delayline.feature.requests.index.IndexEntry.EntryKind;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The index protocol for one record: {@link #write}, then {@link #lookUp} and {@link
 * #startDecision} until it {@link #isComplete is complete}. A step that throws can be repeated. The
 * operation keeps its progress, so a retry publishes no result twice. Only decisions may overlap.
 *
 * <p>{@link CancelRules} say what to decide: those for series if the record moves a message, or if
 * it or an adjacent request is a definition, and otherwise {@link CancelById}.
 */
public final class IndexOperation {
  /** The requests among which one looks for a running series. They fit into one read unit. */
  static final int EARLIER_REQUESTS = 20;

  /** Each further due time of one record takes a crash and a change of the settings. */
  private static final int MAX_DUE_TIMES = 10;

  private enum Progress {
    NEW,
    WRITTEN,
    REQUESTS_READ
  }

  private final IndexEntry entry;
  private final IdIndexStore store;
  private final UnwrittenEntries unwritten;
  private final CancelDecider decider;
  private final CancelRules plainRules;
  private final Function<IndexEntry, CancelRules> seriesRules;
  private final CancelResults results;
  private final InstantSource wall;
  private final Duration retention;
  private final List<Decision> undecided = new ArrayList<>();
  private volatile Progress progress = Progress.NEW;

  /** The record's entry as lookups find it. See {@link IndexEntry#lacksStart}. */
  private volatile IndexEntry stored;

  /** The rules for {@link #stored}, which keep their progress across attempts. */
  private @Nullable CancelRules ownSeriesRules;

  /** The message that must be stored before this request looks for it, until it is. */
  private @Nullable IndexOperation precedingMessage;

  private @Nullable MessageScan unread;

  /** The lookup that produced {@link #unread}, whose bounds are in that lookup's order. */
  private @Nullable Lookup scanLookup;

  IndexOperation(
      IndexEntry entry,
      IdIndexStore store,
      UnwrittenEntries unwritten,
      CancelDecider decider,
      Function<IndexEntry, CancelRules> seriesRules,
      InstantSource wall,
      Duration retention,
      CancelResults results) {
    this.entry = entry;
    this.stored = entry;
    this.store = store;
    this.unwritten = unwritten;
    this.decider = decider;
    this.plainRules = new CancelById(entry, decider, wall);
    this.seriesRules = seriesRules;
    this.results = results;
    this.wall = wall;
    this.retention = retention;
    this.precedingMessage =
        entry.kind() == EntryKind.REQUEST ? unwritten.messageBefore(entry).orElse(null) : null;
  }

  IndexEntry entry() {
    return entry;
  }

  IndexEntry stored() {
    return stored;
  }

  /** Stores the record's entries, which is the first step. */
  public void write() {
    if (precedingMessage != null && precedingMessage.progress == Progress.NEW) {
      precedingMessage.putEntries();
    }
    precedingMessage = null;
    if (progress == Progress.NEW) {
      putEntries();
      markWritten();
    }
  }

  private void putEntries() {
    if (entry.lacksStart()) { // Its phase depends on the earlier requests.
      unwritten.before(entry.key(), entry.position()).stream()
          .filter(earlier -> earlier.kind() == EntryKind.REQUEST)
          .forEach(this::put);
    }
    unwritten.originalOf(entry).ifPresent(this::put);
    stored = put(entry);
  }

  private IndexEntry put(IndexEntry record) {
    IndexEntry toStore = seriesRules.apply(record).entryToStore();
    toStore.stored().forEach(each -> store.put(each, record.expiry(wall.instant(), retention)));
    return toStore;
  }

  /**
   * Returns the entries that {@link #write} would store, for a batch write. Returns none if the
   * write is done, needs a condition or a read, or must follow the write of another request.
   */
  List<IdIndexStore.ExpiringEntry> batchableWrites() {
    List<IdIndexStore.ExpiringEntry> writes = new ArrayList<>();
    if (progress == Progress.NEW
        && !entry.isSeries()
        && !entry.lacksStart()
        && unwritten.originalOf(entry).isEmpty()) {
      entry.stored().forEach(each -> writes.add(new IdIndexStore.ExpiringEntry(each, expiry())));
    }
    return writes;
  }

  /** Notes that the record's entries are stored. */
  public void markWritten() {
    progress = Progress.WRITTEN;
    unwritten.remove(this);
  }

  boolean isWritten() {
    return progress != Progress.NEW
        && (precedingMessage == null || precedingMessage.progress != Progress.NEW);
  }

  void withholdNotFound() {
    results.withholdNotFound();
  }

  private Instant expiry() {
    return entry.expiry(wall.instant(), retention);
  }

  /** Returns whether the operation has read nothing, so that it will see every completed write. */
  boolean isBeforeLookup() {
    return progress != Progress.REQUESTS_READ;
  }

  /**
   * Finds further decisions.
   *
   * @param read returns the entries that the lookup's reader has read so far
   */
  void lookUp(Lookup lookup, Supplier<List<IndexEntry>> read) {
    if (isBeforeLookup()) {
      precedingMessage = null; // A chain of replacements would otherwise stay in memory.
      readAdjacentRequests(lookup);
      add(new OrderConflicts(read.get(), lookup.order(), decider, wall).decisionsFor(entry));
      scanLookup = lookup;
      progress = Progress.REQUESTS_READ;
    }
    if (unread != null && scanLookup != null && undecided.size() < CancelById.PAGE_SIZE) {
      readMessages(
          unread, new Lookup(scanLookup.reader(), scanLookup.order(), lookup.willFindThis()));
    }
    if (unread == null) {
      scanLookup = null; // Frees the entries that the lookup's reader holds.
    }
  }

  private void readAdjacentRequests(Lookup lookup) {
    IndexRange requests = IndexRange.all(entry.key(), EntryKind.REQUEST);
    List<Decision> decisions = new ArrayList<>();
    if (stored.scheduled().isPresent() || stored.movedFrom().isPresent()) {
      lookup
          .reader()
          .earliest(requests.after(entry))
          .ifPresent(next -> decisions.addAll(rulesFor(List.of(next)).onNextRequest(next, lookup)));
    }
    if (entry.kind() == EntryKind.REQUEST) {
      IndexEntry end = entry.tombstone();
      boolean isFirstOfBatch =
          lookup.willFindThis().stream()
              .noneMatch(other ->
                  other.kind() == EntryKind.REQUEST && lookup.order().isBefore(other, end));
      List<IndexEntry> earlier =
          lookup.reader().latest(requests.before(end), isFirstOfBatch ? EARLIER_REQUESTS : 1);
      CancelRules rules = rulesFor(earlier);
      decisions.addAll(rules.onEarlierRequests(earlier, lookup));
      if (!earlier.isEmpty() && earlier.getFirst().dueFromSettings()) {
        decisions.addAll(onOtherDueTimes(earlier.getFirst(), requests.before(end), lookup));
      }
      unread = rules.messagesToRead(earlier);
    }
    add(decisions);
  }

  /** Cancels the copies that the previous replacement has scheduled under other settings. */
  private List<Decision> onOtherDueTimes(IndexEntry previous, IndexRange earlier, Lookup lookup) {
    return lookup.reader().latest(earlier, MAX_DUE_TIMES).stream()
        .filter(other -> other.position().equals(previous.position()) && !other.equals(previous))
        .flatMap(other -> plainRules.onEarlierRequests(List.of(other), lookup).stream())
        .toList();
  }

  private CancelRules rulesFor(List<IndexEntry> adjacentRequests) {
    return entry.isDefinition()
            || entry.movedFrom().isPresent()
            || adjacentRequests.stream().anyMatch(IndexEntry::isDefinition)
        ? ownSeriesRules()
        : plainRules;
  }

  private CancelRules ownSeriesRules() {
    if (ownSeriesRules == null) {
      ownSeriesRules = seriesRules.apply(stored);
    }
    return ownSeriesRules;
  }

  private void readMessages(MessageScan scan, Lookup lookup) {
    IndexPage page = IndexPage.read(lookup.reader(), scan.range(), scan.pageSize());
    add(scan.onPage().apply(page.entries(), lookup));
    unread = page.rest().map(scan::continuedIn).orElse(null);
  }

  private void add(List<Decision> decisions) {
    undecided.addAll(decisions);
    results.expect(decisions);
  }

  List<Decision> undecided() {
    return List.copyOf(undecided);
  }

  /**
   * Starts one of the {@link #undecided} decisions without blocking.
   *
   * @param callback receives the blocking step that completes it and publishes its result
   */
  void startDecision(Decision decision, Consumer<Runnable> callback) {
    decision.action().start(rest -> callback.accept(() -> onDecided(decision, rest.get())));
  }

  private synchronized void onDecided(Decision decision, Optional<LifecycleEvent> result) {
    undecided.remove(decision);
    result.ifPresent(event -> results.report(decision, event, unread == null));
  }

  boolean isComplete() {
    return !isBeforeLookup() && unread == null && undecided.isEmpty();
  }

  /** Returns false if the remaining work can only report results. Call it between attempts. */
  public boolean mayStillCancel() {
    return isBeforeLookup()
        || unread != null
        || undecided.stream().anyMatch(decision -> decision.action().mayTakeEffect());
  }

  /** Ends a complete operation. Call it once. */
  void finish() {
    results.publishLast(wall.instant());
    results.release();
  }

  /** Ends an operation that has not started, because another has done its work. */
  public void skip() {
    abandon();
    results.release();
  }

  /** Ends an operation that this replica will not submit again. */
  public void abandon() {
    unwritten.remove(this);
  }
}
