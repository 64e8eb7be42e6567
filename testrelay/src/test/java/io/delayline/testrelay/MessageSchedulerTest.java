package io.delayline.testrelay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.delayline.config.ConfigReader;
import io.delayline.feature.events.FakeEventSink;
import io.delayline.feature.events.LifecycleEvent;
import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import io.delayline.model.SourceRecord;
import io.delayline.ops.action.purge.PurgeEditor;
import io.delayline.ops.fact.topic.PurgeRange;
import io.delayline.relay.delivery.FakeDeadLetterSink;
import io.delayline.relay.delivery.FakeEmitter;
import io.delayline.relay.delivery.FakeTopicMetadata;
import io.delayline.runtime.RateLimitedLogger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MessageSchedulerTest {
  private static final Instant START = Instant.parse("2026-03-01T10:00:00.400Z");
  private static final Instant DUE = START.plus(Duration.ofDays(3));
  private static final Map<String, String> SETTINGS =
      Map.of(
          "DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", "127.0.0.1:1",
          "DELAYLINE_CANCEL_MAX_WAIT", "6h",
          "DELAYLINE_EVENTS_TOPIC", "events",
          "DELAYLINE_HISTORY", "on",
          "DELAYLINE_RETRY_SLOW", "3d",
          "DELAYLINE_MAX_IN_FLIGHT_BYTES", "8000000");

  private Instant now = START;
  private int partition;
  private long offset;
  private final FakeEmitter emitter = new FakeEmitter(() -> now);
  private final FakeDeadLetterSink deadLetters = new FakeDeadLetterSink();
  private final FakeEventSink events = new FakeEventSink();
  private final FakeTopicMetadata topics = new FakeTopicMetadata();
  private final MessageScheduler scheduler =
      new MessageScheduler(
          new ConfigReader(1L << 30, _ -> Optional.empty()).read(SETTINGS),
          new OutputPorts(emitter, deadLetters, events, topics),
          new RateLimitedLogger(() -> 0, _ -> {}));

  MessageSchedulerTest() {
    topics.create("orders", 1);
  }

  @Test
  void deliversAtTheDueMillisecondAndNotBefore() {
    send("a", "topic=orders", "for=3d");
    runUntil(DUE.minusMillis(1));
    assertThat(delivered()).isEmpty();

    runUntil(DUE);
    assertThat(delivered()).containsExactly("a");
  }

  @Test
  void ordersByOffsetUntilTheTopicIsRecreated() {
    String until = "until=" + DUE.toEpochMilli();
    send(now.plusSeconds(5), "fast", "topic=orders", "id=a", until);
    send("", "topic=orders", "id=a", "cancel=true");
    send(now.minusSeconds(3_600), "slow", "topic=orders", "id=a", until);
    send("old topic", "topic=orders", "id=b", "for=1h");
    runUntil(START.plusSeconds(60));
    offset = 0;
    send("", "topic=orders", "id=b", "cancel=true");
    runUntil(DUE);

    assertThat(delivered()).containsExactly("slow");
  }

  @Test
  void dropsARepeatOfACancelledMessageAndDeliversAnUndoAfterTenSeconds() {
    for (String id : List.of("repeat", "undo")) {
      send(id, "topic=orders", "id=" + id, "until=" + DUE);
      send("", "topic=orders", "id=" + id, "cancel=true");
    }
    runUntil(DUE.plusSeconds(60));
    send("repeat", "topic=orders", "id=repeat", "until=" + DUE);
    send("", "topic=orders", "id=repeat", "cancel=true");
    send("undo", "topic=orders", "id=undo", "until=" + DUE);
    runUntil(DUE.plusSeconds(70));

    assertThat(delivered()).containsExactly("undo");
    assertThat(results()).containsExactly("repeat cancelled", "undo cancelled", "repeat cancelled");
  }

  @Test
  void cancelsByIdAMessageWhoseClockIsAheadByMoreThanItsDelay() {
    String until = "until=" + START.plusSeconds(60).toEpochMilli();
    send(now.plusSeconds(7_200), "fast", "topic=orders", "id=a", until);
    send("", "topic=orders", "id=a", "cancel=true");
    runUntil(DUE);

    assertThat(delivered()).isEmpty();
    assertThat(results()).containsExactly("a cancelled");
  }

  @Test
  void deliversByDueTimeThenInTheOrderOfReadingAndExpiresNothing() {
    var random = new Random(1);
    List<Integer> minutes = random.ints(2_500, 1, 500).boxed().toList();
    for (int i = 0; i < minutes.size(); i++) {
      String value = "%03d %04d".formatted(minutes.get(i), i);
      send(value, "topic=orders", "for=" + minutes.get(i) + "m", "expires-after=1ms");
    }
    runUntil(DUE);

    assertThat(delivered()).hasSize(minutes.size()).isSorted();
    assertThat(topics.lookups()).containsExactly("orders");
    assertThat(events.events())
        .filteredOn(event -> event.kind() == LifecycleEvent.EventType.DELIVERED)
        .hasSize(minutes.size())
        .allMatch(event -> event.time("at").equals(event.time("due")));
  }

  @Test
  void expiresAMessageThatIsOverdueWhenItIsRead() {
    send("a", "topic=orders", "until=" + START.minusSeconds(61), "expires-after=1m");

    assertThat(rejected()).containsExactly("a EXPIRED");
  }

  @Test
  void cancelsUntilTheWindowBegins() {
    Stream.of("a", "b", "c", "d").forEach(id -> send(id, "topic=orders", "id=" + id, "for=3d"));
    runUntil(DUE.minusMillis(10_001));
    send("", "topic=orders", "id=a", "cancel=true", "until=" + DUE);
    send("", "topic=orders", "id=b", "cancel=true");
    runUntil(DUE.minusSeconds(10));
    send("", "topic=orders", "id=c", "cancel=true", "until=" + DUE);
    send("", "topic=orders", "id=d", "cancel=true");
    runUntil(DUE);

    assertThat(delivered()).containsExactly("c", "d");
    assertThat(results()).containsExactly("a cancelled", "b cancelled", "c too-late", "d too-late");
  }

  @Test
  void appliesTimelyRequestsThatAreReadAfterTheDueTime() {
    Instant due = START.plusSeconds(30);
    Stream.of("a", "b", "c", "kept").forEach(id -> send(id, "topic=orders", "id=" + id, "for=30s"));
    send("series", "topic=orders", "id=s", "every=30s");
    send("no id", "topic=orders", "for=40s");
    scheduler.setReadUpTo(START);

    runUntil(START.plusSeconds(600));
    assertThat(delivered()).containsExactly("no id");

    send(START, "", "topic=orders", "id=a", "cancel=true");
    send(START, "", "topic=orders", "id=b", "cancel=true", "until=" + due);
    send(START, "c2", "topic=orders", "id=c", "for=1m", "replaces=any");
    send(START, "", "topic=orders", "id=s", "cancel=true");
    scheduler.setReadUpTo(now);
    runUntil(now);

    assertThat(delivered()).containsExactly("no id", "kept", "c2");
    assertThat(results()).endsWith("a cancelled", "b cancelled", "c moved", "s stopped");
  }

  @Test
  void deliversOnlyTheLastVersionOfATimeoutInABacklog() {
    scheduler.setReadUpTo(START);
    runUntil(START.plusSeconds(600));

    send(START, "0", "topic=orders", "id=a", "for=1m");
    for (int i = 1; i <= 5; i++) {
      send(START.plusSeconds(20L * i), "" + i, "topic=orders", "id=a", "for=1m", "replaces=any");
    }
    scheduler.setReadUpTo(now);
    runUntil(now);

    assertThat(delivered()).containsExactly("5");
    assertThat(results()).hasSize(5).containsOnly("a moved");
  }

  @Test
  void cancelsAnOverdueMessageThatIsReadAfterItsRequestInAnotherPartition() {
    scheduler.setReadUpTo(START);
    runUntil(START.plusSeconds(600));

    send(START.plusSeconds(3), "", "topic=orders", "id=a", "cancel=true");
    partition = 1;
    send(START, "a", "topic=orders", "id=a", "for=1m");
    scheduler.setReadUpTo(now);
    runUntil(now);

    assertThat(delivered()).isEmpty();
    assertThat(results()).endsWith("a cancelled");
  }

  @Test
  void waitsForUnreadRequestsNoLongerThanTheLongestWait() {
    send("a", "topic=orders", "id=a", "for=3d");
    scheduler.setReadUpTo(START);

    runUntil(DUE.plus(Duration.ofHours(6)).minusMillis(1));
    assertThat(delivered()).isEmpty();
    runUntil(now.plusMillis(1));
    send(START, "", "topic=orders", "id=a", "cancel=true");

    assertThat(delivered()).containsExactly("a");
    assertThat(results()).containsExactly("a too-late");
  }

  @Test
  void aCancelWithAQuotedIdStopsTheMessageWithThePlainId() {
    Stream.of("a", "b").forEach(id -> send(id, "topic=orders", "id=" + id, "for=3d"));
    send("", "topic=\"orders\"", "id=\"a\"", "until=null", "cancel=true");
    runUntil(DUE);

    assertThat(delivered()).containsExactly("b");
  }

  @Test
  void schedulesAReplacementEvenIfItIsTooLateToCancel() {
    send("a1", "topic=orders", "id=a", "for=3d");
    send("b1", "topic=orders", "id=b", "for=3d");
    send("a2", "topic=orders", "id=a", "for=4d", "replaces=any");
    runUntil(DUE.minusSeconds(10));
    send("b2", "topic=orders", "id=b", "for=1h", "replaces=" + DUE);
    runUntil(DUE.plus(Duration.ofDays(1)));

    assertThat(delivered()).containsExactly("b1", "b2", "a2");
    assertThat(results()).containsExactly("a moved", "b too-late");
  }

  @Test
  void waitsForAMissingTargetUntilTheGracePeriodEnds() {
    send("created", "topic=later", "for=3d");
    send("unknown", "topic=never", "for=3d", "expires-after=6m");
    send("expired", "topic=never", "for=3d", "expires-after=4m");
    runUntil(DUE.plusSeconds(239));
    assertThat(scheduler.awaitedTargets()).containsExactly("later", "never");
    assertThat(rejected()).isEmpty();

    topics.create("later", 1);
    scheduler.scheduleRetries(now);
    runUntil(DUE.plus(Duration.ofDays(1)));

    assertThat(delivered()).containsExactly("created");
    assertThat(rejected()).containsExactly("unknown TARGET_UNKNOWN", "expired EXPIRED");
    assertThat(scheduler.awaitedTargets()).isEmpty();
  }

  @Test
  void waitsForPermissionUntilTheGracePeriodEnds() {
    topics.create("hidden", FakeTopicMetadata.UNAUTHORIZED);
    emitter.respondWith("orders", new SendOutcome.PermanentFailure(Rejection.unauthorized("no")));
    send("lookup", "topic=hidden", "for=3d");
    send("write", "topic=orders", "for=3d");
    runUntil(DUE.plusSeconds(299));
    assertThat(scheduler.awaitedTargets()).containsExactly("hidden", "orders");

    runUntil(DUE.plusSeconds(300));

    assertThat(rejected()).containsExactly("lookup TARGET_REFUSED", "write TARGET_REFUSED");
    assertThat(scheduler.failure()).isEmpty();
  }

  @Test
  void repeatsAFailedSendWithoutExpiringIt() {
    emitter.respondOnceWith("orders", SendOutcome.notApplied("no leader"));
    deadLetters.respondOnceWith(SendOutcome.notApplied("no leader"));
    send("a", "topic=orders", "for=1s", "expires-after=1s");
    send("b", "topic=orders");
    runUntil(DUE);
    assertThat(scheduler.failure())
        .hasValueSatisfying(text -> assertThat(text).contains("2 of", "no leader"));

    scheduler.scheduleRetries(now);
    runUntil(now);

    assertThat(scheduler.failure()).isEmpty();
    assertThat(delivered()).containsExactly("a");
    assertThat(rejected()).containsExactly("b MISSING_TIME");
  }

  @Test
  void asksAnUnreachableClusterOnlyOnceForAllDueMessages() {
    Stream.of("a", "b", "c").forEach(value -> send(value, "topic=orders", "for=1s"));
    topics.reachable(false);
    runUntil(DUE);

    assertThat(topics.lookups()).hasSize(1);
    assertThat(scheduler.failure()).hasValueSatisfying(text -> assertThat(text).contains("3 of"));
  }

  @Test
  void isFullOnlyWhileTheWaitingMessagesExceedTheLimit() {
    String large = "x".repeat(1_000_000);
    for (int i = 0; i < 8; i++) {
      assertThat(scheduler.isFull()).isFalse();
      send(large, "topic=orders", "for=3d");
    }
    assertThat(scheduler.isFull()).isTrue();

    runUntil(DUE);
    assertThat(scheduler.isFull()).isFalse();
  }

  @Test
  void deliversASpreadMessageAtItsOffsetAndCancelsByThatTime() {
    send("kept", "topic=orders", "id=order-7", "for=3d", "spread=1h");
    send("cancelled", "topic=orders", "id=order-8", "for=3d", "spread=1h");
    send("", "topic=orders", "id=order-8", "cancel=true", "until=" + DUE.plusSeconds(2376));
    runUntil(DUE.plusSeconds(1865).minusMillis(1));
    assertThat(delivered()).isEmpty();

    runUntil(DUE.plusSeconds(3600));
    assertThat(delivered()).containsExactly("kept");
  }

  @Test
  void deliversEveryOccurrenceThatARunPassesInOrder() {
    send("a", "topic=orders", "id=a", "every=1m", "expires-after=1ms");
    send("b", "topic=orders", "id=b", "every=2m", "for=1m");
    send("c", "topic=orders", "id=c", "for=3m");
    runUntil(DUE);

    assertThat(timeline())
        .startsWith("a 60", "b 60", "a 120", "a 180", "b 180", "c 180", "a 240")
        .endsWith("a 259200")
        .hasSize(4320 + 2160 + 1)
        .doesNotHaveDuplicates();
    assertThat(emitter.delivered()).map(emission -> emission.message().due()).isSorted();
    assertThat(rejected()).isEmpty();
    assertThat(scheduler.isFull()).isFalse();
  }

  @Test
  void replacesSkipsAndStopsASeries() {
    send("old", "topic=orders", "id=a", "every=1m", "until=" + START);
    runUntil(START.plusSeconds(60));
    send("new", "topic=orders", "id=a", "every=1m", "until=" + START);
    send("", "topic=orders", "id=a", "cancel=true", "until=" + START.plusSeconds(180));
    runUntil(START.plusSeconds(250));
    send("", "topic=orders", "id=a", "cancel=true");
    runUntil(DUE);

    assertThat(timeline()).containsExactly("old 0", "old 60", "new 120", "new 240");
    assertThat(results()).containsExactly("a not-found", "a stopped", "a cancelled", "a stopped");
    assertThat(events.events().getLast().time("lastDue")).contains(START.plusSeconds(250));
  }

  @Test
  void reportsTheEndAfterTheLastOccurrence() {
    send("a", "topic=orders", "id=a", "every=1m", "ends=" + START.plusSeconds(180));
    runUntil(DUE);

    assertThat(timeline()).containsExactly("a 60", "a 120");
    assertThat(events.events().getLast().properties()).containsEntry("reason", "finished");
    assertThat(results()).containsExactly("a not-found", "a ended");
  }

  @Test
  void aPurgeEndsASeries() {
    send("a", "topic=orders", "id=a", "every=1m");
    runUntil(START.plusSeconds(90));
    new PurgeEditor(scheduler.purges(), () -> now, Duration.ofDays(400))
        .add(PurgeRange.parse("orders", "1h", "1s", now));
    runUntil(DUE);

    assertThat(timeline()).containsExactly("a 60");
    assertThat(results()).containsExactly("a not-found", "a purged", "a ended");
  }

  @Test
  void continuesASeriesAfterRejectedOccurrences() {
    send("a", "topic=later", "id=a", "every=5m");
    runUntil(START.plusSeconds(1000));
    topics.create("later", 1);
    scheduler.scheduleRetries(now);
    runUntil(START.plusSeconds(1200));

    assertThat(rejected()).containsExactly("a TARGET_UNKNOWN", "a TARGET_UNKNOWN");
    assertThat(deadLetters.letters().getFirst().headers())
        .map(Header::name)
        .contains("delay-until")
        .doesNotContain("delay-every", "delay-token");
    assertThat(timeline()).containsExactly("a 900", "a 1200");
  }

  @Test
  void holdsASeriesBackWhileSendsFailAndLosesNoOccurrence() {
    send("a", "topic=orders", "id=a", "every=30s");
    topics.reachable(false);
    runUntil(DUE);
    assertThat(scheduler.failure()).isPresent();
    assertThat(scheduler.isFull()).isFalse();

    topics.reachable(true);
    scheduler.scheduleRetries(now);
    runUntil(now);
    assertThat(timeline()).hasSize(8640).doesNotHaveDuplicates();
  }

  @Test
  void refusesARunOverTooManyOccurrencesOfLiveSeries() {
    send("a", "topic=orders", "id=a", "every=10s");
    scheduler.checkOccurrences(START.plusSeconds(1_000_009));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> scheduler.checkOccurrences(START.plusSeconds(1_000_010)))
        .withMessageContaining("such as 'a'");

    send("x".repeat(60_000), "topic=orders", "id=a", "every=10s");
    assertThatIllegalArgumentException().isThrownBy(() -> scheduler.checkOccurrences(DUE));

    send("", "topic=orders", "id=a", "cancel=true");
    scheduler.checkOccurrences(START.plus(TestClock.MAX_OFFSET));
  }

  /** Returns the value of each delivery, and its due time in seconds from the start. */
  private List<String> timeline() {
    return emitter.delivered().stream()
        .map(emission ->
            new String(emission.message().source().value(), UTF_8)
                + " "
                + START.until(emission.message().due()).toSeconds())
        .toList();
  }

  /** Takes the headers as {@code name=value}, without the prefix {@code delay-}. */
  enum Withdrawal {
    CANCEL_BY_ID,
    CANCEL_BY_DUE_TIME,
    REPLACEMENT_BY_ID,
    REPLACEMENT_BY_DUE_TIME,
    STOP,
    PURGE
  }

  /** Withdraws what has the id "a". A request by due time names the given id instead. */
  private void withdraw(Withdrawal way, Instant at, String id) {
    switch (way) {
      case CANCEL_BY_ID, STOP -> send(at, "", "topic=orders", "id=a", "cancel=true");
      case CANCEL_BY_DUE_TIME ->
          send(at, "", "topic=orders", "id=" + id, "cancel=true", "until=" + DUE);
      case REPLACEMENT_BY_ID -> send(at, "new", "topic=orders", "id=a", "replaces=any", "for=9d");
      case REPLACEMENT_BY_DUE_TIME ->
          send(at, "new", "topic=orders", "id=" + id, "replaces=" + DUE, "for=9d");
      case PURGE ->
          new PurgeEditor(scheduler.purges(), () -> now, Duration.ofDays(400))
              .add(PurgeRange.parse("orders", "1h", "1s", now));
    }
  }

  @ParameterizedTest
  @EnumSource
  void aWaitingRetryStaysWithdrawn(Withdrawal way) {
    if (way == Withdrawal.STOP) {
      send("series", "topic=orders", "id=a", "every=1d");
    }
    send("retry", "topic=orders", "id=a", "retry=slow");
    runUntil(START.plusSeconds(60));
    withdraw(way, now, "a#1");
    runUntil(DUE);

    assertThat(delivered()).isEmpty();
    assertThat(rejected()).isEmpty();
  }

  /** A producer repeats a record at once, and a mirror repeats all records from some offset. */
  @ParameterizedTest
  @EnumSource
  void aDuplicateStaysWithdrawn(Withdrawal way) {
    String time = way == Withdrawal.STOP ? "every=1d" : "for=3d";
    send(START, "old", "topic=orders", "id=a", time);
    send(START, "old", "topic=orders", "id=a", time);
    runUntil(START.plusSeconds(60));
    withdraw(way, now, "a");
    runUntil(START.plusSeconds(120));
    send(START, "old", "topic=orders", "id=a", time);
    if (way == Withdrawal.CANCEL_BY_DUE_TIME || way == Withdrawal.REPLACEMENT_BY_DUE_TIME) {
      withdraw(way, START.plusSeconds(60), "a");
    }
    runUntil(DUE);

    assertThat(delivered()).isEmpty();
    assertThat(rejected()).isEmpty();
  }

  @Test
  void aRecordCloseToARequestInAnotherPartitionIsADeadLetter() {
    send("message", "topic=orders", "id=a", "for=1h");
    send("series", "topic=orders", "id=b", "every=1h");
    partition = 1;
    send(now.minusMillis(5), "replacement", "topic=orders", "id=a", "for=1h", "replaces=any");
    send(now.minusMillis(5), "", "topic=orders", "id=b", "cancel=true");
    runUntil(DUE);

    assertThat(delivered()).containsExactly("replacement");
    assertThat(rejected()).containsExactly("message ORDER_UNKNOWN", "series ORDER_UNKNOWN");
    assertThat(deadLetters.letters().getLast().headers()).map(Header::name).contains("delay-every");
  }

  private void send(String value, String... headers) {
    send(now, value, headers);
  }

  private void send(Instant timestamp, String value, String... headers) {
    List<Header> parsed =
        Stream.of(headers)
            .map(header -> header.split("=", 2))
            .map(parts -> Header.of("delay-" + parts[0], parts[1]))
            .toList();
    var origin = new RecordOrigin("delay", partition, offset++);
    scheduler.add(new SourceRecord(origin, timestamp, null, value.getBytes(UTF_8), parsed), now);
    scheduler.runUntil(now);
  }

  private void runUntil(Instant time) {
    now = time;
    scheduler.runUntil(time);
  }

  private List<String> delivered() {
    return emitter.delivered().stream()
        .map(emission -> new String(emission.message().source().value(), UTF_8))
        .toList();
  }

  private List<String> rejected() {
    return deadLetters.letters().stream()
        .map(letter -> new String(letter.value(), UTF_8) + " " + letter.rejection().reason())
        .toList();
  }

  private List<String> results() {
    return events.events().stream()
        .map(event -> event.delayId() + " " + event.kind().label())
        .filter(text -> !text.endsWith("accepted") && !text.endsWith("delivered"))
        .toList();
  }
}
