package io.delayline.local.drill;

import io.delayline.cli.PrometheusSamples;
import io.delayline.local.RelayProcess;
import io.delayline.runtime.MeterNames;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The relays' own counters and gauges, added up over replicas.
 *
 * @param samples value by name with labels, as in the Prometheus text
 */
public record Counters(Map<String, Double> samples) {
  public Counters {
    samples = Map.copyOf(samples);
  }

  public static Counters of(Collection<RelayProcess> relays) {
    return ofTexts(relays.stream().map(RelayProcess::metrics).toList());
  }

  /** Parses and sums the {@code /metrics} responses of several replicas. */
  public static Counters ofTexts(Collection<String> metrics) {
    Map<String, Double> sum = new HashMap<>();
    for (String text : metrics) {
      PrometheusSamples.parse(text).forEach((name, value) -> sum.merge(name, value, Double::sum));
    }
    return new Counters(sum);
  }

  /**
   * The sum of all samples of a name whose labels contain this text, such as {@code way="held"}.
   */
  public double sum(String name, String label) {
    return PrometheusSamples.sum(samples, name, List.of(label));
  }

  /**
   * The sum of a counter, by its Micrometer name.
   *
   * @param tag pairs of tag name and value to filter by
   */
  public double count(String meter, String... tag) {
    return PrometheusSamples.count(samples, meter, tag);
  }

  /** Whether the replicas report a counter without tags. An absent counter also counts as 0. */
  public boolean has(String meter) {
    return samples.containsKey(PrometheusSamples.counterName(meter));
  }

  /** The sum of all samples of a name. */
  public double sum(String name) {
    return sum(name, "");
  }

  /** The increase since {@code before}. Meaningless for gauges. */
  public Counters since(Counters before) {
    return plus(before, -1);
  }

  public Counters plus(Counters others) {
    return plus(others, 1);
  }

  private Counters plus(Counters others, int factor) {
    Map<String, Double> sum = new HashMap<>(samples);
    others.samples.forEach((name, value) -> sum.merge(name, factor * value, Double::sum));
    return new Counters(sum);
  }

  /** Lists the non-zero counters, for failure messages. */
  public String report() {
    return samples.entrySet().stream()
        .filter(sample -> sample.getKey().matches("delayline_.*_total.*") && sample.getValue() != 0)
        .map(sample -> sample.getKey() + " " + sample.getValue().longValue())
        .sorted()
        .collect(Collectors.joining("\n  ", "\n  ", ""));
  }

  /** Calls to SQS, of any kind. */
  public double sqsCalls() {
    return sum("delayline_sqs_calls_total");
  }

  /** Calls to DynamoDB, of any kind. */
  public double dynamoCalls() {
    return sum("delayline_dynamodb_calls_total");
  }

  /** Billed DynamoDB write and read units. */
  public double dynamoUnits() {
    return sum("delayline_dynamodb_write_units_total") + sum("delayline_dynamodb_read_units_total");
  }

  /** Records parked in the table. */
  public double parked() {
    return count(MeterNames.PARKED);
  }

  /** Records that have left the table for the delay queue. */
  public double promoted() {
    return count(MeterNames.RECORDS_PROMOTED);
  }

  /** Records promoted more than once, because a promoter stopped before saving its cursor. */
  public double promotedAgain() {
    return Math.max(0, promoted() - parked());
  }

  /** Rows by outcome: written, promoted, removed, left or aside (dead-lettered). */
  public double rows(String outcome) {
    return sum("delayline_rows_" + outcome + "_total");
  }

  /** Records acknowledged by their targets. */
  public double delivered() {
    return sum("delayline_records_delivered_total");
  }

  /** Records delivered over one path: held, queue or table. */
  public double delivered(String path) {
    return count(MeterNames.DELIVERED, "way", path);
  }

  /**
   * Possible duplicates: deliveries after an expired lease or after an attempt whose outcome is
   * unknown.
   */
  public double redelivered() {
    return sum("delayline_records_redelivered_total");
  }

  /** Bundles by kind: received, rerouted, returned, … */
  public double bundles(String kind) {
    return sum("delayline_bundles_total", "kind=\"" + kind + "\"");
  }
}
