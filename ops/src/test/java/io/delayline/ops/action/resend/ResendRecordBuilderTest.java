package io.delayline.ops.action.resend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.model.Bundle;
import io.delayline.model.DeadLetter;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.HeaderNames;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SourceRecord;
import io.delayline.ops.OpsFixtures;
import io.delayline.ops.fact.settings.CommandSettings;
import io.delayline.order.RecordPosition;
import io.delayline.relay.delivery.OutgoingHeaders;
import io.delayline.relay.headers.RecordDecoder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ResendRecordBuilderTest {
  private static final Map<String, String> TOPICS = Map.of("delay", "delay.dlt");
  private static final RecordOrigin POSITION = new RecordOrigin("delay.dlt", 0, 5);

  private List<Withdrawal> withdrawals = List.of();

  private List<SourceRecord> build(SourceRecord letter, Map<String, String> overrides)
      throws ResendRecordBuilder.NotResendableException {
    var plan =
        new PlannedResend(
            OpsFixtures.metadata(letter), Optional.empty(), Optional.empty(), withdrawals);
    return new ResendRecordBuilder(
            TOPICS, new HeaderOverrides(overrides, Set.of()), OpsFixtures.decoder())
        .build(letter, plan, OpsFixtures.NOON);
  }

  private static List<String> headers(SourceRecord record) {
    List<String> headers = new ArrayList<>();
    record.headers().forEach(header -> headers.add(header.name() + "=" + header.text()));
    return headers;
  }

  private static SourceRecord stored(String origin, byte[] value) {
    return new SourceRecord(
        POSITION,
        OpsFixtures.NOON,
        null,
        value,
        OpsFixtures.headers("delayed-error", "UNREADABLE", "delayed-origin", origin));
  }

  @Test
  void restoresOriginalRecord() throws Exception {
    SourceRecord record = build(OpsFixtures.deadLetter(POSITION), Map.of()).getFirst();
    assertThat(record.origin().topic()).isEqualTo("delay");
    assertThat(record.key()).isEqualTo("k".getBytes(UTF_8));
    assertThat(record.value()).isEqualTo("paid".getBytes(UTF_8));
    assertThat(headers(record))
        .containsExactly("delay-topic=ordres", "mine=x", "delay-until=1780315200000");
  }

  @Test
  void keepsTheTraceContext() throws Exception {
    String trace = "00-0123456789abcdef0123456789abcdef-0123456789abcdef-01";
    SourceRecord plain = OpsFixtures.deadLetter(POSITION);
    var traced = new ArrayList<>(OpsFixtures.headers("traceparent", trace));
    traced.addAll(plain.headers());
    var letter = new SourceRecord(POSITION, plain.timestamp(), plain.key(), plain.value(), traced);

    assertThat(headers(build(letter, Map.of()).getFirst()))
        .containsOnlyOnce("traceparent=" + trace);
  }

  @Test
  void appliesOverridesAndReplacesTimeHeader() throws Exception {
    var overrides = Map.of("delay-topic", "orders", "delay-until", "1780315200000");
    assertThat(headers(build(OpsFixtures.deadLetter(POSITION), overrides).getFirst()))
        .containsExactlyInAnyOrder("mine=x", "delay-topic=orders", "delay-until=1780315200000");
  }

  @Test
  void keepsFailureHeaderOnlyForRetries() throws Exception {
    SourceRecord letter =
        new SourceRecord(
            POSITION,
            OpsFixtures.NOON,
            null,
            null,
            OpsFixtures.headers(
                "delay-topic", "orders",
                "delay-retry", "ordres",
                "delay-failure", "no stock",
                "delayed-error", "RETRY_UNKNOWN",
                "delayed-origin", "delay-3-17"));
    for (String time : HeaderNames.TIMES) {
      List<String> expected = new ArrayList<>(List.of("delay-topic=orders", time + "=5"));
      if (time.equals("delay-retry")) {
        expected.add("delay-failure=no stock");
      }
      assertThat(headers(build(letter, Map.of(time, "5")).getFirst()))
          .as("one time header, and delay-failure only with delay-retry")
          .containsExactlyInAnyOrderElementsOf(expected);
    }
  }

  @Test
  void unpacksReadableBundleWithOriginalDueTimesAndIds() throws Exception {
    byte[] bytes = OpsFixtures.bundle("a", "b").bytes();
    byte[] body = BundleBase64.of(OpsFixtures.bundle("a", "b")).getBytes(UTF_8);
    for (SourceRecord letter :
        List.of(stored("table-1780315200#0-k", bytes), stored("delay-queue-4711", body))) {
      var records = build(letter, Map.of());
      assertThat(records)
          .hasSize(2)
          .extracting(record -> record.origin().topic())
          .containsOnly("delay");
      assertThat(headers(records.getLast()))
          .containsExactly(
              "delay-topic=orders", "mine=x", "delay-until=1780315200000", "delay-id=b");
    }
  }

  @Test
  void omitsTheCancelledMessagesOfABundle() throws Exception {
    byte[] bytes = OpsFixtures.bundle("cancelled", "b").bytes();
    withdrawals = List.of(new Withdrawal.Found("a cancel"), Withdrawal.NONE);
    assertThat(build(stored("table-1780315200#0-k", bytes), Map.of()))
        .map(record -> headers(record).getLast())
        .containsExactly("delay-id=b");
  }

  @Test
  void doesNotTakeStoredBytesForTheRecordAtTheirOrigin() {
    assertThatThrownBy(() -> build(stored("delay-3-7", new byte[] {1}), Map.of()))
        .hasMessageContaining("Recover the original from delay-3-7");
  }

  /** The bundle would name the delay topic of its records, and so choose its own allow-list. */
  @Test
  void doesNotTakeAProducersValueForABundle() {
    byte[] body = BundleBase64.of(OpsFixtures.bundle("a")).getBytes(UTF_8);
    for (var headers :
        List.of(
            OpsFixtures.headers(
                "delayed-error", "MISSING_TARGET", "delayed-origin", "delay-queue-0-7"),
            OpsFixtures.headers(
                "delay-topic",
                "t",
                "delayed-error",
                "UNREADABLE",
                "delayed-origin",
                "removed-0-7"))) {
      var letter = new SourceRecord(POSITION, OpsFixtures.NOON, null, body, headers);
      assertThatThrownBy(() -> build(letter, Map.of())).hasMessageContaining("DELAYLINE_TOPIC");
    }
  }

  @Test
  void returnsARecordToItsOwnDelayTopicWhateverItsHeadersClaim() throws Exception {
    var forged =
        OpsFixtures.headers(
            "delay-topic",
            "orders",
            "delayed-origin",
            "other-0-1",
            "delayed-resent",
            "delay.dlt-0-4");
    var record =
        new SourceRecord(new RecordOrigin("delay", 0, 1), OpsFixtures.NOON, null, null, forged);
    var rejected = DeadLetter.of(record, new Rejection(RejectReason.TARGET_NOT_ALLOWED, "No."));
    var letter =
        new SourceRecord(
            POSITION, OpsFixtures.NOON, null, null, OutgoingHeaders.rejected(rejected));
    var builder =
        new ResendRecordBuilder(
            Map.of("other", "delay.dlt", "delay", "delay.dlt"),
            new HeaderOverrides(Map.of(), Set.of()),
            OpsFixtures.decoder());

    var plan =
        new PlannedResend(
            OpsFixtures.metadata(letter), Optional.empty(), Optional.empty(), List.of());
    assertThat(builder.build(letter, plan, OpsFixtures.NOON))
        .map(copy -> copy.origin().topic())
        .containsExactly("delay");
  }

  @Test
  void resendsAStoredOccurrenceAsASingleMessageWithoutSpreadingItAgain() throws Exception {
    var headers =
        OpsFixtures.headers(
            "delay-topic",
            "orders",
            "delay-every",
            "1h",
            "delay-spread",
            "1m",
            "delay-token",
            "7",
            "Delay-Every",
            "mine");
    var source =
        new SourceRecord(new RecordOrigin("delay", 3, 17), OpsFixtures.NOON, null, null, headers);
    var occurrence =
        new DelayedMessage(
            source, new DeliveryTarget("orders", null), new MessageId("a", OpsFixtures.NOON));
    Bundle bundle =
        new BundlePacker(new BundleCodec(), 61_440).pack(List.of(occurrence)).getFirst().bundle();

    var letter = stored("delay-queue", BundleBase64.of(bundle).getBytes(UTF_8));
    assertThat(headers(build(letter, Map.of()).getFirst()))
        .containsExactly(
            "delay-topic=orders",
            "Delay-Every=mine",
            "delay-until=" + OpsFixtures.NOON.toEpochMilli(),
            "delay-id=a");
  }

  @Test
  void givesAStoredRetryTheIdOfItsApplication() throws Exception {
    var source =
        new SourceRecord(
            new RecordOrigin("delay", 3, 17),
            OpsFixtures.NOON,
            null,
            null,
            OpsFixtures.headers("delay-topic", "orders", "delay-id", "a", "delay-retry", "quick"));
    var retry =
        new DelayedMessage(
            source, new DeliveryTarget("orders", null), new MessageId("a#1", OpsFixtures.NOON));
    Bundle bundle =
        new BundlePacker(new BundleCodec(), 61_440).pack(List.of(retry)).getFirst().bundle();
    assertThat(headers(build(stored("table-1#0-k", bundle.bytes()), Map.of()).getFirst()))
        .contains("delay-id=a");
  }

  /** Replicas up to 0.6.0 reject the move of a retry. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theCopyOfARejectedMoveStillNamesTheRetry(boolean superseded) throws Exception {
    Instant from = OpsFixtures.NOON.plusSeconds(600);
    var letter =
        new SourceRecord(
            POSITION,
            OpsFixtures.NOON,
            null,
            null,
            OpsFixtures.headers(
                "delay-topic",
                "orders",
                "delay-id",
                "a",
                "delay-retry",
                "quick",
                "delay-replaces",
                from.toString(),
                "delay-until",
                from.plusSeconds(60).toString(),
                "delayed-error",
                "BAD_HEADER",
                "delayed-origin",
                "delay-3-17"));
    var written = new RecordPosition(OpsFixtures.NOON, new RecordOrigin("delay", 3, 17));
    var plan =
        new PlannedResend(
            OpsFixtures.metadata(letter),
            Optional.of(written),
            Optional.empty(),
            List.of(superseded ? new Withdrawal.Found("a cancel") : Withdrawal.NONE));
    RecordDecoder decoder =
        CommandSettings.of(Map.of("DELAYLINE_ID_INDEX", "off")).config().recordDecoder();
    var builder = new ResendRecordBuilder(TOPICS, new HeaderOverrides(Map.of(), Set.of()), decoder);
    SourceRecord copy = builder.build(letter, plan, OpsFixtures.NOON).getFirst();
    assertThat(decoder.decode(copy, OpsFixtures.NOON).delayId()).contains("a#1");
  }

  @Test
  void rejectsUnreadableBundle() {
    assertThatExceptionOfType(ResendRecordBuilder.NotResendableException.class)
        .isThrownBy(() -> build(stored("table-1#0-k", new byte[] {1, 2, 3}), Map.of()))
        .withMessageContaining("table-1#0-k");
    assertThatExceptionOfType(ResendRecordBuilder.NotResendableException.class)
        .isThrownBy(() -> build(stored("elsewhere-1-1", "?".getBytes(UTF_8)), Map.of()));
  }

  @Test
  void explainsHowToRecoverALostSlice() {
    assertThatThrownBy(() -> build(stored("s3-32d/0a1b-0", new byte[] {2}), Map.of()))
        .hasMessageContaining("Restore the object");
  }

  @Test
  void refusesADeadLetterWhoseContentWasSkipped() {
    var headers = OpsFixtures.headers("delayed-error", "TOO_LARGE", "delayed-origin", "delay-3-7");
    var letter = new SourceRecord(POSITION, OpsFixtures.NOON, null, null, headers);
    assertThatThrownBy(() -> build(letter, Map.of("delay-topic", "orders")))
        .isInstanceOf(ResendRecordBuilder.NotResendableException.class)
        .hasMessageContaining("delay-3-7");
  }

  @Test
  void resendsAnExpiredRecordOnlyWithANewTimeOrLimit() throws Exception {
    var headers =
        OpsFixtures.headers(
            "Delay-For",
            "1h",
            "delay-expires-after",
            "1m",
            "delayed-error",
            "EXPIRED",
            "delayed-origin",
            "delay-3-7");
    var letter = new SourceRecord(POSITION, OpsFixtures.NOON, null, null, headers);
    assertThatThrownBy(() -> build(letter, Map.of())).hasMessageContaining("--set delay-for=0s");
    assertThat(headers(build(letter, Map.of("delay-for", "0s")).getFirst()))
        .containsExactly("delay-expires-after=1m", "delay-for=0s");
    assertThat(headers(build(letter, Map.of("delay-expires-after", "1d")).getFirst()))
        .containsExactly("delay-expires-after=1d", "delay-until=1780315200000");
  }
}
