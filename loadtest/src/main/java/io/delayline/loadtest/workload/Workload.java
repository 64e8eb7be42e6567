package io.delayline.loadtest.workload;

import java.time.Duration;
import java.util.Comparator;
import java.util.stream.IntStream;

/**
 * The records that a load test sends.
 *
 * @param perSecond the send rate; 0 is unlimited
 * @param isDueAtOnce whether all records share one due time, counted from the first send
 * @param cancelPercent the percentage of records that are cancelled; by due time and at once,
 *     unless {@code ids} says otherwise
 * @param awaited the run does not wait for the delivery of tiers whose delays all exceed this
 */
public record Workload(
    int records,
    int perSecond,
    DelayDistribution delays,
    boolean isDueAtOnce,
    RecordGenerator generator,
    int cancelPercent,
    Duration awaited,
    IdUsage ids) {
  /** How long after its record a cancel of {@link IdUsage#CANCELLED_BY_ID} is sent. */
  public static final int CANCEL_LAG_SECONDS = 2;

  private static final int HUNDRED = 100;

  /** What the workload does with {@code delay-id}. */
  public enum IdUsage {
    /** Every record has its own id. */
    UNIQUE,
    /** No record has an id. */
    NONE,
    /** Every record has its own id, and is cancelled by that id alone at the end of the run. */
    CANCELLED_AFTERWARDS,
    /** Every record has its own id. Cancels name only the id, and are sent a little later. */
    CANCELLED_BY_ID
  }

  /** A workload whose records are all awaited. */
  public Workload(
      int records,
      int perSecond,
      DelayDistribution delays,
      boolean isDueAtOnce,
      RecordGenerator generator,
      int cancelPercent) {
    this(
        records,
        perSecond,
        delays,
        isDueAtOnce,
        generator,
        cancelPercent,
        delays.longest(),
        IdUsage.UNIQUE);
  }

  /** Without cancels. */
  public Workload(
      int records,
      int perSecond,
      DelayDistribution delays,
      boolean isDueAtOnce,
      RecordGenerator generator) {
    this(records, perSecond, delays, isDueAtOnce, generator, 0);
  }

  public Workload awaiting(Duration longest) {
    return new Workload(
        records, perSecond, delays, isDueAtOnce, generator, cancelPercent, longest, ids);
  }

  public Workload withIds(IdUsage usage) {
    return new Workload(
        records, perSecond, delays, isDueAtOnce, generator, cancelPercent, awaited, usage);
  }

  public boolean isAwaited(DelayDistribution.DelayTier tier) {
    return tier.from().compareTo(awaited) <= 0;
  }

  /** Whether the n-th record (from 0) is cancelled. Cancels are spread evenly. */
  public boolean isCancelled(int n) {
    return n % HUNDRED * cancelPercent % HUNDRED < cancelPercent;
  }

  /** The number of records that are not cancelled. */
  public int expected() {
    return (int) IntStream.range(0, records).filter(n -> !isCancelled(n)).count();
  }

  /** The planned time from the first send to the last awaited due time. */
  public Duration duration() {
    Duration sending = perSecond == 0 ? Duration.ZERO : Duration.ofSeconds(records / perSecond);
    return sending.plus(
        delays.tiers().stream()
            .filter(this::isAwaited)
            .map(DelayDistribution.DelayTier::to)
            .max(Comparator.naturalOrder())
            .orElse(Duration.ZERO));
  }

  @Override
  public String toString() {
    return "%,d records of %s bytes, %s, %s %s%s"
        .formatted(
            records,
            generator.sizes(),
            perSecond == 0 ? "as fast as they are taken" : "%,d a second".formatted(perSecond),
            isDueAtOnce ? "all due at once after" : "due after",
            delays,
            cancelPercent == 0 ? "" : ", %d %% cancelled".formatted(cancelPercent));
  }
}
