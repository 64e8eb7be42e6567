package io.delayline.loadtest.workload;

import io.delayline.model.DurationFormat;
import io.delayline.ops.base.terminal.CommandRunner;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;
import picocli.CommandLine.TypeConversionException;

/**
 * The distribution of a workload's delays.
 *
 * @param tiers shortest first; the shares add up to 1
 */
public record DelayDistribution(List<DelayTier> tiers) {
  private static final double PERCENT = 100;
  private static final double ROUNDING = 1e-6;

  public DelayDistribution {
    tiers = tiers.stream().sorted(Comparator.comparing(DelayTier::from)).toList();
  }

  /**
   * A fixed delay, or a uniform range of delays.
   *
   * @param share fraction of all records
   */
  public record DelayTier(Duration from, Duration to, double share) {
    /** The delay or range in command-line syntax. */
    public String name() {
      return from.equals(to)
          ? DurationFormat.of(from)
          : DurationFormat.of(from) + ".." + DurationFormat.of(to);
    }

    long randomMillis(RandomGenerator random) {
      return random.nextLong(from.toMillis(), to.toMillis() + 1);
    }
  }

  /**
   * Parses {@code 5s}, {@code 3s..20s} or {@code 5s:50%,30s:30%,1h:20%}. Without percentages, all
   * tiers have the same share.
   *
   * @throws TypeConversionException if the text is invalid
   */
  public static DelayDistribution parse(String text) {
    String[] parts = text.split(",", -1);
    List<DelayTier> tiers =
        Arrays.stream(parts).map(part -> tier(part, 1.0 / parts.length)).toList();
    double sum = tiers.stream().mapToDouble(DelayTier::share).sum();
    if (Math.abs(sum - 1) > ROUNDING) {
      throw new TypeConversionException(
          "the shares in '%s' add up to %.0f %%, not to 100 %%".formatted(text, PERCENT * sum));
    }
    return new DelayDistribution(tiers);
  }

  private static DelayTier tier(String text, double equalShare) {
    String[] spanAndShare = text.strip().split(":", 2);
    String[] ends = spanAndShare[0].split("\\.\\.", 2);
    Duration from = CommandRunner.duration(ends[0]);
    Duration to = CommandRunner.duration(ends[ends.length - 1]);
    if (to.compareTo(from) < 0) {
      throw new TypeConversionException("'%s' ends before it begins".formatted(spanAndShare[0]));
    }
    return new DelayTier(from, to, spanAndShare.length == 1 ? equalShare : share(spanAndShare[1]));
  }

  private static double share(String text) {
    if (!text.matches("[0-9]{1,3}(\\.[0-9]{1,3})?%")) {
      throw new TypeConversionException(
          "'%s' is not a percentage; write it like 50%%".formatted(text));
    }
    return Double.parseDouble(text.substring(0, text.length() - 1)) / PERCENT;
  }

  /** Returns a random tier index, weighted by share. */
  int pickTier(RandomGenerator random) {
    double draw = random.nextDouble();
    int tier = 0;
    for (double sum = tiers.getFirst().share(); tier < tiers.size() - 1 && draw >= sum; ) {
      tier++;
      sum += tiers.get(tier).share();
    }
    return tier;
  }

  Duration longest() {
    return tiers.stream().map(DelayTier::to).max(Comparator.naturalOrder()).orElseThrow();
  }

  /** The distribution in command-line syntax. */
  @Override
  public String toString() {
    return tiers.size() == 1
        ? tiers.getFirst().name()
        : String.join(
            ",",
            tiers.stream()
                .map(tier -> "%s:%.0f%%".formatted(tier.name(), PERCENT * tier.share()))
                .toList());
  }
}
