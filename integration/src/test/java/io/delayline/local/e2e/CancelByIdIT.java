package io.delayline.local.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.delayline.local.RelayProcess;
import io.delayline.local.World;
import io.delayline.local.drill.Counters;
import io.delayline.local.drill.Site;
import io.delayline.testkit.ScaledTimes;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Cancels and replaces messages by their id alone, with two replicas. */
@Order(0)
@Tag("slow")
@ExtendWith(SharedWorldExtension.class)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
class CancelByIdIT {
  private static final int REPLACEMENTS = 100;

  /** Lets even a busy machine apply a few requests before the cancel window of 10 s. */
  private static final Duration DELAY = Duration.ofSeconds(40);

  private static final ObjectMapper JSON = new ObjectMapper();

  @Test
  void deliversOnlyTheLastReplacementAndReportsEveryOtherMessage(World world) throws IOException {
    try (Site site = Site.in(world, "by-id")) {
      String target = site.target("target", 2);
      String events = site.target("events", 2);
      // At default times, a new table first costs thousands of empty reads.
      Map<String, String> settings = new HashMap<>(ScaledTimes.EIGHT_SECONDS);
      settings.putAll(
          Map.of(
              "DELAYLINE_CANCEL",
              "on",
              "DELAYLINE_ID_INDEX",
              target,
              "DELAYLINE_EVENTS_TOPIC",
              events,
              "DELAYLINE_RETRY_SLOW",
              DELAY.toSeconds() + "s; jitter=0%"));
      site.startTwo(settings);

      try (var delivered = new TestConsumer(site.kafka(), List.of(target));
          var published = new TestConsumer(site.kafka(), List.of(events));
          var rejected = new TestConsumer(site.kafka(), List.of(site.deadLetterTopic()))) {
        send(site, distantVersions(target));
        published.await(REPLACEMENTS - 2);
        send(site, lastRequests(target));

        delivered.await(1);
        assertThat(delivered.readFor(Duration.ofSeconds(3)))
            .map(ObservedRecord::value)
            .containsOnly("version " + REPLACEMENTS);
        assertThat(countResults(published.await(REPLACEMENTS + 5)))
            .isEqualTo(
                Map.of(
                    "moved search",
                    REPLACEMENTS - 1,
                    "not-found search",
                    1,
                    "cancelled reminder",
                    2,
                    "cancelled reminder#1",
                    1,
                    "cancelled fast-clock",
                    1,
                    "not-found unknown",
                    1));
        assertThat(rejected.await(1).getFirst().detail()).contains("DELAYLINE_ID_INDEX");
      }
      Counters counters =
          Counters.ofTexts(site.running().stream().map(RelayProcess::metrics).toList());
      assertThat(counters.sum("delayline_dynamodb_read_units_total", "purpose=\"index\""))
          .isPositive()
          .isLessThan(REPLACEMENTS);
    }
  }

  /** These are not due during the test, so a slow machine cannot make their requests too late. */
  private static List<TestRecordBuilder> distantVersions(String target) {
    return IntStream.rangeClosed(1, REPLACEMENTS - 2)
        .mapToObj(number -> version(target, number, "1h"))
        .toList();
  }

  /** The last version is due last, so its arrival ends the deliveries. */
  private static List<TestRecordBuilder> lastRequests(String target) {
    return List.of(
        record(target, "reminder", "delay-for", DELAY.toString()),
        record(target, "reminder", "delay-for", "3d"),
        record(target, "reminder", "delay-retry", "slow"),
        record(target, "reminder", "delay-cancel", "true"),
        record(target, "fast-clock", "delay-for", "3d")
            .timestamp(System.currentTimeMillis() + Duration.ofHours(1).toMillis()),
        record(target, "fast-clock", "delay-cancel", "true"),
        record(target, "unknown", "delay-cancel", "true"),
        record("not-indexed", "reminder", "delay-cancel", "true"),
        version(target, REPLACEMENTS - 1, DELAY.toString()),
        version(target, REPLACEMENTS, DELAY.toString()));
  }

  private static void send(Site site, List<TestRecordBuilder> records) {
    try (var producer = site.kafka().producer(Map.of())) {
      for (TestRecordBuilder record : records) {
        var _ = producer.send(record.build(site.delayTopic()));
      }
    }
  }

  private static TestRecordBuilder version(String target, int number, String delay) {
    return record(target, "search", "delay-for", delay)
        .header("delay-replaces", "any")
        .value("version " + number);
  }

  private static TestRecordBuilder record(String target, String id, String header, String value) {
    return TestRecordBuilder.to(target, header, value)
        .header("delay-id", id)
        .key(id.getBytes(UTF_8));
  }

  private static Map<String, Integer> countResults(List<ObservedRecord> records)
      throws IOException {
    Map<String, Integer> counts = new HashMap<>();
    for (ObservedRecord record : records) {
      JsonNode event = JSON.readTree(record.value());
      counts.merge(
          event.path("event").asText() + " " + event.path("delayId").asText(), 1, Integer::sum);
    }
    return counts;
  }
}
