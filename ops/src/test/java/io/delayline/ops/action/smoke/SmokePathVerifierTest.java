package io.delayline.ops.action.smoke;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.kafka.consumer.ConsumerRecordMapper;
import io.delayline.feature.requests.headers.SeriesHeaderParser;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.Route;
import io.delayline.model.SourceRecord;
import io.delayline.ops.fact.settings.CommandSettings;
import io.delayline.ops.query.watch.WatchedRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class SmokePathVerifierTest {
  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final Map<String, String> INDEXED =
      Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", "on");

  private final SmokeRecordFactory factory = factory(Map.of("DELAYLINE_CANCEL", "on"));
  private final List<SmokeRecord> sent = factory.records(SmokePath.RESCHEDULE, NOW);
  private final SmokeRecord original = sent.getFirst();
  private final SmokeRecord replacement = sent.getLast();
  private final SmokePathVerifier verifier =
      new SmokePathVerifier(SmokePath.RESCHEDULE, sent, Duration.ofSeconds(2));

  @Test
  void recordsTakeTheRouteOfTheirPath() {
    assertThat(routes(SmokePath.HELD, NOW)).containsOnly(new Route.Hold());
    assertThat(routes(SmokePath.QUEUE, NOW)).containsOnly(new Route.Delay());
    assertThat(routes(SmokePath.QUEUE, NOW.plusSeconds(9))).containsOnly(new Route.Delay());
    assertThat(routes(SmokePath.PARKED, NOW.plusSeconds(9))).containsOnly(new Route.Park());
  }

  @ParameterizedTest
  @EnumSource(names = {"S3", "CANCEL", "RESCHEDULE", "SERIES", "RETRY"})
  void disabledPathHasNoRecords(SmokePath path) {
    assertThat(factory(Map.of("DELAYLINE_CANCEL", "off")).records(path, NOW)).isEmpty();
  }

  /** A later request may lose its race on a replica that lags, which is no fault. */
  @ParameterizedTest
  @EnumSource(names = {"CANCEL", "RESCHEDULE"})
  void requestsAreTimelyEvenIfSendingThemTakesNineSeconds(SmokePath path) {
    assertThat(factory.records(path, NOW))
        .isNotEmpty()
        .allMatch(it -> it.due().isAfter(NOW.plusSeconds(39)));
  }

  @Test
  void passesDespiteDuplicatesAndUnrelatedRecords() {
    deliver(replacement, 2_000);
    deliver(replacement, 20_000);
    deliver(factory.records(SmokePath.HELD, NOW).getFirst(), -1);

    assertThat(verifier.result())
        .isEqualTo(new SmokePathResult("reschedule", 1, 1, 2_000L, List.of()));
  }

  @ParameterizedTest
  @CsvSource({"-1, early", "2001, more than 2000 ms late"})
  void failsOutsideTheAllowedLateness(long latenessMs, String problem) {
    deliver(replacement, latenessMs);

    assertThat(verifier.result().problems()).singleElement().asString().contains(problem);
  }

  @Test
  void keepsWatchingForTheCancelledMessage() {
    deliver(replacement, 0);
    assertThat(verifier.isComplete(replacement.due(), TIMEOUT)).isFalse();

    deliver(original, 1_500);
    assertThat(verifier.result().problems())
        .containsExactly("a cancelled or invalid record was delivered");
  }

  @Test
  void purgePathNamesTheTableOfItsPurge() {
    List<SmokeRecord> records = factory.records(SmokePath.PURGE, NOW);
    var purge = SmokePathVerifier.forPurge(records, TIMEOUT, "staging");
    records.forEach(smoke -> purge.observe(arrival(smoke, smoke.due())));

    assertThat(purge.result().problems()).singleElement().asString().contains("table 'staging'");
  }

  @Test
  void failsWhenARecordTimesOut() {
    assertThat(verifier.isComplete(replacement.due().plusSeconds(29), TIMEOUT)).isFalse();
    assertThat(verifier.isComplete(replacement.due().plusSeconds(31), TIMEOUT)).isTrue();
    assertThat(verifier.result().problems()).singleElement().asString().contains("has not arrived");
  }

  @Test
  void s3PathFailsIfItsRecordsArriveThroughTheTable() {
    var records = factory(Map.of("DELAYLINE_S3_BUCKET", "bucket")).records(SmokePath.S3, NOW);
    var s3 = new SmokePathVerifier(SmokePath.S3, records, TIMEOUT);
    records.forEach(smoke ->
        s3.observe(WatchedRecord.of(ConsumerRecordMapper.of(consumed("orders", smoke)), Set.of())));

    s3.verifyTierUse(records.getLast().id()::equals);
    assertThat(s3.result().problems()).isEmpty();
    s3.verifyTierUse(_ -> false);
    assertThat(s3.result().problems()).singleElement().asString().contains("no record was stored");
  }

  @Test
  void spreadPathFailsIfTheOffsetIsMissing() {
    List<SmokeRecord> records = factory.records(SmokePath.SPREAD, NOW);
    var spread = new SmokePathVerifier(SmokePath.SPREAD, records, TIMEOUT);
    records.forEach(smoke -> spread.observe(arrival(smoke, decode(smoke).due())));
    assertThat(spread.result()).isEqualTo(new SmokePathResult("spread", 5, 5, 0L, List.of()));

    spread.observe(arrival(records.getFirst(), NOW.plusSeconds(7)));
    assertThat(spread.result().problems()).singleElement().asString().contains("delay-spread");
  }

  @Test
  void seriesEndsByItselfAndNeedsTwoDifferentOccurrences() {
    SmokeRecord definition = factory(INDEXED).records(SmokePath.SERIES, NOW).getFirst();
    List<Instant> dues =
        SeriesHeaderParser.recurrenceOf(decode(definition))
            .orElseThrow()
            .allAfter(NOW)
            .limit(100)
            .toList();
    assertThat(dues)
        .as("the last follows a first that is 30 s late")
        .hasSize(5)
        .endsWith(definition.due());

    var series = new SmokePathVerifier(SmokePath.SERIES, List.of(definition), TIMEOUT);
    series.observe(arrival(definition, dues.getFirst()));
    series.observe(arrival(definition, dues.getFirst()));
    assertThat(series.isComplete(dues.getLast(), TIMEOUT)).isFalse();
    assertThat(series.result().problems()).singleElement().asString().contains("has not arrived");

    series.observe(arrival(definition, dues.getLast()));
    assertThat(series.isComplete(dues.getLast(), TIMEOUT)).isTrue();
    assertThat(series.result()).isEqualTo(new SmokePathResult("series", 2, 2, 0L, List.of()));
  }

  private static DelayedMessage decode(SmokeRecord smoke) {
    List<Header> headers = new ArrayList<>();
    smoke.record().headers().forEach(each -> headers.add(new Header(each.key(), each.value())));
    return CommandSettings.of(INDEXED)
        .config()
        .recordDecoder()
        .decode(new SourceRecord(new RecordOrigin("delay", 0, 0), NOW, null, null, headers), NOW)
        .messageToDeliver()
        .orElseThrow();
  }

  private static WatchedRecord arrival(SmokeRecord smoke, Instant due) {
    var record = consumed("orders", smoke);
    record.headers().add("delayed-traceparent", record.headers().lastHeader("traceparent").value());
    return new WatchedRecord(
        ConsumerRecordMapper.of(record),
        due,
        Optional.empty(),
        Optional.of(due),
        Optional.empty(),
        Optional.empty());
  }

  @Test
  void reportsAChangedValue() {
    verifier.observe(
        WatchedRecord.of(
            ConsumerRecordMapper.of(
                new ConsumerRecord<>("orders", 0, 0, replacement.record().key(), new byte[1])),
            Set.of()));

    assertThat(verifier.result().problems()).contains("a record arrived with a changed value");
  }

  @Test
  void reportsALostTraceHeader() {
    var record = consumed("orders", replacement);
    record.headers().remove("traceparent");
    verifier.observe(WatchedRecord.of(ConsumerRecordMapper.of(record), Set.of()));

    assertThat(verifier.result().problems()).singleElement().asString().contains("traceparent");
  }

  @Test
  void reportsTheCodeOfAnUnexpectedDeadLetter() {
    var record = consumed("delay.dlt", replacement);
    record.headers().add("delayed-error", "BAD_TARGET".getBytes(UTF_8));
    verifier.observe(WatchedRecord.of(ConsumerRecordMapper.of(record), Set.of("delay.dlt")));

    assertThat(verifier.result().problems()).singleElement().asString().contains("BAD_TARGET");
  }

  private Stream<Route> routes(SmokePath path, Instant readAt) {
    var limits = new Route.Limits(Duration.ofSeconds(2), Duration.ofMinutes(15));
    return factory.records(path, NOW).stream().map(smoke -> Route.of(smoke.due(), readAt, limits));
  }

  private void deliver(SmokeRecord smoke, long latenessMs) {
    verifier.observe(
        new WatchedRecord(
            ConsumerRecordMapper.of(consumed("orders", smoke)),
            smoke.due().plusMillis(latenessMs),
            Optional.empty(),
            Optional.of(smoke.due()),
            Optional.empty(),
            Optional.empty()));
  }

  private static ConsumerRecord<byte[], byte[]> consumed(String topic, SmokeRecord smoke) {
    var record = new ConsumerRecord<>(topic, 0, 0, smoke.record().key(), smoke.record().value());
    record.headers().add(smoke.record().headers().lastHeader("traceparent"));
    return record;
  }

  private static SmokeRecordFactory factory(Map<String, String> settings) {
    return new SmokeRecordFactory(CommandSettings.of(settings).config(), "orders", TIMEOUT);
  }
}
