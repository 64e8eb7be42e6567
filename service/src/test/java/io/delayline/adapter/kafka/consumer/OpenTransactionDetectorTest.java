package io.delayline.adapter.kafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class OpenTransactionDetectorTest {
  private static final TopicPartition PARTITION = new TopicPartition("delay", 3);

  private final OpenTransactionDetector detector = new OpenTransactionDetector(Set.of("billing"));

  @Test
  void reportsATransactionUntilItEnds() {
    assertThat(measure(0, 121, 120)).isEmpty();
    assertThat(measure(6, 130, 120)).isEmpty();
    assertThat(measure(8, 140, 120))
        .contains(
            "an open transaction blocks delay-3 at offset 120. Find its producer with:"
                + " kafka-transactions.sh --bootstrap-server BROKER describe-producers --topic"
                + " delay --partition 3");
    assertThat(measure(10, 141, 141)).isEmpty();
  }

  @Test
  void reportsATransactionInATopicWithAListOfTargetsAfterTenMinutes() {
    var billing = new TopicPartition("billing", 0);
    Map<TopicPartition, Long> ends = Map.of(billing, 60_000L);

    assertThat(detector.update(ends, Map.of(billing, 0L), nanos(0))).isEmpty();
    assertThat(detector.update(ends, Map.of(billing, 0L), nanos(299))).isEmpty();
    assertThat(detector.update(ends, Map.of(billing, 500L), nanos(300))).isEmpty();
    assertThat(detector.update(ends, Map.of(billing, 500L), nanos(899))).isEmpty();
    assertThat(detector.update(ends, Map.of(billing, 500L), nanos(900)).orElseThrow())
        .startsWith("an open transaction blocks billing-0 at offset 500.");
  }

  @Test
  void ignoresAStreamOfShortTransactions() {
    for (int second = 0; second < 100; second += 2) {
      assertThat(measure(second, 1_000 + second, second / 6)).isEmpty();
    }
  }

  @Test
  void countsFromTheStartOfTheTransactionInAnIdlePartition() {
    assertThat(measure(0, 120, 120)).isEmpty();
    assertThat(measure(60, 120, 120)).isEmpty();
    assertThat(measure(62, 121, 120)).isEmpty();
  }

  @Test
  void doesNotReportAPartitionWhoseOffsetsAreUnknown() {
    measure(0, 121, 120);

    assertThat(detector.update(Map.of(), Map.of(PARTITION, 120L), nanos(60))).isEmpty();
  }

  @Test
  void namesTheOldestPartitionsAndCountsTheOthers() {
    Map<TopicPartition, Long> ends = new HashMap<>();
    Map<TopicPartition, Long> stable = new HashMap<>();
    for (int second = 0; second < 5; second++) {
      ends.put(new TopicPartition("delay", 9 - second), 10L);
      stable.put(new TopicPartition("delay", 9 - second), (long) second);
      detector.update(ends, stable, nanos(second));
    }

    assertThat(detector.update(ends, stable, nanos(20)).orElseThrow())
        .contains("delay-9 at offset 0, delay-8 at offset 1, delay-7 at offset 2 and 2 more.")
        .endsWith("--partition 9");
  }

  private Optional<String> measure(int second, long end, long stable) {
    return detector.update(Map.of(PARTITION, end), Map.of(PARTITION, stable), nanos(second));
  }

  private static long nanos(int seconds) {
    return Duration.ofSeconds(seconds).toNanos();
  }
}
