package io.delayline.ops.recovery.survey;

import io.delayline.feature.requests.decide.CancelRequest;
import io.delayline.feature.requests.headers.CancelRecord;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.RecordOrigin;
import io.delayline.ops.base.PositionSet;
import io.delayline.ops.fact.output.Output;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.recovery.context.SourceReader;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import io.delayline.relay.headers.DecodedRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the cancels whose message was delivered although they were written in time, for example
 * because their partition was stuck. A recovery must not store their markers, or a later request
 * would report a delivered message as {@code cancelled}.
 *
 * <p>Only the target shows such a failure for certain: a refused cancel leaves no marker, and its
 * {@code too-late} may be unpublished, expired or unreadable. Thread-safe.
 */
final class FailedCancels {
  /** With three bits for each name, ten million names let under 1% of the others through. */
  private static final int BITS = 1 << 27;

  private static final int BITS_PER_NAME = 3;
  private static final Pattern ATTEMPT_AND_DUE = Pattern.compile("(#\\d+)*(@\\d+)?$");

  private final RecoveryContext context;
  private final PastResults results;
  private final WriteOrder order;
  private final Predicate<RecordPosition> isDefinition;

  /**
   * A Bloom filter of the ids that requests name, with the due time if they name one. Only the
   * deliveries that pass it are kept in memory.
   */
  private final BitSet names = new BitSet();

  private final Map<String, Instant> firstDueByTarget = new HashMap<>();
  private final Map<String, Deliveries> deliveriesByTarget = new HashMap<>();

  /**
   * @param isDefinition whether the record at a position defines a series
   */
  FailedCancels(
      RecoveryContext context,
      PastResults results,
      WriteOrder order,
      Predicate<RecordPosition> isDefinition) {
    this.context = context;
    this.results = results;
    this.order = order;
    this.isDefinition = isDefinition;
  }

  void onRecord(SourceReader.TopicRecord record) {
    DecodedRecord rest = record.decoded();
    while (rest instanceof IndexedRecord(IndexEntry entry, var next)) {
      onEntry(entry);
      rest = next.orElse(null);
    }
    if (rest instanceof CancelRecord(CancelRequest cancel, _)) {
      Instant due = cancel.subject().due();
      if (cancel.position().timestamp().isBefore(due) && mayBeDelivered(due)) {
        add(cancel.subject().topic(), cancel.subject().id().toString(), due);
      }
    }
  }

  /** A request by id is timely only for messages that are due after it was written. */
  void onEntry(IndexEntry entry) {
    if (entry.kind() == IndexEntry.EntryKind.REQUEST) {
      Instant written = entry.tombstone().position().timestamp();
      add(entry.key().topic(), plainId(entry.key().delayId() + "@0"), written);
    }
  }

  private synchronized void add(String target, String name, Instant firstDue) {
    bitsOf(name).forEach(names::set);
    firstDueByTarget.merge(target, firstDue, BinaryOperator.minBy(Comparator.naturalOrder()));
  }

  /**
   * Returns whether a message that the marker would cancel was delivered, and no replica has
   * reported it as cancelled. Replicas on a damaged table also deliver messages whose cancel had
   * succeeded, and that first result holds.
   *
   * <p>Call this method after all requests are noted. The first call for a target reads that topic.
   */
  synchronized boolean hasFailed(CancelMarker marker) {
    String target = marker.subject().topic();
    return mayBeDelivered(marker.subject().due())
        && firstDueByTarget.containsKey(target)
        && deliveriesByTarget.computeIfAbsent(target, this::read).contradict(marker);
  }

  private boolean mayBeDelivered(Instant due) {
    return due.isBefore(context.now().plus(context.config().service().maxClockSkew()));
  }

  private Deliveries read(String target) {
    var deliveries = new Deliveries();
    Optional<Instant> since =
        Optional.ofNullable(firstDueByTarget.get(target))
            .map(due -> due.minus(context.config().service().maxClockSkew()))
            .filter(Instant.EPOCH::isBefore);
    results.read(target, since, deliveries::add);
    return deliveries;
  }

  private boolean isNamed(String name) {
    return bitsOf(name).allMatch(names::get);
  }

  /** Removes the attempt and the due time. */
  private static String plainId(String delayedId) {
    return ATTEMPT_AND_DUE.matcher(delayedId).replaceFirst("");
  }

  private static IntStream bitsOf(String name) {
    int hash = name.hashCode();
    int step = Integer.reverse(hash * 0x9E37_79B9) | 1;
    return IntStream.range(0, BITS_PER_NAME).map(i -> Math.floorMod(hash + i * step, BITS));
  }

  /** The messages in one target that a request may name. */
  private final class Deliveries {
    private final Map<String, List<RecordPosition>> namedByDueTime = new HashMap<>();
    private final PositionSet namedById = new PositionSet();

    /** The same messages without their timestamps, which an event does not state. */
    private final PositionSet origins = new PositionSet();

    private @Nullable ReportedCancelResults successes;

    void add(Output output) {
      String delayedId =
          Header.lastText(output.record().headers(), HeaderNames.DELAYED_ID).orElse("");
      output.position().ifPresent(position -> add(delayedId, position));
    }

    private void add(String delayedId, RecordPosition position) {
      if (isNamed(delayedId)) {
        namedByDueTime.computeIfAbsent(delayedId, _ -> new ArrayList<>()).add(position);
      }
      // All occurrences of a series have the position of its definition.
      if (isNamed(plainId(delayedId)) && !isDefinition.test(position)) {
        namedById.add(position);
        origins.add(withoutTimestamp(position.origin()));
      }
    }

    boolean contradict(CancelMarker marker) {
      return includeMessageOf(marker)
          && !successes().wasInTime(marker.subject(), marker.position()).orElse(false);
    }

    /** A message that was sent again after its cancel has the same id and due time. */
    private boolean includeMessageOf(CancelMarker marker) {
      return marker.isByDueTime()
          ? namedByDueTime.getOrDefault(marker.subject().id().toString(), List.of()).stream()
              .anyMatch(message ->
                  isDefinition.test(message) || !order.isAfter(message, marker.position()))
          : namedById.contains(marker.position());
    }

    private ReportedCancelResults successes() {
      if (successes == null) {
        successes = ReportedCancelResults.readSuccesses(context, results, this::include);
      }
      return successes;
    }

    private boolean include(String delayedId, Optional<RecordOrigin> origin) {
      return origin.isEmpty()
          ? namedByDueTime.containsKey(delayedId)
          : origins.contains(withoutTimestamp(origin.get()));
    }

    private static RecordPosition withoutTimestamp(RecordOrigin origin) {
      return new RecordPosition(Instant.EPOCH, origin);
    }
  }
}
