package io.delayline.relay.checkpoint;

import io.delayline.model.DurationFormat;
import io.delayline.runtime.ClockSkewMonitor;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Rejects frontier and cursor values outside the plausible time range with an {@link
 * InvalidCheckpointException}. Such values come from manual edits, and would make a promoter read
 * empty seconds for days.
 *
 * @param skewMonitor provides AWS time; if it differs from local time, each bound uses the more
 *     lenient one
 */
public record ValidatingCheckpointStore(
    CheckpointStore delegate,
    InstantSource wallClock,
    ClockSkewMonitor skewMonitor,
    PlausibleRange bounds)
    implements CheckpointStore {
  /** Tolerance for an operator who sets the frontier by hand, perhaps with a skewed clock. */
  private static final Duration MANUAL_EDIT_MARGIN = Duration.ofHours(1);

  /**
   * The plausible range around the current time.
   *
   * @param back no row is retained this long, so the bound allows every outage that rows survive
   */
  public record PlausibleRange(Duration back, Duration ahead) {
    /**
     * Derives the range from the settings.
     *
     * @param horizon the maximum delay of a record
     * @param ttlGrace how long after its due time a row is kept
     * @param shortDelayMax how far ahead ticks raise the frontier
     */
    public static PlausibleRange of(Duration horizon, Duration ttlGrace, Duration shortDelayMax) {
      return new PlausibleRange(horizon.plus(ttlGrace), shortDelayMax.plus(MANUAL_EDIT_MARGIN));
    }
  }

  @Override
  public Optional<Frontier> frontier() {
    Optional<Frontier> frontier = delegate.frontier();
    frontier.flatMap(this::validate).ifPresent(ValidatingCheckpointStore::reject);
    return frontier;
  }

  @Override
  public Optional<Cursor> cursor(int shard) {
    Optional<Cursor> cursor = delegate.cursor(shard);
    cursor.flatMap(found -> validate(shard, found)).ifPresent(ValidatingCheckpointStore::reject);
    return cursor;
  }

  @Override
  public StoredCursors cursorItems() {
    StoredCursors read = delegate.cursorItems();
    Map<Integer, Cursor> valid = new TreeMap<>();
    List<CheckpointProblem> invalid = new ArrayList<>(read.invalid());
    new TreeMap<>(read.valid())
        .forEach((shard, cursor) ->
            validate(shard, cursor).ifPresentOrElse(invalid::add, () -> valid.put(shard, cursor)));
    return new StoredCursors(valid, invalid);
  }

  private Optional<CheckpointProblem> validate(Frontier frontier) {
    return describeIfOutOfRange(frontier.second())
        .map(where ->
            new CheckpointProblem(
                "frontier",
                "The frontier is %s.".formatted(where),
                CheckpointProblem.REPAIR_FRONTIER));
  }

  private Optional<CheckpointProblem> validate(int shard, Cursor cursor) {
    return describeIfOutOfRange(cursor.second())
        .map(where ->
            new CheckpointProblem(
                CheckpointSnapshot.cursorName(shard),
                "The cursor of shard %d is %s.".formatted(shard, where),
                CheckpointProblem.REPAIR_CURSOR));
  }

  /**
   * Describes an out-of-range value. The text omits the current time, so it is logged only once.
   */
  private Optional<String> describeIfOutOfRange(long second) {
    Instant localNow = wallClock.instant();
    Instant awsNow = skewMonitor.serverTime().orElse(localNow);
    long earlier = Math.min(localNow.getEpochSecond(), awsNow.getEpochSecond());
    long later = Math.max(localNow.getEpochSecond(), awsNow.getEpochSecond());
    if (second < earlier - bounds.back().toSeconds()) {
      return Optional.of(
          "%s, more than %s ago (HORIZON plus TTL_GRACE), which is longer than any row is kept"
              .formatted(describeSecond(second), DurationFormat.of(bounds.back())));
    }
    return second > later + bounds.ahead().toSeconds()
        ? Optional.of(
            "%s, more than %s ahead, which promotion cannot have reached"
                .formatted(describeSecond(second), DurationFormat.of(bounds.ahead())))
        : Optional.empty();
  }

  static String describeSecond(long second) {
    return "at second %d (%s)".formatted(second, Instant.ofEpochSecond(second));
  }

  private static void reject(CheckpointProblem item) {
    throw new InvalidCheckpointException(item);
  }

  @Override
  public boolean createFrontier(Frontier frontier) {
    return delegate.createFrontier(frontier);
  }

  @Override
  public boolean raiseFrontier(long second) {
    return delegate.raiseFrontier(second);
  }

  @Override
  public boolean raiseShards(int shards) {
    return delegate.raiseShards(shards);
  }

  @Override
  public boolean createCursor(int shard, Cursor cursor) {
    return delegate.createCursor(shard, cursor);
  }

  @Override
  public boolean moveCursor(int shard, Cursor from, Cursor to) {
    return delegate.moveCursor(shard, from, to);
  }
}
