package io.delayline.ops.action.send;

import io.delayline.feature.requests.index.IndexKey;
import io.delayline.model.PrintableText;
import io.delayline.ops.base.BadInputException;
import java.time.Instant;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Refuses a line that would undo an earlier line of the same input, or be taken for its duplicate.
 */
final class RepeatedIds implements RecordSource {
  /** The lowest bits of the content of an id's first line. */
  private static final int IS_SERIES = 1;

  private static final int HAS_FIXED_TIME = 2;

  private record First(long line, int content) {}

  private final RecordSource source;
  private final Optional<SendCondition> condition;
  private final FirstLines firstLines;
  private final LongConsumer onFullHeap;
  private boolean isFull;

  /**
   * @param onFullHeap receives the first line that is not compared with the others
   */
  RepeatedIds(
      RecordSource source,
      Optional<SendCondition> condition,
      FirstLines firstLines,
      LongConsumer onFullHeap) {
    this.source = source;
    this.condition = condition;
    this.firstLines = firstLines;
    this.onFullHeap = onFullHeap;
  }

  static BadInputException heapIsFull(long line) {
    return new BadInputException.UnreadableInputException(
        "The ids from line %d on do not fit into the heap. Continue with --from-line, or raise -Xmx in JAVA_OPTS."
            .formatted(line),
        null);
  }

  @Override
  public Optional<OutgoingRecord> next() {
    Optional<OutgoingRecord> next = source.next();
    next.ifPresent(this::check);
    return next;
  }

  @Override
  public long line() {
    return source.line();
  }

  private void check(OutgoingRecord record) {
    Optional<IndexKey> key = record.indexKey();
    if (key.isEmpty() && condition.isPresent()) {
      throw new BadInputException(
          "The line has no id, which %s needs. Add the field 'id'.".formatted(condition.get()));
    } else if (key.isEmpty() || !hasRoom()) {
      return;
    }
    String id = PrintableText.quoted(key.get().delayId());
    Optional<Instant> fixedDue = record.fixedDue();
    int content =
        record.contentHash() << 2
            | (record.isSeries() ? IS_SERIES : 0)
            | (fixedDue.isPresent() ? HAS_FIXED_TIME : 0);
    Optional<First> sameId = add(key.get().toString(), content);
    if (sameId.isPresent() && condition.isPresent() && !mayFollow(sameId.get(), content)) {
      throw new BadInputException(
          "The id %s is on line %d too, so %s could not tell the two apart. Give each line its own id, or send the input without that option."
              .formatted(id, sameId.get().line(), condition.get()));
    } else if (record.isSeries()
        && sameId.filter(first -> first.content() != content).isPresent()) {
      throw new BadInputException(
          "This series would replace line %d, which has the id %s too. Give each series its own id."
              .formatted(sameId.get().line(), id));
    }
    Optional<First> sameTime =
        fixedDue
            .filter(_ -> record.isPlainMessage())
            .flatMap(due -> add(key.get() + " " + due, content));
    if (sameTime.filter(first -> first.content() != content).isPresent()) {
      throw new BadInputException(
          "Line %d has another message with the id %s and this due time, so a consumer that drops duplicates would handle only one. Give each message its own id."
              .formatted(sameTime.get().line(), id));
    }
  }

  private Optional<First> add(String key, int content) {
    return firstLines
        .add(key, line() << Integer.SIZE | Integer.toUnsignedLong(content))
        .map(both -> new First(both >>> Integer.SIZE, both.intValue()));
  }

  /** An export has such lines, which {@link FurtherLines} tells apart by their times. */
  private boolean mayFollow(First first, int content) {
    int kinds = condition.get() == SendCondition.IF_ABSENT ? IS_SERIES | HAS_FIXED_TIME : IS_SERIES;
    return (first.content() & kinds) != 0
        && (content & (IS_SERIES | HAS_FIXED_TIME)) == HAS_FIXED_TIME;
  }

  private boolean hasRoom() {
    if (!isFull && !firstLines.hasRoom()) {
      isFull = true;
      onFullHeap.accept(line());
    }
    return !isFull;
  }
}
