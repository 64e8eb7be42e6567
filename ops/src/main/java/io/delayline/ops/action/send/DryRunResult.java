package io.delayline.ops.action.send;

import io.delayline.ops.base.BadInputException;
import io.delayline.ops.base.BadInputException.UnreadableInputException;
import io.delayline.ops.source.TopicFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The outcome of {@code delayline send --dry-run}.
 *
 * @param records the number of records that could be sent
 * @param unverifiedSizes how many of them exceed Kafka's default limit, if the delay topic's own
 *     limit is unknown
 * @param badLines the number of lines at which a send would stop
 * @param errors the first of those lines
 */
public record DryRunResult(
    long records, long unverifiedSizes, long badLines, List<LineError> errors) {
  static final int MAX_ERRORS = 100;

  /** The line is 0 unless the input has lines. */
  public record LineError(long line, String error) {}

  /** Checks every record that can be read. */
  public static DryRunResult of(
      RecordSource source, RecordChecker checker, Consumer<String> progress) {
    long records = 0;
    long unverifiedSizes = 0;
    long badLines = 0;
    List<LineError> errors = new ArrayList<>();
    for (boolean more = true; more; ) {
      try {
        for (var next = source.next(); next.isPresent(); next = source.next()) {
          var draft = checker.check(next.get(), source.line());
          TopicFacts topic = checker.forecast().topic(draft.origin().topic());
          unverifiedSizes += !topic.hasKnownSizeLimit() && topic.mayBeTooLarge(draft) ? 1 : 0;
          records++;
          progress.accept("line " + source.line());
        }
        more = false;
      } catch (BadInputException e) {
        more = !(e instanceof UnreadableInputException);
        if (++badLines <= MAX_ERRORS || !more) {
          String rest = more ? "" : " The rest of the input was not checked.";
          errors.add(new LineError(source.line(), e.getMessage() + rest));
        }
      }
    }
    return new DryRunResult(records, unverifiedSizes, badLines, errors);
  }
}
