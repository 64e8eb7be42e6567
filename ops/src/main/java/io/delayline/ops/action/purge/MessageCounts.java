package io.delayline.ops.action.purge;

import io.delayline.ops.base.ConcurrentReads;
import io.delayline.ops.base.MessageView;
import io.delayline.ops.fact.topic.PurgeRange;
import io.delayline.order.RecordPosition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;

/** Counts the messages and series of one target, in bounded memory. */
final class MessageCounts {
  static final int MAX_SERIES = 100_000;
  private static final int EXAMPLES = 5;

  private final PurgeRange range;
  private final Instant now;

  /** The latest definition of each series that has one in the range or after it. */
  private final Map<String, RecordPosition> definitions = new HashMap<>();

  private Set<String> endedIds = Set.of();
  private LongSummaryStatistics dueMillis = new LongSummaryStatistics();
  private List<MessageView> examples = new ArrayList<>();
  private long alreadyDue;

  MessageCounts(PurgeRange range, Instant now) {
    this.range = range;
    this.now = now;
  }

  /** Takes a message in the range, or a later definition. */
  void add(MessageView message) {
    if (message.belongsToSeries()) {
      addSeries(message.id(), new RecordPosition(message.written(), message.origin()));
    } else if (!message.due().isAfter(now)) {
      alreadyDue++;
    } else {
      dueMillis.accept(message.due().toEpochMilli());
      if (examples.size() < EXAMPLES) {
        examples.add(message);
      }
    }
  }

  /** Applications send the same definition at every start, so only its id tells series apart. */
  private void addSeries(String id, RecordPosition definition) {
    if (definitions.size() < MAX_SERIES || definitions.containsKey(id)) {
      definitions.merge(
          id,
          definition,
          (known, next) -> next.timestamp().isBefore(known.timestamp()) ? known : next);
    }
  }

  long pending() {
    return dueMillis.getCount();
  }

  /** Both searches can find the same message, so the larger count is the lower bound. */
  void merge(MessageCounts other) {
    other.definitions.forEach(this::addSeries);
    if (other.pending() > pending()) {
      dueMillis = other.dueMillis;
      examples = other.examples;
    }
  }

  /** Leaves out the series that have ended without the purge. Calls the test concurrently. */
  void removeSeries(BiPredicate<String, RecordPosition> hasEnded) {
    Set<String> ended = ConcurrentHashMap.newKeySet();
    ConcurrentReads.forEach(
        seriesInRange(),
        id -> {
          if (hasEnded.test(id, Objects.requireNonNull(definitions.get(id)))) {
            ended.add(id);
          }
        });
    endedIds = ended;
  }

  private List<String> seriesInRange() {
    return definitions.entrySet().stream()
        .filter(each -> range.contains(each.getValue().timestamp()))
        .map(Map.Entry::getKey)
        .filter(id -> !endedIds.contains(id))
        .sorted()
        .toList();
  }

  PurgePreview toPreview(List<String> searchNotes) {
    List<String> notes = new ArrayList<>(searchNotes);
    if (definitions.size() == MAX_SERIES) {
      notes.add("The preview counts at most %,d series.".formatted(MAX_SERIES));
    }
    List<String> ended = seriesInRange();
    return new PurgePreview(
        range.topic(),
        range.writtenFrom(),
        range.writtenTo(),
        pending(),
        alreadyDue,
        ended.size(),
        ended,
        pending() == 0 ? null : Instant.ofEpochMilli(dueMillis.getMin()),
        pending() == 0 ? null : Instant.ofEpochMilli(dueMillis.getMax()),
        examples,
        notes.isEmpty(),
        notes);
  }
}
