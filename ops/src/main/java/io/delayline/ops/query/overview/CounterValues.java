package io.delayline.ops.query.overview;

import io.delayline.cli.PrometheusSamples;
import io.delayline.telemetry.CostCalculator;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The relay's counters, or their increase over some time.
 *
 * @param values by Prometheus name with labels; zeros are omitted
 */
record CounterValues(Map<String, Double> values) implements CostCalculator.CounterSource {
  static final CounterValues ZERO = new CounterValues(Map.of());

  private static final Pattern COUNTER = Pattern.compile("delayline_\\w+_total(\\{.*})?");

  static CounterValues parse(String prometheusText) {
    Map<String, Double> values = PrometheusSamples.parse(prometheusText);
    values.keySet().removeIf(COUNTER.asMatchPredicate().negate());
    values.values().removeIf(value -> value.isNaN() || value <= 0);
    return new CounterValues(values);
  }

  static CounterValues sum(Stream<CounterValues> all) {
    Map<String, Double> sum = new HashMap<>();
    all.forEach(each -> each.values.forEach((name, value) -> sum.merge(name, value, Double::sum)));
    return new CounterValues(sum);
  }

  /** Returns the increase on one replica. A counter that fell has restarted from zero. */
  CounterValues since(CounterValues earlier) {
    Map<String, Double> increase = new HashMap<>(values);
    increase.replaceAll((name, value) -> {
      double before = earlier.values.getOrDefault(name, 0.0);
      return value < before ? value : value - before;
    });
    increase.values().removeIf(value -> value == 0);
    return new CounterValues(increase);
  }

  @Override
  public double of(String meter, String... tag) {
    return PrometheusSamples.count(values, meter, tag);
  }
}
