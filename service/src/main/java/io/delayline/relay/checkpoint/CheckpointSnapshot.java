package io.delayline.relay.checkpoint;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One reading of the frontier and all cursors, with the consistency checks between them.
 *
 * @param cursors the valid cursors, by shard
 * @param invalid the invalid cursors
 */
public record CheckpointSnapshot(
    Frontier frontier, Map<Integer, Cursor> cursors, List<CheckpointProblem> invalid) {
  public CheckpointSnapshot {
    cursors = Map.copyOf(cursors);
    invalid = List.copyOf(invalid);
  }

  /**
   * Reads the frontier.
   *
   * @throws InvalidCheckpointException if it is invalid; the exception also lists the invalid
   *     cursors, because the frontier cannot be recreated until they are repaired
   */
  public static Optional<Frontier> frontier(CheckpointStore checkpoints) {
    try {
      return checkpoints.frontier();
    } catch (InvalidCheckpointException e) {
      List<CheckpointProblem> all = new ArrayList<>(e.items());
      all.addAll(checkpoints.cursorItems().invalid());
      throw new InvalidCheckpointException(all);
    }
  }

  /**
   * Reads the cursors for a frontier read earlier. Promotion may have advanced in between, so the
   * frontier is read again if a cursor appears to be beyond it.
   */
  public static CheckpointSnapshot read(Frontier frontier, CheckpointStore checkpoints) {
    StoredCursors items = checkpoints.cursorItems();
    var snapshot = new CheckpointSnapshot(frontier, items.valid(), items.invalid());
    if (snapshot.cursorsBeyondFrontier().isEmpty()) {
      return snapshot;
    }
    long second = checkpoints.frontier().map(Frontier::second).orElse(frontier.second());
    return new CheckpointSnapshot(
        new Frontier(second, frontier.shards()), snapshot.cursors(), snapshot.invalid());
  }

  /**
   * The epoch second that the cursors should have reached: the higher of the actual frontier and
   * the frontier that ticks should have set by now. Without the latter, missing ticks would show no
   * lag.
   *
   * @param frontier in epoch seconds
   * @param period the tick period
   * @param ahead how far ahead of its own time each tick raises the frontier
   */
  public static long expectedSecond(long frontier, Instant now, Duration period, Duration ahead) {
    return Math.max(frontier, now.minus(period).plus(ahead).getEpochSecond());
  }

  /** The cursors that are invalid, missing or beyond the frontier. */
  List<CheckpointProblem> definiteProblems() {
    return Stream.of(invalid, missingCursors(), cursorsBeyondFrontier())
        .flatMap(List::stream)
        .toList();
  }

  /** All problems, including the surplus cursors that exist briefly while shards are added. */
  public List<CheckpointProblem> problems() {
    return Stream.concat(definiteProblems().stream(), surplusCursor().stream()).toList();
  }

  private List<CheckpointProblem> missingCursors() {
    return IntStream.range(0, frontier.shards())
        .filter(shard -> !cursors.containsKey(shard))
        .mapToObj(shard ->
            new CheckpointProblem(
                cursorName(shard),
                "The cursor of shard %d is missing from the table, so the shard is not promoted."
                    .formatted(shard),
                CheckpointProblem.CREATE_CURSOR))
        .filter(
            item -> invalid.stream().map(CheckpointProblem::name).noneMatch(item.name()::equals))
        .toList();
  }

  /** Promoters never pass the frontier, so such a cursor was written by something else. */
  private List<CheckpointProblem> cursorsBeyondFrontier() {
    return cursors.entrySet().stream()
        .filter(entry -> entry.getValue().second() > frontier.second())
        .sorted(Map.Entry.comparingByKey())
        .map(entry ->
            new CheckpointProblem(
                cursorName(entry.getKey()),
                "The cursor of shard %d is %s, beyond the frontier: rows before it are skipped."
                    .formatted(
                        entry.getKey(),
                        ValidatingCheckpointStore.describeSecond(entry.getValue().second())),
                CheckpointProblem.REPAIR_CURSOR))
        .toList();
  }

  /** A cursor beyond the shard count. This state is normal for a moment while shards are added. */
  Optional<CheckpointProblem> surplusCursor() {
    int number = cursors.isEmpty() ? 0 : Collections.max(cursors.keySet()) + 1;
    return number > frontier.shards()
        ? Optional.of(
            new CheckpointProblem(
                cursorName(number - 1),
                ("Shard %d has a cursor, but the frontier lists only %d shards:"
                        + " rows in higher shards are not promoted.")
                    .formatted(number - 1, frontier.shards()),
                ("Run 'delayline shards %d'; if nothing was ever parked in the shard of %s, delete"
                        + " that cursor instead.")
                    .formatted(number, cursorName(number - 1))))
        : Optional.empty();
  }

  /** The cursor's sort key in the table. */
  static String cursorName(int shard) {
    return "cursor#" + shard;
  }
}
