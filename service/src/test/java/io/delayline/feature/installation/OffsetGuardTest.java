package io.delayline.feature.installation;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.journal.JournalEntry;
import io.delayline.order.DelayTopicLog;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OffsetGuardTest {
  private final FakeAccount account = new FakeAccount();

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void holdsATopicWithLostOffsetsUntilTheyAreSetAndRemembersTheStop(boolean recordsOwner)
      throws Exception {
    account.recordsOwner = recordsOwner;
    Installation own = account.start();
    stopForAWeek();

    assertThat(account.refusals()).isEmpty();
    assertThat(account.guard(own).holds("delay")).isTrue();
    account.tick(own);
    OffsetGuard restarted = account.guard(own);
    assertThat(restarted.problems())
        .singleElement()
        .asString()
        .contains(
            "recover --yes --damaged-at 2027-03-01T09:00:00.000Z", "--topic delay --reset-offsets");

    account.lags.put("delayline", Map.of("delay", 0L));
    restarted.repeat(_ -> true);
    assertThat(restarted.holds("delay")).isFalse();
    assertThat(restarted.problems()).isEmpty();

    stopForAWeek();
    assertThat(account.guard(own).problems()).singleElement().asString().contains("03-09T09:00");
  }

  @Test
  void readsANewAnEmptyAndARecreatedTopic() {
    account.start("TOPIC", "delay,empty");
    stopForAWeek();

    OffsetGuard guard = account.guard(account.installation("TOPIC", "delay,empty,new"));
    assertThat(guard.holds("new")).isFalse();
    assertThat(guard.holds("empty")).isFalse();
    assertThat(guard.holds("delay")).isTrue();

    account.topicGeneration = "2";
    guard.check();
    assertThat(guard.holds("delay")).isFalse();
  }

  @Test
  void readsATopicWhoseFirstReaderCrashedBeforeItsFirstCommit() throws Exception {
    Installation own = account.installation();
    assertThat(account.refusals()).isEmpty();
    account.guard(own).checkAndRecord();
    own.table().markers().putTopicLog(new DelayTopicLog("delay", "blue/delay-id", Instant.EPOCH));

    assertThat(account.guard(own).holds("delay")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void holdsOnlyATopicThatIsAddedAgainAfterItsOffsetsExpired(boolean recordsOwner)
      throws Exception {
    account.recordsOwner = recordsOwner;
    account.start("TOPIC", "delay,old");
    account.clock.advance(Duration.ofHours(1));
    account.start();
    assertThat(account.refusals()).isEmpty();
    account.clock.advance(Duration.ofDays(8));
    account.lags.computeIfAbsent("delayline", _ -> new HashMap<>()).remove("old");
    Installation own = account.installation("TOPIC", "delay,old");
    account.tick(own);

    OffsetGuard guard = account.guard(own);

    assertThat(guard.holds("delay")).isFalse();
    assertThat(guard.problems())
        .singleElement()
        .asString()
        .contains("--topic old --reset-offsets --to-datetime 2027-03-01T10:00")
        .doesNotContain("recover");
  }

  @Test
  void saysWhatMayHaveExpiredDuringAStop() {
    Installation own = account.start();
    var check = new DowntimeCheck(own, account.clock);
    account.clock.advance(Duration.ofDays(6));
    assertThat(check.run().problems()).isEmpty();

    account.clock.advance(Duration.ofDays(2));
    assertThat(check.run().problems())
        .singleElement()
        .asString()
        .contains("due before 2027-03-02T09:00:00Z", "--damaged-at 2027-03-01T09:00:00Z")
        .doesNotContain("SQS", "Kafka");

    account.deletedUnread = 5;
    var fourDays = Map.of("MessageRetentionPeriod", "345600");
    own.table()
        .journal()
        .put(new JournalEntry.QueueSettings(Instant.EPOCH, "delayline-delay", fourDays));
    assertThat(check.run().problems())
        .singleElement()
        .asString()
        .contains("queue 'delayline-delay'", "up to 5 unread records");

    account.tick(own);
    assertThat(check.run().problems()).isEmpty();
  }

  private void stopForAWeek() {
    account.members.clear();
    account.lags.clear();
    account.clock.advance(Duration.ofDays(8));
  }
}
