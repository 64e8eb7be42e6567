package io.delayline.relay.headers;

import static io.delayline.relay.headers.RecordDecoderFixture.ORIGIN;
import static io.delayline.relay.headers.RecordDecoderFixture.TIMESTAMP;
import static io.delayline.relay.headers.RecordDecoderFixture.accepted;
import static io.delayline.relay.headers.RecordDecoderFixture.assertRejected;
import static io.delayline.relay.headers.RecordDecoderFixture.headers;
import static io.delayline.relay.headers.RecordDecoderFixture.record;
import static io.delayline.relay.headers.RecordDecoderFixture.rejected;
import static io.delayline.relay.headers.RecordDecoderFixture.toOrders;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.relay.delivery.OutgoingHeaders;
import io.delayline.relay.intake.ConsumerRetryMetrics;
import io.delayline.runtime.MeterNames;
import io.delayline.runtime.RateLimitedLogger;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Decoding of records that a consumer submits for retry. */
class RetryPolicyResolverTest {
  /** Adds the headers that a failing consumer sets. */
  private static List<Header> failed(List<Header> received, String policy) {
    List<Header> headers = new ArrayList<>(received);
    headers.addAll(toOrders("delay-retry", policy, "delay-failure", "no stock"));
    return headers;
  }

  /** Returns the headers that the consumer receives after this many failures. */
  private static List<Header> retried(int times) {
    List<Header> received = headers("mine", "x");
    for (int i = 0; i < times; i++) {
      received = OutgoingHeaders.delivered(accepted(failed(received, "quick")));
    }
    return received;
  }

  @Test
  void eachRetryWaitsItsStepAndHasAnIdOfItsOwn() {
    DelayedMessage first = accepted(failed(retried(0), "quick"));
    DelayedMessage second = accepted(failed(retried(1), "quick"));
    assertThat(first.target().topic()).isEqualTo("orders");
    assertThat(first.due()).isEqualTo(TIMESTAMP.plusSeconds(5));
    assertThat(second.due()).as("despite its old timestamp").isEqualTo(first.due().plusSeconds(30));
    assertThat(first.id()).isNotEqualTo(second.id());
    assertThat(retried(2))
        .extracting(Header::name)
        .containsExactly(
            "mine",
            "delayed-id",
            "delayed-until",
            "delayed-origin",
            "delayed-created",
            "delayed-attempt",
            "delayed-first-failure",
            "delayed-trace");
  }

  @Test
  void rejectsAsExhaustedAfterLastStep() {
    Rejection rejection = rejected(failed(retried(2), "quick"));
    assertThat(rejection.reason()).isEqualTo(RejectReason.RETRIES_EXHAUSTED);
    assertThat(rejection.detail())
        .startsWith("The consumer of 'orders' failed again after retry 2, and policy quick");
    assertThat(rejection.topic()).as("default dead-letter topic").isEmpty();
    assertThat(accepted(failed(retried(2), "slow")).due())
        .as("the attempt count carries across policies")
        .isBetween(TIMESTAMP.plusSeconds(480), TIMESTAMP.plusSeconds(720));
  }

  @Test
  void sendsExhaustedRecordToPolicyDeadLetterTopic() {
    List<Header> third = failed(headers("delayed-attempt", "3"), "slow");
    assertThat(rejected(third).topic()).contains("orders.dlt");
    assertThat(rejected(headers("delay-topic", "orders.dlt", "delay-retry", "slow")).reason())
        .as("a dead-letter topic cannot be a retry target")
        .isEqualTo(RejectReason.BAD_TARGET);
  }

  @Test
  void rejectsUnknownPolicyAndListsConfiguredOnes() {
    assertRejected(
        failed(List.of(), "Quick"),
        RejectReason.RETRY_UNKNOWN,
        "delay-retry is 'Quick', which is not a configured retry policy. Define it with"
            + " DELAYLINE_RETRY_<NAME>. Configured policies: quick, slow.");
  }

  @Test
  void rejectsRetryWithoutTarget() {
    assertRejected(
        headers("delay-retry", "quick", "delayed-origin", "delay-3-17"),
        RejectReason.MISSING_TARGET,
        "The header delay-topic is missing. For a retry, set it to the topic that the failed record"
            + " was consumed from.");
  }

  @Test
  void rejectsFailureHeaderWithoutPolicy() {
    assertRejected(
        toOrders("delay-for", "5s", "delay-failure", "no stock"),
        RejectReason.BAD_HEADER,
        "delay-failure requires delay-retry. Add delay-retry with the name of a retry policy, or"
            + " remove delay-failure.");
  }

  @Test
  void retriesWhateverTheFailureHeaderHolds() {
    String notGiven = "The consumer did not say why (delay-failure).";
    assertThat(firstFailure(null)).isEqualTo(notGiven);
    assertThat(firstFailure(new byte[0])).isEqualTo(notGiven);
    assertThat(firstFailure(new byte[] {' ', '\n'})).isEqualTo(notGiven);
    assertThat(firstFailure(Arrays.copyOf("größer".getBytes(UTF_8), 5))).isEqualTo("grö\ufffd");
    assertThat(firstFailure(new byte[] {(byte) 0xFF, 0})).isEqualTo("\ufffd?");
  }

  private static String firstFailure(byte @Nullable [] failure) {
    List<Header> headers = toOrders("delay-retry", "quick");
    headers.add(new Header("delay-failure", failure));
    return OutgoingHeaders.delivered(accepted(headers)).stream()
        .filter(header -> header.name().equals("delayed-first-failure"))
        .findFirst()
        .orElseThrow()
        .text();
  }

  @Test
  void rejectsARepeatedFailureHeader() {
    assertThat(rejected(failed(headers("delay-failure", "earlier"), "quick")).detail())
        .startsWith("The header 'delay-failure' is given more than once.");
  }

  /** Two retries without a wait may be due in the same millisecond. */
  @Test
  void appendsAttemptNumberToProducerId() {
    List<Header> first = failed(headers("delay-id", "order-42"), "slow");
    List<Header> second = failed(headers("delay-id", "order-42", "delayed-attempt", "1"), "slow");
    assertThat(accepted(first).id().delayId()).isEqualTo("order-42#1");
    assertThat(accepted(second).id().delayId()).isEqualTo("order-42#2");
    assertThat(accepted(failed(List.of(), "slow")).id().delayId()).isEqualTo(ORIGIN.toString());

    assertThat(accepted(failed(headers("delay-id", "i".repeat(254)), "slow"))).isNotNull();
    assertThat(rejected(failed(headers("delay-id", "i".repeat(255)), "slow")).detail())
        .startsWith("delay-id has 255 bytes")
        .endsWith("Shorten it to at most 254 bytes.");
  }

  @Test
  void measuresBackoffFromRecordTimestamp() {
    var record = record(Instant.ofEpochMilli(-1), failed(List.of(), "quick"));
    assertThat(rejected(record).detail()).startsWith("delay-retry counts from the record's");
  }

  @Test
  void countsStepsWithoutAddingLabels() {
    var registry = new SimpleMeterRegistry();
    var metrics =
        new ConsumerRetryMetrics(
            registry,
            RecordDecoderFixture.DECODER.retryPolicies(),
            new RateLimitedLogger(() -> 0, _ -> {}));
    int labels = registry.getMeters().size();
    for (String attempt : List.of("0", "0", "1", "2", "9")) {
      decodeAndCount(metrics, failed(headers("delayed-attempt", attempt), "quick"));
    }
    decodeAndCount(metrics, failed(List.of(), "unknown"));
    decodeAndCount(metrics, toOrders("delay-for", "5s"));

    assertThat(count(registry, "1")).isEqualTo(2);
    assertThat(count(registry, "2")).isEqualTo(1);
    assertThat(count(registry, ConsumerRetryMetrics.EXHAUSTED)).isEqualTo(2);
    assertThat(registry.getMeters()).hasSize(labels).hasSize(3 + 4 + 2);
  }

  @Test
  void ignoresAnEarlierOrImpossiblePreviousDueTime() {
    for (String due : List.of("1700000000000", "9999999999999", "9".repeat(30), "soon")) {
      assertThat(accepted(failed(headers("delayed-until", due), "quick")).due())
          .isEqualTo(TIMESTAMP.plusSeconds(5));
    }
  }

  @Test
  void countsAndLogsOnlyRetriesThatArriveOverdue() {
    var registry = new SimpleMeterRegistry();
    List<String> log = new ArrayList<>();
    var metrics =
        new ConsumerRetryMetrics(
            registry,
            RecordDecoderFixture.DECODER.retryPolicies(),
            new RateLimitedLogger(() -> 0, log::add));
    Instant now = RecordDecoderFixture.NOW;
    for (int ageSeconds : List.of(0, 4, 6, 3_600)) {
      var record = record(now.minusSeconds(ageSeconds), failed(List.of(), "quick"));
      metrics.onDecoded(record, RecordDecoderFixture.DECODER.decode(record, now), now);
    }

    assertThat(registry.counter(MeterNames.OVERDUE, "policy", "quick").count()).isEqualTo(2);
    assertThat(log).singleElement().asString().contains(ORIGIN.toString(), "LogAppendTime");
  }

  private static void decodeAndCount(ConsumerRetryMetrics metrics, List<Header> headers) {
    var record = record(TIMESTAMP, headers);
    metrics.onDecoded(
        record,
        RecordDecoderFixture.DECODER.decode(record, RecordDecoderFixture.NOW),
        RecordDecoderFixture.NOW);
  }

  private static double count(SimpleMeterRegistry registry, String step) {
    return registry.counter(MeterNames.RETRIES, "policy", "quick", "step", step).count();
  }

  static Stream<UnaryOperator<Header>> frameworks() {
    return Stream.of(
        header -> new Header(header.name().toUpperCase(Locale.ROOT), header.value()),
        header -> new Header(header.name().replace('-', '_'), header.value()),
        header -> new Header(header.name().replace("delayed-a", "Delayed-A"), header.value()),
        header -> Header.of(header.name(), '"' + header.text().replace("/", "\\/") + '"'),
        header ->
            header.name().endsWith("failure")
                ? header
                : Header.of(header.name(), " '" + header.text() + "'\n"),
        header ->
            header.text().matches("\\d+")
                ? new Header(
                    header.name(),
                    ByteBuffer.allocate(8).putLong(Long.parseLong(header.text())).array())
                : header);
  }

  @ParameterizedTest
  @MethodSource("frameworks")
  void aFrameworkThatRewritesHeadersChangesNoRetry(UnaryOperator<Header> framework) {
    List<Header> received = retried(0);
    for (int i = 1; i <= 2; i++) {
      received = OutgoingHeaders.delivered(accepted(failed(received, "quick")));
      assertThat(received.subList(1, received.size()))
          .usingRecursiveComparison()
          .isEqualTo(retried(i).subList(1, 8));
      received = received.stream().map(framework).toList();
    }

    assertThat(rejected(failed(received, "quick")).reason())
        .isEqualTo(RejectReason.RETRIES_EXHAUSTED);
    List<Header> forwarded = new ArrayList<>(received);
    forwarded.addAll(headers("delay-topic", "audit", "delay-retry", "quick"));
    assertThat(attempt(forwarded)).as("on another topic").isEqualTo("1");
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = {"", "Mg==", "-1", "{\"payload\":2}"})
  void rejectsACountThatNeitherItsHeaderNorTheTraceReveals(@Nullable String count) {
    for (String name : List.of("delayed-attempt", "Delayed_Attempt")) {
      var unreadable = new Header(name, count == null ? null : count.getBytes(UTF_8));
      Rejection rejection = rejected(failed(List.of(unreadable), "quick"));

      assertThat(rejection.reason()).isEqualTo(RejectReason.BAD_HEADER);
      assertThat(rejection.detail()).contains("delayed-attempt is not a number");
    }
  }

  @Test
  void aLookAlikeIsTheUsersOwnBesideTheExactNameOrWithoutAnEarlierDelivery() {
    Header own = Header.of("Delayed-Id", "mine");
    List<Header> besideExact = new ArrayList<>(retried(1));
    besideExact.addAll(List.of(own, Header.of("Delayed-Attempt", "9")));

    assertThat(attempt(failed(besideExact, "quick"))).isEqualTo("2");
    assertThat(OutgoingHeaders.delivered(accepted(failed(besideExact, "quick")))).contains(own);
    assertThat(OutgoingHeaders.delivered(accepted(failed(List.of(own), "quick")))).contains(own);
  }

  @Test
  void aNewMessageDoesNotInheritARenamedCount() {
    var delivered =
        OutgoingHeaders.delivered(accepted(toOrders("delay-for", "5s", "Delayed-Attempt", "2")));

    assertThat(attempt(failed(delivered, "quick"))).isEqualTo("1");
  }

  private static String attempt(List<Header> headers) {
    return Header.lastText(OutgoingHeaders.delivered(accepted(headers)), "delayed-attempt")
        .orElseThrow();
  }
}
