package io.delayline.ops.action.send;

import io.delayline.feature.requests.index.IndexKey;
import io.delayline.model.PrintableText;
import io.delayline.ops.base.BadInputException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Refuses a line that would undo an earlier line of the same input, or be taken for its duplicate.
 */
public final class RepeatedIds implements RecordSource {
  private final RecordSource source;
  private final Optional<SendCondition> condition;
  private final FirstLines firstLines;
  private final Consumer<String> warnings;
  private boolean hasWarned;

  public RepeatedIds(
      RecordSource source, Optional<SendCondition> condition, Consumer<String> warnings) {
    this(source, condition, new FirstLines(Runtime.getRuntime().maxMemory() / 2), warnings);
  }

  RepeatedIds(
      RecordSource source,
      Optional<SendCondition> condition,
      FirstLines firstLines,
      Consumer<String> warnings) {
    this.source = source;
    this.condition = condition;
    this.firstLines = firstLines;
    this.warnings = warnings;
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
    int content = record.contentHash();
    Optional<FirstLines.First> sameId = firstLines.add(key.get().toString(), line(), content);
    if (sameId.isPresent() && condition.isPresent()) {
      throw new BadInputException(
          "The id %s is on line %d too, so %s could not tell the two apart. Give each line its own id, or send the input without that option."
              .formatted(id, sameId.get().line(), condition.get()));
    } else if (record.isSeries()
        && sameId.filter(first -> first.content() != content).isPresent()) {
      throw new BadInputException(
          "This series would replace line %d, which has the id %s too. Give each series its own id."
              .formatted(sameId.get().line(), id));
    }
    Optional<FirstLines.First> sameTime =
        record
            .fixedDue()
            .filter(_ -> record.isPlainMessage())
            .flatMap(due -> firstLines.add(key.get() + " " + due, line(), content));
    if (sameTime.filter(first -> first.content() != content).isPresent()) {
      throw new BadInputException(
          "Line %d has another message with the id %s and this due time, so a consumer that drops duplicates would handle only one. Give each message its own id."
              .formatted(sameTime.get().line(), id));
    }
  }

  private boolean hasRoom() {
    if (firstLines.hasRoom()) {
      return true;
    }
    String cause = "The ids from line %d on do not fit into the heap".formatted(line());
    if (condition.isPresent()) {
      throw new BadInputException.UnreadableInputException(
          cause + ". Continue with --from-line, or raise -Xmx in JAVA_OPTS.", null);
    } else if (!hasWarned) {
      hasWarned = true;
      warnings.accept(cause + ", and are not compared with each other.");
    }
    return false;
  }
}
