package io.delayline.ops.recovery.restore;

import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.recovery.context.SourceReader;
import io.delayline.ops.recovery.survey.DeliveredOccurrences;
import io.delayline.ops.recovery.survey.PastResults;
import io.delayline.ops.recovery.survey.SeriesSurvey;
import io.delayline.ops.source.table.BulkRetrier;
import io.delayline.order.RecordPosition;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.relay.queue.QueueWriter;
import io.delayline.relay.queue.QueueWriter.QueueEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * Gives every series its next occurrence back after a queue was lost, while the replicas run.
 *
 * <p>Each successor passes through the queue, however distant it is, so no series counts as safe. A
 * needless copy is harmless, because it has its own token and only one copy gets the claim. The
 * copies go to the queue, because a row would wait for the next tick.
 */
public final class LostOccurrences {
  private static final int PAGE_SIZE = 100;

  /**
   * @param token the token of the occurrence's claim; empty if it is unclaimed
   */
  private record NextOccurrence(IndexEntry definition, Instant due, Optional<String> token) {}

  private record DefinitionId(IndexKey key, RecordPosition position) {
    static DefinitionId of(IndexEntry definition) {
      return new DefinitionId(definition.key(), definition.position());
    }
  }

  private final RecoveryContext context;
  private final SeriesStore index;
  private final Set<NextOccurrence> sent = new HashSet<>();
  private final Set<DefinitionId> resentClaims = ConcurrentHashMap.newKeySet();
  private final SourceReader reader;
  private final Collection<NextOccurrence> occurrences = new ConcurrentLinkedQueue<>();
  private final Map<DefinitionId, IndexEntry> unstored = new ConcurrentHashMap<>();
  private final Map<DefinitionId, DelayedMessage> contents = new ConcurrentHashMap<>();
  private final Optional<String> warning;

  private LostOccurrences(
      RecoveryContext context, SeriesStore index, SourceReader reader, Optional<String> warning) {
    this.warning = warning;
    this.context = context;
    this.index = index;
    this.reader = reader;
  }

  /** Reads the list of series, and the state of each. Changes nothing. */
  public static LostOccurrences find(
      RecoveryContext context, SeriesStore index, PastResults results) {
    SourceReader reader = context.reader();
    Collection<SeriesState> states = new ConcurrentLinkedQueue<>();
    reader.forEach(
        "Listing the series",
        IntStream.range(0, SeriesStore.LIST_SHARDS)
            .mapToObj(shard -> list(index, shard))
            .flatMap(List::stream),
        listed -> index.state(listed).ifPresent(states::add));
    var delivered =
        DeliveredOccurrences.read(
            context, results, states.stream().map(SeriesState::definition).toList());
    var lost = new LostOccurrences(context, index, reader, delivered.warning());
    states.forEach(lost::add);
    reader.forEach(
        "Reading the claims",
        states.stream().filter(delivered::lacksClaimed),
        state ->
            lost.occurrences.add(
                new NextOccurrence(
                    state.definition(), state.claimed(), index.token(state.definition()))));
    return lost;
  }

  private static List<IndexEntry> list(SeriesStore index, int shard) {
    List<IndexEntry> listed = new ArrayList<>();
    List<IndexEntry> page;
    do {
      Optional<IndexEntry> after = listed.reversed().stream().findFirst();
      page = index.listShard(shard, after, PAGE_SIZE);
      listed.addAll(page);
    } while (page.size() == PAGE_SIZE);
    return listed;
  }

  private void add(SeriesState state) {
    IndexEntry definition = state.definition();
    Optional<Instant> due =
        Occurrence.recurrenceOf(definition)
            .flatMap(times -> times.after(state.passedUpTo(context.host().wall().instant())))
            .filter(state.endsAt()::isAfter);
    if (due.isEmpty()) {
      return;
    }
    occurrences.add(new NextOccurrence(definition, due.get(), Optional.empty()));
    if (!state.continuation().definitionStored()) {
      unstored.put(DefinitionId.of(definition), definition);
    }
  }

  /**
   * Keeps the message as the content of its series if the replicas failed to store the definition.
   * The message comes from the delay topic or a row.
   */
  public void onSeen(DelayedMessage message) {
    if (!unstored.isEmpty() && Occurrence.is(message)) {
      DefinitionId id = DefinitionId.of(new Occurrence(message).definition());
      if (unstored.containsKey(id)) {
        contents.put(id, message);
      }
    }
  }

  private boolean hasContent(IndexEntry definition) {
    return !unstored.containsKey(DefinitionId.of(definition))
        || contents.containsKey(DefinitionId.of(definition));
  }

  /**
   * Returns whether intake has finished the record. A replica may still be storing an unsettled
   * definition.
   */
  private boolean isSettled(RecordPosition position) {
    return context
        .offsets()
        .isSettled(
            new SourceRecord(position.origin(), position.timestamp(), null, null, List.of()));
  }

  /** The number of series that {@link #restore} continues. */
  public int count() {
    return (int)
        occurrences.stream()
            .map(NextOccurrence::definition)
            .filter(this::hasContent)
            .distinct()
            .count();
  }

  /**
   * Returns the warning if a claimed occurrence is to be sent again. Repeating its claim can skip
   * the next occurrence, if that one is overdue too.
   */
  public Optional<String> warning() {
    return warning.filter(_ -> occurrences.stream().anyMatch(next -> next.token().isPresent()));
  }

  /** Describes the series that cannot be continued, because 0.3.0 stored no definitions. */
  public Optional<String> withoutContent() {
    return SeriesSurvey.describeWithoutContent(
        unstored.values().stream()
            .filter(entry -> !hasContent(entry) && isSettled(entry.position())));
  }

  /** Sends the copies, earliest first. A further call sends those whose content was found since. */
  public void restore() {
    List<NextOccurrence> unsent =
        occurrences.stream()
            .filter(next -> hasContent(next.definition()) && !sent.contains(next))
            .toList();
    if (unsent.isEmpty()) {
      return;
    }
    sent.addAll(unsent);
    DelayQueue queue = context.queue().get();
    var packer = new BundlePacker(new BundleCodec(), context.config().shortDelay().bundleBytes());
    reader.forEach(
        "Continuing the series",
        unsent.stream()
            .sorted(Comparator.comparing(NextOccurrence::due))
            .gather(Gatherers.windowFixed(DelayQueue.MAX_BATCH)),
        batch -> {
          List<Supplier<DelayedMessage>> copies = new ArrayList<>();
          // The definition is missing if the series has ended since it was listed.
          batch.forEach(next ->
              index
                  .definition(next.definition())
                  .or(() -> Optional.ofNullable(contents.get(DefinitionId.of(next.definition()))))
                  .ifPresent(stored ->
                      copies.add(() ->
                          copyOf(new Occurrence(stored).inPhaseWith(next.definition()), next))));
          BulkRetrier.SHARED.run(() -> send(queue, packer, copies));
        });
  }

  /** Whether {@link #restore} has sent the occurrence that this definition had claimed. */
  public boolean hasResentClaim(IndexEntry definition) {
    return resentClaims.contains(DefinitionId.of(definition));
  }

  private DelayedMessage copyOf(Occurrence stored, NextOccurrence next) {
    next.token().ifPresent(_ -> resentClaims.add(DefinitionId.of(next.definition())));
    return next.token()
        .map(token -> stored.successor(next.due(), token))
        .orElseGet(() -> stored.newCopy(next.due(), context.host().random()));
  }

  /**
   * Makes one attempt to send the copies. A failed attempt may have taken effect, so each attempt
   * creates copies with new tokens.
   */
  private void send(DelayQueue queue, BundlePacker packer, List<Supplier<DelayedMessage>> copies) {
    var writer =
        new QueueWriter(
            queue,
            Optional.empty(),
            context.host().wall(),
            context.clock(),
            context.config().shortDelay().limits(),
            context.host().random());
    List<DelayedMessage> attempt = copies.stream().map(Supplier::get).toList();
    List<QueueEntry> entries = packer.pack(attempt).stream().map(QueueEntry::of).toList();
    for (SendOutcome outcome : writer.sendAll(entries)) {
      if (!(outcome instanceof SendOutcome.Acknowledged)) {
        throw new ServiceUnavailableException(
            "Sending occurrences to the delay queue failed: "
                + (outcome instanceof SendOutcome.Retriable failure
                    ? failure.cause()
                    : "SQS rejects them"));
      }
    }
  }
}
