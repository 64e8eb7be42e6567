package io.delayline.feature.requests.marker;

import io.delayline.model.TopicPatterns;
import java.util.Collection;
import java.util.Comparator;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The targets that share a cancel watermark: all but the excepted ones. While intake lags for some
 * targets, the watermark of a lane without them runs ahead of the one for {@link #ALL}.
 *
 * @param excepted sorted globs
 */
public record Lane(TopicPatterns excepted) implements Comparable<Lane> {
  public static final Lane ALL = new Lane(TopicPatterns.NONE);

  private static final Comparator<Lane> WIDEST_FIRST =
      Comparator.<Lane>comparingInt(lane -> lane.excepted.globs().size()).thenComparing(Lane::name);

  public static Lane except(Collection<String> globs) {
    return new Lane(new TopicPatterns(globs.stream().distinct().sorted().toList()));
  }

  public boolean isAll() {
    return excepted.isEmpty();
  }

  public boolean includes(String target) {
    return isAll() || !excepted.matches(target);
  }

  /** Returns true only if this lane includes every target of the other. Compares globs as text. */
  boolean covers(Lane other) {
    return isAll() || Set.copyOf(other.excepted.globs()).containsAll(excepted.globs());
  }

  /**
   * Returns this lane, and then lanes whose globs are cut to ever shorter prefixes, such as {@code
   * billing.tenant-0*}. None of them includes a target that this one excepts.
   */
  public Stream<Lane> shorterForms() {
    int longest = excepted.globs().stream().mapToInt(String::length).max().orElse(0);
    return IntStream.iterate(longest, length -> length > 0, length -> length - 1)
        .mapToObj(length ->
            except(
                excepted.globs().stream().map(glob -> TopicPatterns.cut(glob, length)).toList()));
  }

  /** Returns the excepted globs, separated by commas. */
  public String name() {
    return String.join(",", excepted.globs());
  }

  @Override
  public int compareTo(Lane other) {
    return WIDEST_FIRST.compare(this, other);
  }
}
