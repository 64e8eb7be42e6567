package io.delayline.ops.action.send;

import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.DurationFormat;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.action.send.IdLookup.Facts;
import io.delayline.ops.action.send.IdLookup.Status;
import io.delayline.ops.action.send.IdLookup.Waiting;
import io.delayline.ops.action.send.ReadAhead.Line;
import io.delayline.ops.base.BadInputException;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Looks up the ids of an input in batches, counts the known ones, and leaves out the lines that a
 * {@link SendCondition} excludes.
 */
public final class KnownIds implements RecordSource {
  private static final int BATCH = RepeatCheck.LINES;

  /** Still long enough for a cancel after the producer's timeout, and with a wrong clock. */
  private static final Duration INDEXED_DELAY = Duration.ofMinutes(2);

  /**
   * One pass over the input.
   *
   * @param condition empty to send every line
   * @param rate lines per second, or 0. A batch has at most that many, so that its facts are fresh.
   * @param maxLookups how many lines are looked up
   * @param needsLookup the other lines pass, whatever the condition is
   */
  record Pass(
      Optional<SendCondition> condition,
      int rate,
      long maxLookups,
      Predicate<OutgoingRecord> needsLookup,
      Optional<RepeatCheck> repeats,
      Optional<ConcurrentRequests> concurrent) {}

  /**
   * The numbers of lines so far.
   *
   * @param absent the ids that the installation does not know, or knows only as purged
   * @param notLookedUp the other ids
   * @param skipped the lines that the condition has left out
   * @param almostDue those of the skipped lines whose message is too close to its due time
   * @param purged those of the absent ids whose messages are all purged
   * @param notReplaceable those of the skipped lines that cannot replace what waits
   * @param replacing those of the known ids whose line is a series or a request
   * @param unrecognizable the messages without an id, or with too short a delay for the index
   */
  public record IdCounts(
      long known,
      long absent,
      long notLookedUp,
      long skipped,
      long almostDue,
      long purged,
      long notReplaceable,
      long replacing,
      long unrecognizable) {}

  private final ReadAhead input;
  private final IdLookup lookup;
  private final FurtherLines furtherLines;
  private final Pass pass;
  private final Consumer<String> warnings;
  private final InstantSource wall;
  private final Deque<Line> batch = new ArrayDeque<>();
  private final IdentityHashMap<OutgoingRecord, Facts> facts = new IdentityHashMap<>();

  /** A plain send keeps its few facts, or it would find the ids that it has just sent itself. */
  private final Map<IndexKey, Facts> firstFacts = new HashMap<>();

  private final Set<String> warned = new HashSet<>();
  private long lookupsLeft;
  private long line;
  private long known;
  private long absent;
  private long notLookedUp;
  private long skipped;
  private long almostDue;
  private long purged;
  private long notReplaceable;
  private long replacing;
  private long unrecognizable;

  KnownIds(
      ReadAhead input,
      IdLookup lookup,
      FurtherLines furtherLines,
      Pass pass,
      Consumer<String> warnings,
      InstantSource wall) {
    this.input = input;
    this.lookup = lookup;
    this.furtherLines = furtherLines;
    this.pass = pass;
    this.warnings = warnings;
    this.wall = wall;
    this.lookupsLeft = pass.maxLookups();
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

  /** Reads the first batch, and returns a line of it that was sent before. Call it first. */
  Optional<DryRunResult.LineError> firstRepeat() {
    readBatch();
    for (Line each : batch) {
      Optional<String> error =
          pass.repeats()
              .flatMap(check -> Optional.ofNullable(each.record()).flatMap(check::refusal));
      if (error.isPresent()) {
        return Optional.of(new DryRunResult.LineError(each.number(), error.get()));
      }
    }
    return Optional.empty();
  }

  IdCounts counts() {
    return new IdCounts(
        known,
        absent,
        notLookedUp,
        skipped,
        almostDue,
        purged,
        notReplaceable,
        replacing,
        unrecognizable);
  }

  private void readBatch() {
    boolean isFirst = line == 0;
    line += isFirst ? 0 : 1; // A failure must not name a line that was sent.
    pass.concurrent().ifPresent(ConcurrentRequests::settle);
    int size = pass.rate() == 0 ? BATCH : Math.min(BATCH, pass.rate());
    batch.addAll(input.take(size, isFirst));
    line = batch.getFirst().number();
    facts.clear();
    List<OutgoingRecord> lines =
        batch.stream()
            .flatMap(each -> Stream.ofNullable(each.record()))
            .filter(record -> isIndexed(record) && pass.needsLookup().test(record))
            .limit(lookupsLeft)
            .toList();
    lookupsLeft -= lines.size();
    try {
      if (!lines.isEmpty()) {
        lookUp(lines);
      }
    } catch (ConfigurationException | ServiceUnavailableException e) {
      String cause = "Looking up the ids failed: " + e.getMessage();
      if (pass.condition().isPresent()) {
        throw new BadInputException.UnreadableInputException(cause, e);
      }
      lookupsLeft = 0;
      pass.repeats()
          .ifPresentOrElse(check -> check.cannotCheck(cause), () -> warnings.accept(cause));
    }
  }

  private boolean isIndexed(OutgoingRecord record) {
    return record.indexKey().isPresent() && lookup.obstacle(record.target()).isEmpty();
  }

  private void lookUp(List<OutgoingRecord> lines) {
    pass.repeats().ifPresent(check -> check.beforeLookup(lines));
    pass.concurrent().ifPresent(ConcurrentRequests::beforeLookup);
    Iterator<Facts> found = lookup.read(lines, is(SendCondition.IF_PENDING)).iterator();
    for (OutgoingRecord each : lines) {
      Facts latest = found.next();
      facts.put(
          each,
          pass.maxLookups() > BATCH
              ? latest
              : firstFacts.computeIfAbsent(each.indexKey().orElseThrow(), _ -> latest));
    }
    pass.concurrent().ifPresent(ConcurrentRequests::read);
    pass.repeats()
        .ifPresent(check -> check.check(lines, each -> Objects.requireNonNull(facts.get(each))));
  }

  private boolean is(SendCondition condition) {
    return pass.condition().equals(Optional.of(condition));
  }

  private Optional<OutgoingRecord> select(OutgoingRecord record) {
    Facts found = facts.get(record);
    if (pass.repeats().isPresent()
        && !record.isRequest()
        && (record.indexKey().isEmpty() || isDueWithin(record, CancelKey.MIN_WINDOW))) {
      unrecognizable++;
    }
    if (found == null) {
      passWithoutLookup(record);
      return Optional.of(record);
    } else if (is(SendCondition.IF_ABSENT)) {
      return ifAbsent(record, found);
    }
    count(found.status() == Status.KNOWN, found);
    replacing += found.status() == Status.KNOWN && record.isRequest() ? 1 : 0;
    Optional<String> repeat = pass.repeats().flatMap(check -> check.refusal(record));
    if (repeat.isPresent()) {
      throw new BadInputException(repeat.get());
    }
    return is(SendCondition.IF_PENDING) ? ifPending(record, found) : Optional.of(record);
  }

  private void passWithoutLookup(OutgoingRecord record) {
    if (record.indexKey().isEmpty()) {
      return;
    }
    notLookedUp++;
    Optional<String> obstacle = lookup.obstacle(record.target());
    if (obstacle.isPresent() && pass.condition().isPresent()) {
      throw new BadInputException(
          "%s %s needs it. Check the topic and DELAYLINE_ID_INDEX."
              .formatted(obstacle.get(), pass.condition().get()));
    } else if (obstacle.isPresent() && !record.isRequest()) {
      pass.repeats().ifPresent(check -> check.cannotCheck(obstacle.get()));
    }
  }

  private void count(boolean isKnown, Facts found) {
    known += isKnown ? 1 : 0;
    absent += isKnown ? 0 : 1;
    purged += !isKnown && found.status() == Status.PURGED ? 1 : 0;
  }

  private Optional<OutgoingRecord> ifAbsent(OutgoingRecord record, Facts found) {
    boolean isAbsent = found.status() != Status.KNOWN;
    FurtherLines.First first = furtherLines.add(record, line, isAbsent).orElse(null);
    boolean isSent =
        isAbsent
            || (first != null
                && !record.isSeries()
                && (first.wasSent()
                    ? FurtherLines.follows(first, found)
                    : furtherLines.isMissing(record, first, found)));
    count(!isSent, found);
    return Optional.of(first == null ? indexable(record) : record).filter(_ -> isSent);
  }

  /**
   * The relay does not index a message whose delay is too short for a cancel, so the next attempt
   * would send it again. It does index a replacement, which finds nothing to cancel here.
   */
  private OutgoingRecord indexable(OutgoingRecord record) {
    return record.isPlainMessage()
            && (delayOf(record).isEmpty() || isDueWithin(record, INDEXED_DELAY))
        ? record.asReplacement()
        : record;
  }

  private boolean isDueWithin(OutgoingRecord record, Duration time) {
    return delayOf(record).filter(delay -> delay.compareTo(time) < 0).isPresent();
  }

  private Optional<Duration> delayOf(OutgoingRecord record) {
    Header due = record.due();
    return due != null && due.name().equals(HeaderNames.FOR)
        ? DurationFormat.parse(due.text())
        : record.fixedDue().map(time -> Duration.between(wall.instant(), time));
  }

  /** A new definition ends the skips and moves of a series, so the lines for those follow it. */
  private Optional<OutgoingRecord> ifPending(OutgoingRecord record, Facts found) {
    IndexKey key = record.indexKey().orElseThrow();
    Waiting waiting = found.replaced().waiting();
    boolean isChanged = pass.concurrent().filter(each -> each.isChanged(key)).isPresent();
    boolean fits =
        waiting == Waiting.MESSAGE
            || (waiting == Waiting.SERIES && (record.isSeries() || record.isCancel()));
    Optional<FurtherLines.First> first = furtherLines.add(record, line, fits && !isChanged);
    if (!isChanged && first.map(FurtherLines.First::wasSent).orElse(fits)) {
      pass.concurrent().ifPresent(each -> each.claim(key, found.replaced().due()));
      return Optional.of(first.isPresent() ? record : record.asReplacement());
    }
    if (waiting == Waiting.ALMOST_DUE) {
      almostDue++;
    } else if (waiting != Waiting.NOTHING) {
      notReplaceable++;
      String reason = whyNotReplaced(waiting, isChanged);
      if (warned.add(reason)) {
        warnings.accept("Line %d is skipped, and maybe later ones: %s".formatted(line, reason));
      }
    }
    return Optional.empty();
  }

  private static String whyNotReplaced(Waiting waiting, boolean isChanged) {
    return switch (isChanged ? Waiting.MESSAGE : waiting) {
      case SEVERAL_MESSAGES ->
          "The id has several waiting messages, and only this one would remain. Cancel the others"
              + " first, with 'delayline cancel --id ID --due TIME'.";
      case SERIES ->
          "The id is a running series, which this message would end. Add 'every' or 'cron', or"
              + " stop the series with 'delayline cancel'.";
      case GENERATED_ID ->
          "The message has no id of its own, so nothing can replace it. Purge it, and then send"
              + " the line with --if-absent.";
      default -> "An application has just written a record with this id, such as a cancel.";
    };
  }
}
