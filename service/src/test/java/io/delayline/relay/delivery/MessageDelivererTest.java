package io.delayline.relay.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryPath;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.Header;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import io.delayline.model.SourceRecord;
import io.delayline.runtime.MeterNames;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MessageDelivererTest {
  private static final SendOutcome DENIED =
      new SendOutcome.PermanentFailure(Rejection.unauthorized("denied"));

  private final MessageDelivererFixture fixture;

  MessageDelivererTest() throws InterruptedException {
    fixture = new MessageDelivererFixture();
  }

  private double count(String meter, String... tags) {
    return fixture.registry.counter(meter, tags).count();
  }

  @Test
  void recordsAcknowledgedDeliveriesAndTheirLateness() {
    fixture.clock.advance(Duration.ofMillis(40));

    assertThat(fixture.deliver("orders")).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.emitter.written("orders")).hasSize(1);
    assertThat(count(MeterNames.DELIVERED, "way", "queue")).isEqualTo(1);
    assertThat(count(MeterNames.REDELIVERED)).isZero();
    assertThat(fixture.registry.timer(MeterNames.LATENESS).max(TimeUnit.MILLISECONDS))
        .isEqualTo(40);
    assertThat(count(MeterNames.LATE)).isZero();
    assertThat(count(MeterNames.EARLY)).isZero();
  }

  /** The times are milliseconds from the delivery. */
  @ParameterizedTest
  @CsvSource({
    "a resend,                       -1140000,      -40,    40, 0",
    "a resend that waits,            -1140000,   -30000, 30000, 1",
    "a broker clock that is ahead,   -1140000,      300,     0, 0",
    "an outage or an occurrence,       -30000, -9000000, 30000, 1",
    "a timestamp in the future,        -30000,    60000, 30000, 1"
  })
  void countsLatenessFromTheLaterOfTheDueTimeAndTheTimestamp(
      String name, long due, long written, long lateness, int late) {
    Instant now = fixture.clock.instant();
    var origin = new RecordOrigin("delay", 1, 7);
    fixture.deliver(
        new DelayedMessage(
            new SourceRecord(origin, now.plusMillis(written), null, null, List.of()),
            new DeliveryTarget("orders", null),
            new MessageId(name, now.plusMillis(due))));

    assertThat(fixture.registry.timer(MeterNames.LATENESS).max(TimeUnit.MILLISECONDS))
        .isEqualTo((double) lateness);
    assertThat(count(MeterNames.LATE)).isEqualTo(late);
  }

  @Test
  void countsPossibleDuplicates() {
    fixture.deliverer.deliver(
        MessageDelivererFixture.message("orders", null),
        DeliveryPath.HELD,
        true,
        fixture.outcomes::add);
    fixture.executor.runAll();

    assertThat(count(MeterNames.DELIVERED, "way", "held")).isEqualTo(1);
    assertThat(count(MeterNames.REDELIVERED)).isEqualTo(1);
  }

  @Test
  void deadLettersPermanentlyRejectedRecords() {
    fixture.emitter.respondWith(
        "orders",
        new SendOutcome.PermanentFailure(new Rejection(RejectReason.TARGET_REFUSED, "too large")));

    assertThat(fixture.deliver("orders")).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.rejected()).containsExactly("TARGET_REFUSED");
    assertThat(count(MeterNames.REJECTED, "reason", "TARGET_REFUSED")).isEqualTo(1);
    assertThat(count(MeterNames.DELIVERED, "way", "queue")).isZero();
    assertThat(fixture.deliver("audit")).as("circuit breakers stay closed").isNotNull();
    assertThat(fixture.emitter.attempts()).hasSize(2);
  }

  @Test
  void checksTargetRulesAgainAtDelivery() {
    for (String topic : List.of("__consumer_offsets", "delay", "delay.dlt", "payments")) {
      assertThat(fixture.deliver(topic)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    }
    assertThat(fixture.rejected())
        .containsExactly("BAD_TARGET", "BAD_TARGET", "BAD_TARGET", "TARGET_NOT_ALLOWED");
    assertThat(fixture.emitter.attempts()).isEmpty();
    assertThat(fixture.topics.lookups()).isEmpty();
  }

  private SendOutcome deliverWith(String header) {
    DelayedMessage known = MessageDelivererFixture.message("orders", null);
    var record =
        new SourceRecord(
            known.source().origin(),
            known.source().timestamp(),
            null,
            null,
            List.of(Header.of("delay-topic", "orders"), Header.of(header, "1768521600000")));
    return fixture.deliver(new DelayedMessage(record, known.target(), known.id()));
  }

  /** Also with cancellation disabled: the accepting replica has handled the replaced message. */
  @Test
  void deliversReplacementRecords() {
    assertThat(deliverWith("delay-replaces")).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.rejected()).isEmpty();
    assertThat(fixture.emitter.attempts()).hasSize(1);
  }

  /** A newer release accepted the header, and delivering would silently ignore it. */
  @Test
  void rejectsUnknownControlHeaders() {
    assertThat(deliverWith("delay-newer")).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.rejected()).containsExactly("BAD_HEADER");
    assertThat(fixture.deadLetters.letters().getFirst().rejection().detail())
        .contains("'delay-newer'");
    assertThat(fixture.emitter.attempts()).isEmpty();
  }

  @Test
  void rejectsANonexistentPartition() {
    assertThat(fixture.deliver(MessageDelivererFixture.message("orders", 2)))
        .isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.rejected()).isEmpty();

    assertThat(fixture.deliver(MessageDelivererFixture.message("orders", 3)))
        .isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.rejected()).containsExactly("BAD_PARTITION");
    assertThat(fixture.deadLetters.letters().getFirst().rejection().detail())
        .isEqualTo(
            "delay-partition is 3, but target topic 'orders' has 3 partitions. Use a value from 0"
                + " to 2.");
  }

  @Test
  void retriesAnUnauthorizedTopicWithoutSendingUntilTheGracePeriodEnds() {
    fixture.topics.create("orders-hidden", TopicMetadataLookup.UNAUTHORIZED);
    DelayedMessage message = MessageDelivererFixture.message("orders-hidden", 1_000);
    assertThat(fixture.deliver(message)).isInstanceOf(SendOutcome.Retriable.class);
    assertThat(fixture.deliverer.knownRetriableFailure(message)).isPresent();
    fixture.clock.advance(MessageDelivererFixture.GRACE.minusMillis(1));
    assertThat(fixture.deliver(message)).isInstanceOf(SendOutcome.Retriable.class);
    fixture.clock.advance(Duration.ofMillis(1));

    for (int i = 0; i < 3; i++) {
      assertThat(fixture.deliver(message)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    }
    assertThat(fixture.rejected())
        .containsExactly("TARGET_REFUSED", "TARGET_REFUSED", "TARGET_REFUSED");
    assertThat(fixture.deadLetters.letters().getFirst().rejection().detail())
        .isEqualTo(
            "Delayline is not authorized to write to target topic 'orders-hidden', and waited 300 s"
                + " for permission. Grant it Describe and Write, and send the record again.");
    assertThat(fixture.emitter.attempts()).as("its producer would block").isEmpty();
    assertThat(fixture.topics.lookups()).as("two lookups and three confirmations").hasSize(5);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3_600})
  void deliversAfterOneDeniedSend(int secondsLate) {
    fixture.clock.advance(Duration.ofSeconds(secondsLate));
    for (int denials = 0; denials < 2; denials++) {
      fixture.emitter.respondWith("orders", DENIED);
      assertThat(fixture.deliver("orders"))
          .isInstanceOfSatisfying(
              SendOutcome.Retriable.class, later -> assertThat(later.unknown()).isFalse());
      fixture.emitter.respondWith("orders", SendOutcome.ACKNOWLEDGED);
      fixture.clock.advance(Duration.ofSeconds(30));

      assertThat(fixture.deliver("orders")).isEqualTo(SendOutcome.ACKNOWLEDGED);
    }
    assertThat(fixture.rejected()).isEmpty();
  }

  /** Another replica has delivered the first record, so this one saw no acknowledgement. */
  @Test
  void doesNotTakeTwoBriefDenialsForALongOne() {
    fixture.emitter.respondWith("orders", DENIED);
    for (int denials = 0; denials < 2; denials++) {
      fixture.clock.advance(Duration.ofHours(1));
      assertThat(fixture.deliver("orders")).isInstanceOf(SendOutcome.Retriable.class);
    }
    assertThat(fixture.rejected()).isEmpty();
  }

  @Test
  void retriesDeniedSendsUntilTheGracePeriodEnds() {
    fixture.emitter.respondWith("orders", DENIED);
    for (int i = 0; i < 10; i++) {
      assertThat(fixture.deliver("orders")).isInstanceOf(SendOutcome.Retriable.class);
    }
    assertThat(fixture.emitter.attempts()).as("the denial is cached").hasSize(1);
    assertThat(fixture.deliver("audit")).isEqualTo(SendOutcome.ACKNOWLEDGED);
    fixture.clock.advance(MessageDelivererFixture.GRACE);

    assertThat(fixture.deliver("orders")).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.deliver("orders")).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.rejected()).containsExactly("TARGET_REFUSED", "TARGET_REFUSED");
  }

  /** After Describe permission is revoked, the producer would block on every record. */
  @Test
  void refreshesMetadataAfterADenial() {
    fixture.deliver("orders");
    fixture.topics.create("orders", TopicMetadataLookup.UNAUTHORIZED);
    fixture.emitter.respondWith("orders", DENIED);

    for (int i = 0; i < 10; i++) {
      assertThat(fixture.deliver("orders")).isInstanceOf(SendOutcome.Retriable.class);
      fixture.clock.advance(TargetStatusCache.RECHECK);
    }
    assertThat(fixture.emitter.attempts()).as("one success and one denial").hasSize(2);
  }

  /** A send may block, and the timer, producer and receiver threads serve all other records. */
  @Test
  void neverSendsDeadLettersOnTheCallingThread() {
    fixture.topics.create("orders-hidden", TopicMetadataLookup.UNAUTHORIZED);
    fixture.emitter.respondWith(
        "audit",
        new SendOutcome.PermanentFailure(new Rejection(RejectReason.TARGET_REFUSED, "too large")));
    fixture.deliver("orders-hidden");
    fixture.outcomes.clear();
    fixture.clock.advance(MessageDelivererFixture.GRACE);
    List<DelayedMessage> rejected =
        List.of(
            MessageDelivererFixture.message("payments", null), // not allowed
            MessageDelivererFixture.message("orders", 3), // no such partition
            MessageDelivererFixture.message("orders-eu", null), // no such topic
            MessageDelivererFixture.message("orders-hidden", null),
            MessageDelivererFixture.message("audit", null)); // rejected by the broker
    rejected.forEach(fixture::deliver); // now all targets are known
    for (DelayedMessage message : rejected) {
      int before = fixture.deadLetters.attempts();
      fixture.deliverer.deliver(message, DeliveryPath.HELD, false, fixture.outcomes::add);
      assertThat(fixture.deadLetters.attempts()).as(message.target().topic()).isEqualTo(before);

      fixture.executor.runAll();
      assertThat(fixture.deadLetters.attempts()).isEqualTo(before + 1);
    }
    assertThat(fixture.outcomes).hasSize(10).containsOnly(SendOutcome.ACKNOWLEDGED);
  }

  @Test
  void retriesAMissingTargetUntilTheGracePeriodEnds() {
    fixture.clock.advance(MessageDelivererFixture.GRACE.minusMillis(1));
    assertThat(fixture.deliver("orders-eu")).isInstanceOf(SendOutcome.Retriable.class);
    assertThat(fixture.rejected()).isEmpty();

    fixture.clock.advance(Duration.ofMillis(1));
    assertThat(fixture.deliver("orders-eu")).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.rejected()).containsExactly("TARGET_UNKNOWN");
    assertThat(fixture.deadLetters.letters().getFirst().rejection().detail())
        .isEqualTo(
            "Target topic 'orders-eu' was not created within 300 s. Create it and send the record"
                + " again.");
  }

  @Test
  void countsGraceFromTheTimestampOfAnOverdueRecord() {
    DelayedMessage noon = MessageDelivererFixture.message("orders-eu", null);
    var written = noon.source().timestamp();
    var overdue =
        new DelayedMessage(
            noon.source(), noon.target(), new MessageId("x", written.minusSeconds(86_400)));

    assertThat(fixture.deliver(overdue)).isInstanceOf(SendOutcome.Retriable.class);
  }

  @Test
  void deliversOnceAMissingTargetIsCreated() {
    assertThat(fixture.deliver("orders-eu")).isInstanceOf(SendOutcome.Retriable.class);
    fixture.topics.create("orders-eu", 1);
    fixture.clock.advance(TargetStatusCache.RECHECK);

    assertThat(fixture.deliver("orders-eu")).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.emitter.written("orders-eu")).hasSize(1);
  }

  @Test
  void reportsAMetadataFailureAsRetriableAndNotApplied() {
    fixture.topics.reachable(false);

    assertThat(fixture.deliver("orders"))
        .isInstanceOfSatisfying(
            SendOutcome.Retriable.class, later -> assertThat(later.unknown()).isFalse());
    assertThat(fixture.emitter.attempts()).isEmpty();
  }

  @Test
  void keepsRecordsThatTheDeadLetterTopicRejects() {
    fixture.deadLetters.respondOnceWith(
        new SendOutcome.PermanentFailure(
            new Rejection(RejectReason.TARGET_REFUSED, "larger than max.message")));
    assertThat(fixture.deliver("payments"))
        .isInstanceOfSatisfying(
            SendOutcome.Retriable.class,
            later -> assertThat(later.cause()).contains("larger than max.message"));

    fixture.deadLetters.respondOnceWith(SendOutcome.unknownOutcome("no response"));
    assertThat(fixture.deliver("payments"))
        .isEqualTo(
            SendOutcome.unknownOutcome("no response")
                .withDeadLetterFault("delay.dlt UNAVAILABLE TARGET_NOT_ALLOWED false"));
    assertThat(count(MeterNames.REJECTED, "reason", "TARGET_NOT_ALLOWED")).isZero();

    assertThat(fixture.deliver("payments")).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(count(MeterNames.REJECTED, "reason", "TARGET_NOT_ALLOWED")).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {TopicMetadataLookup.MISSING, TopicMetadataLookup.UNAUTHORIZED, 1})
  void neverRejectsByCachedMetadata(int cachedPartitions) {
    fixture.topics.create("orders", cachedPartitions);
    fixture.deliver(MessageDelivererFixture.message("orders", 0));
    fixture.clock.advance(MessageDelivererFixture.GRACE);
    fixture.deliver(MessageDelivererFixture.message("orders", 1));
    assertThat(fixture.rejected()).hasSize(1);
    int written = fixture.emitter.written("orders").size();

    fixture.topics.create("orders", 2);
    fixture.deliver(MessageDelivererFixture.message("orders", 1));
    assertThat(fixture.emitter.written("orders")).hasSize(written + 1);
  }
}
