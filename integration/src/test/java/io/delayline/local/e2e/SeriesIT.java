package io.delayline.local.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.delayline.local.RelayProcess;
import io.delayline.local.World;
import io.delayline.local.drill.Site;
import io.delayline.testkit.ScaledTimes;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Follows a series through a crash, a replacement and a stop. A slow machine only skips
 * occurrences.
 */
@Order(3)
@Tag("slow")
@ExtendWith(SharedWorldExtension.class)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
class SeriesIT {
  private static final long INTERVAL_MILLIS = 10_000;

  @Test
  void survivesACrashAndAReplacementAndEndsWithItsStop(World world) throws IOException {
    try (Site site = Site.in(world, "series")) {
      String target = site.target("target", 1);
      String events = site.target("events", 1);
      Map<String, String> settings = new HashMap<>(ScaledTimes.EIGHT_SECONDS);
      settings.putAll(
          Map.of(
              "DELAYLINE_CANCEL",
              "on",
              "DELAYLINE_ID_INDEX",
              "on",
              "DELAYLINE_EVENTS_TOPIC",
              events));
      RelayProcess relay = site.start(settings);

      try (var producer = site.kafka().producer(Map.of());
          var delivered = new TestConsumer(site.kafka(), List.of(target));
          var published = new TestConsumer(site.kafka(), List.of(events))) {
        definition(target, "report").value("old").send(producer, site.delayTopic());
        ObservedRecord first = delivered.await("the first occurrence", _ -> true);
        assertThat(first.header("delayed-id")).isEqualTo("report@" + first.due());
        assertThat(first.header("delayed-traceparent")).isEqualTo("00-1");
        assertThat(first.applicationHeaders()).isEmpty();

        relay.kill();
        site.start(settings);
        delivered.await("an occurrence after the crash", record -> record.due() > first.due());

        definition(target, "report").value("new").send(producer, site.delayTopic());
        definition(target, "witness").value("witness").send(producer, site.delayTopic());
        delivered.await("the replacement", record -> "new".equals(record.value()));

        TestRecordBuilder.to(target, "delay-cancel", "true")
            .header("delay-id", "report")
            .send(producer, site.delayTopic());
        JsonNode stopped =
            new ObjectMapper().readTree(published.await("the stop", SeriesIT::isStop).value());
        long lastDue = stopped.required("lastDue").asLong();
        delivered.await("a later occurrence of another series", record -> record.due() > lastDue);

        List<ObservedRecord> reports =
            delivered.readFor(Duration.ofSeconds(2)).stream()
                .filter(record -> !"witness".equals(record.value()))
                .toList();
        assertThat(reports)
            .allSatisfy(record -> {
              assertThat(record.due() % INTERVAL_MILLIS).isZero();
              assertThat(record.due())
                  .isLessThanOrEqualTo(lastDue)
                  .isLessThanOrEqualTo(record.record().timestamp());
            });
        assertThat(dueTimes(reports, "new")).doesNotContainAnyElementsOf(dueTimes(reports, "old"));
      }
    }
  }

  private static TestRecordBuilder definition(String target, String id) {
    return TestRecordBuilder.to(target, "delay-every", INTERVAL_MILLIS + "ms")
        .header("delay-until", "2020-01-01T00:00:00Z")
        .header("delay-id", id)
        .header("traceparent", "00-1");
  }

  /** A replacement reports {@code stopped} too. */
  private static boolean isStop(ObservedRecord event) {
    String json = Objects.requireNonNull(event.value());
    return json.contains("\"stopped\"") && !json.contains("movedTo");
  }

  private static List<Long> dueTimes(List<ObservedRecord> records, String value) {
    return records.stream()
        .filter(record -> value.equals(record.value()))
        .map(ObservedRecord::due)
        .toList();
  }
}
