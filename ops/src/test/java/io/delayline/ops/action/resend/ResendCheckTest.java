package io.delayline.ops.action.resend;

import static io.delayline.ops.OpsFixtures.NOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.model.DeadLetter;
import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.ops.OpsFixtures;
import io.delayline.ops.action.resend.ResendRecordBuilder.NotResendableException;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.ops.fact.deadletter.RejectedRecord;
import io.delayline.ops.fact.settings.CommandSettings;
import io.delayline.ops.fact.topic.RejectionForecast;
import io.delayline.ops.source.TopicFacts;
import io.delayline.order.RecordPosition;
import io.delayline.relay.delivery.OutgoingHeaders;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A record is written at noon, rejected three hours later, and resent after another hour. */
class ResendCheckTest {
  private static final Instant REJECTED = NOON.plus(Duration.ofHours(3));
  private static final Instant NOW = NOON.plus(Duration.ofHours(4));
  private static final Map<String, TopicFacts> TOPICS =
      Map.of(
          "missing", new TopicFacts(true, 0, Map.of()),
          "compacted", new TopicFacts(false, 2, Map.of("cleanup.policy", "compact,delete")),
          "small", new TopicFacts(false, 2, Map.of("max.message.bytes", "100")));

  private final CommandSettings own =
      CommandSettings.of(
          Map.of(
              "DELAYLINE_KAFKA_BOOTSTRAP_SERVERS",
              "127.0.0.1:1",
              "DELAYLINE_RETRY_SLOW",
              "1h 2h; jitter=20%",
              "DELAYLINE_TOPIC_TARGETS",
              "delay=orders,audit,missing,compacted,small"));
  private final Map<String, TopicFacts> topics = new HashMap<>(TOPICS);
  private boolean originalIsReadable = true;

  /** Parses "name=value" pairs, separated by spaces. The default target is orders. */
  private static SourceRecord original(String headers) {
    String all = headers.contains("delay-topic") ? headers : "delay-topic=orders " + headers;
    return new SourceRecord(
        new RecordOrigin("delay", 3, 17),
        NOON,
        null,
        new byte[1],
        OpsFixtures.headers(all.split("[ =]", -1)));
  }

  /** "name=value" sets a header, and "name" removes it. */
  private static HeaderOverrides overrides(String changes) {
    Map<String, String> set = new HashMap<>();
    List<String> all = Arrays.asList(changes.split(" ", -1));
    all.stream()
        .filter(change -> change.contains("="))
        .map(change -> change.split("=", 2))
        .forEach(pair -> set.put(pair[0], pair[1]));
    return new HeaderOverrides(set, Set.copyOf(all));
  }

  private Instant resend(RejectReason code, String headers, String changes)
      throws NotResendableException {
    SourceRecord original = original(headers);
    var rejected = OutgoingHeaders.rejected(DeadLetter.of(original, new Rejection(code, "No.")));
    if (!originalIsReadable) {
      rejected.removeLast(); // Up to 0.8.0, a message's dead letter has no timestamp.
    }
    var letter =
        new SourceRecord(
            new RecordOrigin("delay.dlt", 0, 0), REJECTED, null, original.value(), rejected);
    DeadLetterMetadata metadata = OpsFixtures.metadata(letter);
    var originals =
        PositionLookup.bestEffort(
            _ -> {
              if (!originalIsReadable) {
                throw new ServiceUnavailableException("Not authorized");
              }
              return Optional.of(original);
            },
            Set.of("delay"));
    var timestamp =
        originals.findAll(List.of(metadata)).values().stream()
            .map(RecordPosition::timestamp)
            .findFirst();
    var check =
        new ResendCheck(
            _ -> Optional.of(letter),
            new ResendRecordBuilder(
                Map.of("delay", "delay.dlt"), overrides(changes), own.config().recordDecoder()),
            new RejectionForecast(
                OpsFixtures.sharedSettings(own.values()),
                own.kafka(),
                name -> topics.getOrDefault(name, new TopicFacts(false, 2, Map.of()))),
            _ -> {});
    return check
        .dueTimes(
            new PlannedResend(metadata, Optional.empty(), timestamp, List.of()), NOW.plusNanos(1))
        .getFirst();
  }

  private Instant due(String headers) {
    return OpsFixtures.sharedSettings(own.values())
        .decode(original(headers))
        .messageToDeliver()
        .orElseThrow()
        .due();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "delay-for=1h",
        "Delay_For=1h",
        "delay-level=17",
        "delay-for=1h delay-spread=1h",
        "delay-for=1h delay-spread=1h delay-id=a",
        "delay-until=2026-06-01T13:00:00Z delay-spread=1h",
        "delay-for=1h delay-expires-after=1d",
        "delay-retry=slow delay-failure=boom",
        "delay-retry=slow delayed-attempt=1 delay-id=a"
      })
  void aRecordThatFailedAtDeliveryKeepsItsDueTime(String headers) throws Exception {
    for (var code :
        List.of(
            RejectReason.TARGET_UNKNOWN, RejectReason.TARGET_REFUSED, RejectReason.BAD_PARTITION)) {
      originalIsReadable = true;
      assertThat(resend(code, headers, "")).isEqualTo(due(headers));
      assertThat(resend(code, headers, "delay-topic=audit")).isEqualTo(due(headers));
      originalIsReadable = false;
      assertThat(resend(code, headers, "")).isBetween(due(headers), REJECTED);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "BAD_HEADER,     delay-for=2d delay-reason=x,     delay-reason",
    "BAD_PARTITION,  delay-for=2d delay-partition=eu, delay-partition",
    "AMBIGUOUS_TIME, delay-for=2d delay-until=1,      delay-until",
    "BAD_TIME,       delay-for=2d delay-spread=9d,    delay-spread",
    "BAD_TARGET,     delay-for=2d delay-topic=delay,  delay-topic=orders"
  })
  void aRecordThatFailedAtIntakeWaitsForTheRestOfItsDelay(
      RejectReason code, String headers, String changes) throws Exception {
    assertThat(resend(code, headers, changes)).isEqualTo(NOON.plus(Duration.ofDays(2)));
    originalIsReadable = false;
    assertThat(resend(code, headers, changes)).isEqualTo(REJECTED.plus(Duration.ofDays(2)));
  }

  @Test
  void aNewDelayCountsFromNowAndANewSpreadFromTheOriginalTime() throws Exception {
    var code = RejectReason.TARGET_UNKNOWN;
    assertThat(resend(code, "delay-for=1h", "delay-for=1m")).isEqualTo(NOW.plusSeconds(60));
    assertThat(resend(code, "delay-for=1h delay-spread=1h delay-id=a", "delay-spread=1d"))
        .isEqualTo(due("delay-for=1h delay-spread=1d delay-id=a"));
  }

  @ParameterizedTest
  @CsvSource({
    "delay-reason=x,                      BAD_HEADER,         '',                    delay-reason",
    "delay-topic=missing,                 TARGET_UNKNOWN,     '',                   "
        + " delay-topic=orders",
    "delay-topic=secret,                  TARGET_NOT_ALLOWED, '',                   "
        + " delay-topic=orders",
    "delay-topic=compacted,               TARGET_REFUSED,     '',                   "
        + " delay-topic=orders",
    "delay-topic=small,                   TARGET_REFUSED,     '',                   "
        + " delay-topic=orders",
    "delay-expires-after=1h,              EXPIRED,            '',                   "
        + " delay-expires-after",
    "delay-partition=2,                   BAD_PARTITION,      delay-topic=orders,   "
        + " delay-topic=audit",
    "Delay-Partition=2,                   BAD_PARTITION,      '',                   "
        + " delay-partition",
    "Delay-Partition=2,                   BAD_PARTITION,      '',                   "
        + " Delay-Partition",
    "delay-partition=2 Delay-Partition=2, BAD_PARTITION,      '',                   "
        + " delay-topic=audit",
    "mine=x,                              BAD_PARTITION,      delay-topic=audit delay-partition=2,"
        + " mine"
  })
  void refusesWhatTheRelayWouldRejectAgain(String header, String code, String useless, String fix)
      throws Exception {
    String headers = "delay-for=1h " + header;
    assertThatThrownBy(() -> resend(RejectReason.TARGET_REFUSED, headers, useless))
        .hasMessageStartingWith("The relay would reject it with " + code);
    assertThat(resend(RejectReason.TARGET_REFUSED, headers, fix)).isBefore(NOW);
  }

  @ParameterizedTest
  @ValueSource(strings = {"delay-cancel=false", "delay-replaces=null", "delay-every=null"})
  void anEmptyColumnOfAnOutboxMakesNoRequest(String column) throws Exception {
    String headers = "delay-for=1h delay-id=a " + column;
    assertThat(RejectedRecord.of(original(headers)).isRequest()).isFalse();
    assertThat(resend(RejectReason.TARGET_REFUSED, headers, "")).isEqualTo(due("delay-for=1h"));
  }

  /** Release 0.9.0 rejected such a cancel. */
  @Test
  void resendsACancelWithoutTheDefaultOfAReplacesColumn() {
    SourceRecord cancel = original("delay-id=a delay-cancel=true delay-replaces=any");

    assertThat(overrides("").applyTo(cancel.headers()))
        .extracting(Header::name)
        .contains("delay-cancel")
        .doesNotContain("delay-replaces");
  }

  @Test
  void refusesWhatTheDelayTopicCannotTake() {
    topics.put("delay", TOPICS.get("small"));
    assertThatThrownBy(() -> resend(RejectReason.TARGET_UNKNOWN, "delay-for=1h", ""))
        .hasMessageContaining("too large for topic delay");
  }

  @Test
  void anExpiredRecordIsResentWithoutItsLimit() throws Exception {
    assertThat(
            resend(
                RejectReason.EXPIRED, "delay-for=1h delay-expires-after=1m", "delay-expires-after"))
        .isEqualTo(due("delay-for=1h"));
  }

  @Test
  void aHeaderCannotBeSetAndUnset() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> overrides("delay-id=a delay-id"))
        .withMessageContaining("both set and unset");
  }

  @Test
  void saysWhenTheMessagesArrive() {
    assertThat(ResendDueTimes.of(List.of(NOW, NOON, REJECTED), NOON).describe())
        .isEqualTo(
            "1 message is already due, and will arrive at once. 2 messages are due from"
                + " 2026-06-01T15:00:00Z to 2026-06-01T16:00:00Z.");
    assertThat(ResendDueTimes.of(List.of(NOW), NOON).describe())
        .isEqualTo("1 message is due at 2026-06-01T16:00:00Z.");
    assertThat(ResendDueTimes.of(List.of(), NOON).describe()).isEmpty();
  }
}
