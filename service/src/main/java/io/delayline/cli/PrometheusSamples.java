package io.delayline.cli;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Reads a replica's {@code /metrics} response. The key of a sample is its name with its labels. */
public final class PrometheusSamples {
  private static final Pattern SAMPLE =
      Pattern.compile("(?m)^(\\w+(?:\\{.*})?) (-?\\d+(?:\\.\\d+)?(?:[eE][-+]?\\d+)?|NaN)$");

  private PrometheusSamples() {}

  /** Returns a mutable map of the samples, and ignores all other lines. */
  public static Map<String, Double> parse(String text) {
    Map<String, Double> samples = new HashMap<>();
    SAMPLE
        .matcher(text)
        .results()
        .forEach(s -> samples.put(s.group(1), Double.valueOf(s.group(2))));
    return samples;
  }

  /** Sums a counter, given its Micrometer name and pairs of tag name and value. */
  public static double count(Map<String, Double> samples, String meter, String... tag) {
    return sum(
        samples,
        counterName(meter),
        IntStream.range(0, tag.length / 2)
            .mapToObj(i -> "%s=\"%s\"".formatted(tag[2 * i], tag[2 * i + 1]))
            .toList());
  }

  /** Returns the Prometheus name of a counter, given its Micrometer name. */
  public static String counterName(String meter) {
    return meter.replace('.', '_') + "_total";
  }

  /** Sums the samples of a Prometheus name whose labels contain all of these texts. */
  public static double sum(Map<String, Double> samples, String name, List<String> labels) {
    return samples.entrySet().stream()
        .filter(sample -> sample.getKey().equals(name) || sample.getKey().startsWith(name + "{"))
        .filter(sample -> labels.stream().allMatch(sample.getKey()::contains))
        .mapToDouble(Map.Entry::getValue)
        .sum();
  }
}
