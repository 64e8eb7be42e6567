package io.delayline.dev;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.Route;
import io.delayline.ops.base.terminal.CommandRunner;
import io.delayline.ops.fact.settings.CommandSettings;
import io.delayline.ops.wiring.InstallationPorts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

class DemoRecordsTest {
  private static final Instant NOW = Instant.parse("2026-11-30T12:00:00Z");

  private final List<ProducerRecord<byte[], byte[]>> samples =
      DemoRecords.at(NOW, CommandSettings.of(Map.of()).config());

  @Test
  void hasTwelveDistinctIds() {
    assertThat(samples).hasSize(12).extracting(DemoRecords::id).doesNotHaveDuplicates();
  }

  @Test
  void coversEveryTargetAndTimeHeader() {
    assertThat(samples)
        .extracting(sample -> header(sample, "delay-topic"))
        .containsAll(DemoRecords.TARGETS)
        .hasSize(12);
    for (String form : List.of("delay-until", "delay-for", "delay-level")) {
      assertThat(samples).anyMatch(sample -> sample.headers().lastHeader(form) != null);
    }
  }

  @Test
  void usesTheDelayTopicThatAllowsTheTargetAndOmitsOtherTargets() {
    var settings =
        Map.of(
            "DELAYLINE_TOPIC",
            "billing,shop",
            "DELAYLINE_TOPIC_TARGETS",
            "billing=invoices; shop=orders");

    assertThat(DemoRecords.at(NOW, CommandSettings.of(settings).config()))
        .extracting(sample -> sample.topic() + " " + header(sample, "delay-topic"))
        .containsOnly("shop orders");
  }

  @Test
  void includesOneTombstone() {
    assertThat(samples).filteredOn(sample -> sample.value() == null).hasSize(1);
  }

  @Test
  void coversEveryRoute() {
    assertThat(samples)
        .filteredOn(sample -> sample.headers().lastHeader("delay-for") != null)
        .extracting(sample -> route(CommandRunner.duration(header(sample, "delay-for"))))
        .contains(new Route.Hold(), new Route.Delay(), new Route.Park());
  }

  private static Route route(Duration delay) {
    try (var ports = InstallationPorts.open(TimingProfile.SCALED.settings())) {
      var delays = ports.own().config().shortDelay();
      return Route.of(
          NOW.plus(delay), NOW, new Route.Limits(delays.lead(), delays.shortDelayMax()));
    }
  }

  private static String header(ProducerRecord<byte[], byte[]> sample, String name) {
    return new String(sample.headers().lastHeader(name).value(), UTF_8);
  }
}
