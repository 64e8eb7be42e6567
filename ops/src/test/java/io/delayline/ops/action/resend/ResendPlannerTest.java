package io.delayline.ops.action.resend;

import static io.delayline.ops.OpsFixtures.NOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.feature.requests.headers.RequestDecoder;
import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.model.TargetRules;
import io.delayline.model.TopicPatterns;
import io.delayline.ops.OpsFixtures;
import io.delayline.ops.action.resend.ResendRecordBuilder.NotResendableException;
import io.delayline.ops.source.InMemoryCluster;
import io.delayline.order.DelayTopicLog;
import io.delayline.relay.headers.MessageDecoder;
import io.delayline.relay.headers.RecordDecoder;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** What a resend writes for cancels and replacements. All dead letters have one target and id. */
class ResendPlannerTest {
  private static final Instant NOW = NOON.plusSeconds(60);
  private static final RecordDecoder DECODER =
      new RequestDecoder(
              new MessageDecoder(
                  new TargetRules(Set.of("delay"), Set.of("delay.dlt"), List.of("*")),
                  List.of(),
                  Duration.ofDays(400),
                  Map.of()),
              true)
          .withIdIndex(new TopicPatterns(List.of("*")));

  private final List<SourceRecord> letters = new ArrayList<>();
  private final Map<RecordOrigin, SourceRecord> delayTopic = new HashMap<>();
  private final Map<String, String> overrides = new HashMap<>();
  private boolean hasTimestamps = true;
  private DelayTopicLog log = new DelayTopicLog("delay", "id", Instant.EPOCH);
  private long clockErrorMillis;

  /** The nth record is written at the offset n, n milliseconds after 11:00. */
  private void reject(String code, String... more) {
    int n = letters.size();
    var origin = new RecordOrigin("delay", 0, n);
    Instant written = NOON.minusSeconds(3_600).plusMillis(n + clockErrorMillis);
    List<Header> headers = OpsFixtures.headers("delay-topic", "orders", "delay-id", "r");
    headers.addAll(OpsFixtures.headers(more));
    delayTopic.put(origin, new SourceRecord(origin, written, null, null, headers));
    headers.addAll(OpsFixtures.headers("delayed-error", code, "delayed-origin", origin.toString()));
    if (hasTimestamps) {
      headers.add(Header.of("delayed-created", Long.toString(written.toEpochMilli())));
    }
    letters.add(new SourceRecord(new RecordOrigin("delay.dlt", 0, n), NOON, null, null, headers));
  }

  private static String upTo(int n) {
    return "; up-to=" + (1_780_311_600_000L + n) + " delay-0-" + n;
  }

  /** The due time of the nth record, if it has this delay. */
  private static String until(int n, long delaySeconds) {
    return "delay-until=" + (1_780_311_600_000L + n + delaySeconds * 1_000);
  }

  private SourceRecord content(PlannedResend resend) {
    return letters.get((int) resend.letter().position().offset());
  }

  /** Returns the headers of each record that is sent, without the target and the id. */
  private List<String> resend() throws NotResendableException {
    var changes = new HeaderOverrides(overrides, Set.of());
    var builder = new ResendRecordBuilder(Map.of("delay", "delay.dlt"), changes, DECODER);
    var positions = new PositionLookup(origin -> Optional.ofNullable(delayTopic.get(origin)));
    // The requests are only in the dead letters.
    var cluster = new InMemoryCluster(InstantSource.fixed(NOW)).withTopics("delay");
    var table = new TestTable();
    table.markers().putTopicLog(log);
    var planner =
        new ResendPlanner(
            at -> Optional.of(letters.get((int) at.offset())),
            positions,
            changes,
            WithdrawalCheckTest.newCheck(Map.of(), cluster, table, Instant.MIN));
    var selected = letters.stream().map(OpsFixtures::metadata).toList();
    List<String> sent = new ArrayList<>();
    for (var resend : planner.plan(selected)) {
      for (var record : builder.build(content(resend), resend, NOW)) {
        sent.add(
            record.headers().stream()
                .filter(each -> !Set.of("delay-topic", "delay-id").contains(each.name()))
                .map(each -> each.name() + "=" + each.text())
                .collect(Collectors.joining(", ")));
      }
    }
    return sent;
  }

  @Test
  void aReplacementThatFailedAtDeliveryReplacesNothingAgain() throws Exception {
    reject("TARGET_UNKNOWN", "delay-for", "1h", "delay-replaces", "any");
    reject("TARGET_REFUSED", "delay-for", "2h", "delay-replaces", "1780400000000");
    reject("EXPIRED", "delay-for", "3h", "delay-replaces", "any", "Delay-Replaces", "any");
    overrides.put("delay-for", "1m");
    assertThat(resend()).containsExactly("delay-for=1m"); // The last has replaced the others.
  }

  @Test
  void aCancelHoldsBackAnEarlierMessageWithAFastClockUnlessTheTopicWasRecreated() throws Exception {
    clockErrorMillis = 5_000;
    reject("TARGET_NOT_ALLOWED", "delay-for", "2h");
    clockErrorMillis = 0;
    reject("TARGET_NOT_ALLOWED", "delay-cancel", "true");
    assertThat(resend()).containsExactly("delay-cancel=true" + upTo(1));

    log = new DelayTopicLog("delay", "other", NOON);
    assertThat(resend()).hasSize(2);
  }

  @Test
  void aDefinitionThatALaterRequestStopsIsNotSentHoweverSoonItStarts() throws Exception {
    reject("TARGET_NOT_ALLOWED", "delay-every", "1m", "delay-for", "0s");
    reject("TARGET_NOT_ALLOWED", "delay-cancel", "true");
    assertThat(resend()).containsExactly("delay-cancel=true" + upTo(1));
  }

  @Test
  void aDefinitionReplacesEarlierDeadLettersAndTakesANewSchedule() throws Exception {
    reject("BAD_TIME", "delay-every", "1s");
    reject("BAD_TIME", "delay-cron", "* * *", "delay-zone", "CET");
    overrides.put("delay-every", "1h");
    assertThat(resend()).containsExactly("delay-every=1h");
  }

  @Test
  void aNewTimeEndsTheSpreadOfAMessageButNotOfASeries() throws Exception {
    reject("TOO_FAR", "delay-every", "1h", "delay-for", "900d", "delay-spread", "1m");
    reject("EXPIRED", "delay-for", "1h", "delay-spread", "1h");
    overrides.put("delay-for", "0s");
    assertThat(resend())
        .containsExactly("delay-every=1h, delay-spread=1m, delay-for=0s", "delay-for=0s");
  }

  @Test
  void aReplacementForANewTargetIsLimited() throws Exception {
    reject("TARGET_UNKNOWN", "delay-for", "1h", "delay-replaces", "any");
    overrides.put("delay-topic", "audit");
    assertThat(resend()).containsExactly("delay-replaces=any" + upTo(0) + ", " + until(0, 3_600));
  }

  @Test
  void aCopyOfACopyKeepsTheFirstLimit() throws Exception {
    reject("BAD_HEADER", "delay-cancel", "yes; up-to=1780000000000 delay-5-5");
    overrides.put("delay-cancel", "true");
    assertThat(resend()).containsExactly("delay-cancel=true; up-to=1780000000000 delay-5-5");
  }

  @Test
  void aCancelStillCancelsAnEarlierDeadLetterButNoLaterOne() throws Exception {
    reject("TARGET_NOT_ALLOWED", "delay-for", "1h");
    reject("TARGET_NOT_ALLOWED", "delay-cancel", "true");
    reject("TARGET_NOT_ALLOWED", "delay-for", "2h");
    assertThat(resend()).containsExactly("delay-cancel=true" + upTo(1), until(2, 7_200));
  }

  @Test
  void aCancelThatWasInTimeHoldsBackAMessageThatIsOverdueByNow() throws Exception {
    reject("TARGET_NOT_ALLOWED", "delay-for", "1m");
    reject("TARGET_NOT_ALLOWED", "delay-until", "1780311700000");
    reject("TARGET_NOT_ALLOWED", "delay-cancel", "true");
    assertThat(resend()).containsExactly("delay-cancel=true" + upTo(2));
  }

  @Test
  void onlyTheLastOfSeveralReplacementsIsDelivered() throws Exception {
    reject("TARGET_NOT_ALLOWED", "delay-until", "1780400001000", "delay-replaces", "1780400000000");
    reject("TARGET_NOT_ALLOWED", "delay-until", "1780400002000", "delay-replaces", "1780400001000");
    assertThat(resend())
        .containsExactly(
            "delay-until=1780400000000, delay-cancel=true" + upTo(0),
            "delay-until=1780400002000, delay-replaces=1780400001000" + upTo(1));
  }

  @Test
  void aRequestThatWasTooLateHoldsAMessageBackButAnInvalidOneDoesNot() throws Exception {
    reject("TARGET_NOT_ALLOWED", "delay-for", "1s");
    reject("TARGET_NOT_ALLOWED", "delay-for", "1h", "delay-replaces", "any");
    reject("BAD_TIME", "delay-for", "soon", "delay-replaces", "any");
    assertThat(resend())
        .containsExactly(
            "delay-replaces=any" + upTo(1) + ", " + until(1, 3_600),
            "delay-for=soon, delay-replaces=any" + upTo(2));
  }

  @Test
  void aDeadLetterWithoutATimestampTakesItFromItsOriginal() throws Exception {
    hasTimestamps = false;
    reject("MISSING_TIME", "delayed-created", "1700000000000", "delay-cancel", "true");
    assertThat(resend())
        .containsExactly("delayed-created=1700000000000, delay-cancel=true" + upTo(0));
  }

  @Test
  void aRequestCancelsNothingIfAnotherRecordHasItsOffset() throws Exception {
    hasTimestamps = false;
    reject("TOO_FAR", "delay-for", "1h", "delay-replaces", "any");
    delayTopic.replaceAll((origin, _) -> new SourceRecord(origin, NOON, null, null, List.of()));
    assertThat(resend()).containsExactly("delay-until=" + NOON.plusSeconds(3_600).toEpochMilli());
    reject("MISSING_TIME", "delay-cancel", "true");
    delayTopic.clear();
    assertThatThrownBy(this::resend).hasMessageContaining("could cancel newer messages");
  }

  @Test
  void aCancelFromTheFutureIsNotResent() {
    hasTimestamps = false;
    reject("BAD_TIME", "delay-cancel", "true");
    delayTopic.replaceAll((origin, record) ->
        new SourceRecord(origin, NOON.plusSeconds(3_600), null, null, record.headers()));
    assertThatThrownBy(this::resend).hasMessageContaining("could cancel newer messages");
  }
}
