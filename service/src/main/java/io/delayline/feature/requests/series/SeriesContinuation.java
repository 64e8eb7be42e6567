package io.delayline.feature.requests.series;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The part of a {@link SeriesState} that serves to continue an overdue series.
 *
 * @param definitionStored whether {@link SeriesStore#putDefinition} has completed
 * @param claimedAt when the latest claim was made or repeated, if that was after its due time;
 *     otherwise the epoch. The occurrences up to this time are skipped, not lost.
 * @param continuedAt when the sweep last sent a copy of an occurrence; the epoch if it never did
 * @param keptTokens the tokens that had the claim at such times, latest first. Their occurrences
 *     may still be in SQS, and count as skipped after a later one is claimed. Replicas of 0.4.0
 *     deliver them.
 */
public record SeriesContinuation(
    boolean definitionStored, Instant claimedAt, Instant continuedAt, List<String> keptTokens) {
  public static final SeriesContinuation NONE =
      new SeriesContinuation(false, Instant.EPOCH, Instant.EPOCH, List.of());

  /** A stored time that is further ahead than this was written by a wrong clock. */
  public static final Duration MAX_AHEAD = Duration.ofMinutes(1);

  /** Keeps the entry within one write unit of 1 KB for ids of a usual length. */
  private static final int MAX_KEPT_TOKENS = 8;

  public SeriesContinuation {
    keptTokens = List.copyOf(keptTokens);
  }

  public SeriesContinuation withDefinitionStored() {
    return new SeriesContinuation(true, claimedAt, continuedAt, keptTokens);
  }

  public SeriesContinuation withClaimedAt(Instant time) {
    return new SeriesContinuation(definitionStored, time, continuedAt, keptTokens);
  }

  /**
   * Returns this value after the sweep has sent a copy.
   *
   * @param token the token of the latest claim; empty before the first claim
   */
  public SeriesContinuation continued(Instant now, Optional<String> token) {
    List<String> kept =
        Stream.concat(token.stream(), keptTokens.stream())
            .distinct()
            .limit(MAX_KEPT_TOKENS)
            .toList();
    return new SeriesContinuation(definitionStored, claimedAt, now, kept);
  }
}
