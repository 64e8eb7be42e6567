package io.delayline.relay.checkpoint;

import io.delayline.model.ServiceUnavailableException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checkpoint items are invalid or missing, and an operator must repair them. The message lists the
 * items, describes the first problem and gives the repair steps for all of them.
 */
public final class InvalidCheckpointException extends ServiceUnavailableException {
  private static final long serialVersionUID = 1L;

  /** Covers the shards of most tables. A longer list would bury the repair steps. */
  private static final int MAX_NAMED = 8;

  private final transient List<CheckpointProblem> items;

  /**
   * @param items at least one
   */
  public InvalidCheckpointException(List<CheckpointProblem> items) {
    super(message(items));
    this.items = List.copyOf(items);
  }

  public InvalidCheckpointException(CheckpointProblem item) {
    this(List.of(item));
  }

  public static void throwIfAny(List<CheckpointProblem> items) {
    if (!items.isEmpty()) {
      throw new InvalidCheckpointException(items);
    }
  }

  public List<CheckpointProblem> items() {
    return items;
  }

  private static String message(List<CheckpointProblem> items) {
    List<String> names = items.stream().map(CheckpointProblem::name).distinct().toList();
    Stream<String> summary = names.size() < 2 ? Stream.of() : Stream.of(summarize(names));
    Stream<String> problem = Stream.of(items.getFirst().problem());
    Stream<String> advice = items.stream().map(CheckpointProblem::advice).distinct();
    return Stream.of(summary, problem, advice)
        .flatMap(part -> part)
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(" "));
  }

  private static String summarize(List<String> names) {
    int named = names.size() > MAX_NAMED ? MAX_NAMED : names.size() - 1;
    String last = names.size() > MAX_NAMED ? names.size() - MAX_NAMED + " more" : names.getLast();
    return "%d checkpoint items are invalid: %s and %s."
        .formatted(names.size(), String.join(", ", names.subList(0, named)), last);
  }
}
