package io.delayline.feature.requests.series;

import java.time.Instant;
import java.util.List;

/**
 * The rule by which a series admits the claim of a further occurrence. It is data, so that DynamoDB
 * applies the same rule as the commands and the test relay.
 */
public final class ClaimRule {
  /** A time of the {@link SeriesState}. One that is absent from the table counts as the epoch. */
  public enum Field {
    CLAIMED,
    ENDS_AT,
    CLAIMED_AT,
    CONTINUED_AT
  }

  /** How a field must compare. */
  public enum Operator {
    BEFORE,
    AFTER,
    NOT_BEFORE
  }

  /** A time of the claim. */
  public enum Bound {
    DUE,

    /** A stored time from here on was written by a wrong clock. */
    FAR_AHEAD;

    public Instant of(Instant due, Instant now) {
      return this == DUE ? due : now.plus(SeriesContinuation.MAX_AHEAD);
    }
  }

  /** One condition of the rule. */
  public record Comparison(Field field, Operator operator, Bound bound) {
    private boolean holds(SeriesState state, Instant due, Instant now) {
      Instant stored =
          switch (field) {
            case CLAIMED -> state.claimed();
            case ENDS_AT -> state.endsAt();
            case CLAIMED_AT -> state.continuation().claimedAt();
            case CONTINUED_AT -> state.continuation().continuedAt();
          };
      int order = stored.compareTo(bound.of(due, now));
      return switch (operator) {
        case BEFORE -> order < 0;
        case AFTER -> order > 0;
        case NOT_BEFORE -> order >= 0;
      };
    }
  }

  /** The occurrence is later than the claimed one, and due before the series ends. */
  public static final List<Comparison> REQUIRED =
      List.of(
          new Comparison(Field.CLAIMED, Operator.BEFORE, Bound.DUE),
          new Comparison(Field.ENDS_AT, Operator.AFTER, Bound.DUE));

  /**
   * If all these hold, the occurrence is refused nevertheless. The sweep has found it overdue, and
   * a late claim of an earlier one has skipped it.
   */
  public static final List<Comparison> SKIPPED =
      List.of(
          new Comparison(Field.CONTINUED_AT, Operator.AFTER, Bound.DUE),
          new Comparison(Field.CLAIMED_AT, Operator.NOT_BEFORE, Bound.DUE),
          new Comparison(Field.CLAIMED_AT, Operator.BEFORE, Bound.FAR_AHEAD));

  private ClaimRule() {}

  public static boolean admits(SeriesState state, Instant due, Instant now) {
    return REQUIRED.stream().allMatch(each -> each.holds(state, due, now))
        && !SKIPPED.stream().allMatch(each -> each.holds(state, due, now));
  }
}
