package io.delayline.ops.action.send;

import io.delayline.feature.requests.index.IndexKey;
import io.delayline.model.DurationFormat;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.PrintableText;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.action.send.IdLookup.Facts;
import io.delayline.ops.action.send.ReadAhead.Line;
import io.delayline.ops.base.BadInputException;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Looks up the ids of an input in batches, counts the known ones, and leaves out the lines that a
 * {@link SendCondition} excludes.
 */
public final class KnownIds implements RecordSource {
  /** Also how many ids a plain send looks up, because Kafka is much faster than the lookups. */
  private static final int BATCH = 1_000;

  /** Still long enough for a cancel after the producer's timeout, and with a wrong clock. */
  private static final Duration INDEXED_DELAY = Duration.ofMinutes(2);

  /**
   * How the input is sent.
   *
   * @param condition empty to send every line
   * @param rate lines per second, or 0. A batch has at most that many, so that its facts are fresh.
   * @param isFirstAttempt whether no line of the input can have been sent already
   */
  public record Options(
      Optional<SendCondition> condition, boolean isDryRun, int rate, boolean isFirstAttempt) {}

  /**
   * The numbers of lines so far.
   *
   * @param absent the ids that the index does not know
   * @param notLookedUp the other ids
   * @param skipped the lines that the condition has left out
   * @param almostDue those of the skipped lines whose message is too close to its due time
   */
  public record IdCounts(long known, long absent, long notLookedUp, long skipped, long almostDue) {}

  private final ReadAhead input;
  private final IdLookup lookup;
  private final Options options;
  private final Consumer<String> warnings;
  private final InstantSource wall;
  private final Deque<Line> batch = new ArrayDeque<>();
  private final Map<IndexKey, Facts> facts = new HashMap<>();
  private long lookupsLeft;
  private long line;
  private long known;
  private long absent;
  private long notLookedUp;
  private long skipped;
  private long almostDue;

  public KnownIds(
      RecordSource source,
      IdLookup lookup,
      Options options,
      Consumer<String> warnings,
      InstantSource wall) {
    this.wall = wall;
    this.input = ReadAhead.start(source, options.isDryRun());
    this.lookup = lookup;
    this.options = options;
    this.warnings = warnings;
    this.lookupsLeft =
        options.isDryRun() || options.condition().isPresent() ? Long.MAX_VALUE : BATCH;
  }

  @Override
  public Optional<OutgoingRecord> next() {
    while (true) {
      if (batch.isEmpty()) {
        readBatch();
      }
      Line next = batch.removeFirst();
      line = next.number();
      if (next.error() != null) {
        throw next.error();
      } else if (next.record() == null) {
        return Optional.empty();
      }
      Optional<OutgoingRecord> selected = select(next.record());
      if (selected.isPresent()) {
        return selected;
      }
      skipped++;
    }
  }

  @Override
  public long line() {
    return line;
  }

  public IdCounts counts() {
    return new IdCounts(known, absent, notLookedUp, skipped, almostDue);
  }

  private void readBatch() {
    batch.addAll(input.take(options.rate() == 0 ? BATCH : Math.min(BATCH, options.rate())));
    line = batch.getFirst().number();
    // A plain send keeps its few facts, or it would find the ids that it has just sent itself.
    if (options.isDryRun() || options.condition().isPresent()) {
      facts.clear();
    }
    List<IndexKey> keys =
        batch.stream()
            .flatMap(each -> Stream.ofNullable(each.record()))
            .flatMap(record -> record.indexKey().stream())
            .filter(key -> lookup.isIndexed(key.topic()) && !facts.containsKey(key))
            .limit(lookupsLeft)
            .toList();
    lookupsLeft -= keys.size();
    try {
      if (!keys.isEmpty()) {
        Iterator<Facts> found = lookup.read(keys, is(SendCondition.IF_PENDING)).iterator();
        keys.forEach(key -> facts.put(key, found.next()));
      }
    } catch (ConfigurationException | ServiceUnavailableException e) {
      if (options.condition().isPresent()) {
        throw new BadInputException.UnreadableInputException(
            "Looking up the ids failed: " + e.getMessage(), e);
      }
      lookupsLeft = 0;
      warnings.accept("The ids cannot be looked up: " + e.getMessage());
    }
  }

  private boolean is(SendCondition condition) {
    return options.condition().equals(Optional.of(condition));
  }

  private Optional<OutgoingRecord> select(OutgoingRecord record) {
    Optional<IndexKey> key = record.indexKey();
    Facts found = key.map(facts::get).orElse(null);
    if (found == null && options.condition().isPresent()) {
      throw new BadInputException(
          "The id index is off for the target %s, so %s cannot be used. Check the topic and DELAYLINE_ID_INDEX."
              .formatted(PrintableText.quoted(record.target()), options.condition().get()));
    } else if (found == null) {
      notLookedUp += key.isPresent() ? 1 : 0;
      return Optional.of(record);
    }
    known += found.isKnown() ? 1 : 0;
    absent += found.isKnown() ? 0 : 1;
    if (is(SendCondition.IF_PENDING)) {
      return replacement(record, found.waiting());
    } else if (is(SendCondition.IF_ABSENT)) {
      return found.isKnown() ? Optional.empty() : Optional.of(indexable(record));
    }
    requireOwnNumber(record, key.orElseThrow(), found);
    return Optional.of(record);
  }

  /**
   * The relay does not index a message whose delay is too short for a cancel, so the next attempt
   * would send it again. It does index a replacement, which finds nothing to cancel here.
   */
  private OutgoingRecord indexable(OutgoingRecord record) {
    Header due = record.due();
    Optional<Duration> delay =
        due != null && due.name().equals(HeaderNames.FOR)
            ? DurationFormat.parse(due.text())
            : record.fixedDue().map(time -> Duration.between(wall.instant(), time));
    return record.isPlainMessage()
            && delay.filter(each -> each.compareTo(INDEXED_DELAY) > 0).isEmpty()
        ? record.asReplacement()
        : record;
  }

  /** An id from the input names its message, so a repeat is a duplicate. A number does not. */
  private void requireOwnNumber(OutgoingRecord record, IndexKey key, Facts found) {
    if (record.isNumbered()
        && options.isFirstAttempt()
        && record.isPlainMessage()
        && record.fixedDue().filter(found.dueTimes()::contains).isPresent()) {
      throw new BadInputException(
          "An earlier input has a message with the id %s and this due time, so a consumer that drops duplicates would handle only one. Use another --id. To repeat the same input, add --if-absent."
              .formatted(PrintableText.quoted(key.delayId())));
    }
  }

  private Optional<OutgoingRecord> replacement(OutgoingRecord record, IdLookup.Waiting waiting) {
    almostDue += waiting == IdLookup.Waiting.ALMOST_DUE ? 1 : 0;
    return switch (waiting) {
      case NOTHING, ALMOST_DUE -> Optional.empty();
      case MESSAGE -> Optional.of(record.asReplacement());
      case SEVERAL_MESSAGES ->
          throw new BadInputException(
              "The id has several waiting messages, and only this one would remain. Cancel the"
                  + " others first, with 'delayline cancel --id ID --due TIME'.");
      case SERIES -> {
        if (!record.isSeries()) {
          throw new BadInputException(
              "The id is a running series, which this message would end. Add 'every' or 'cron', or"
                  + " stop the series with 'delayline cancel'.");
        }
        yield Optional.of(record);
      }
    };
  }
}
