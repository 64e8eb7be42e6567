package io.delayline.feature.installation;

import static io.delayline.feature.installation.FixtureItems.cancel;
import static io.delayline.feature.installation.FixtureItems.count;
import static io.delayline.feature.installation.FixtureItems.park;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.tier.ReferenceRowFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChangeCheckTest {
  private final FakeAccount account = new FakeAccount();

  @ParameterizedTest
  @CsvSource({"DELAY_QUEUE, delayline-delay", "BURST_QUEUE, burst"})
  void aFormerQueueIsAProblemUntilItIsEmpty(String setting, String former) {
    account.start("BURST_QUEUE", "burst");
    account.queued.put(former, 10L);
    String[] changed = {"BURST_QUEUE", "burst", setting, "new"};

    assertThat(problems(changed))
        .singleElement()
        .asString()
        .contains(former, "about 10", "Set DELAYLINE_" + setting + " back");
    account.start(changed);
    assertThat(problems(changed)).as("after the change was recorded").hasSize(1);
    assertThat(problems("DELAY_QUEUE", "new", "BURST_QUEUE", former)).isEmpty();

    account.queued.clear();
    assertThat(problems(changed)).isEmpty();
  }

  @Test
  void aQueueIsTheSameUnderItsUrlAndIsNoLongerOursOnceAnotherTableHasIt() {
    account.start();
    account.queued.put("delayline-delay", 10L);
    assertThat(problems("DELAY_QUEUE", "https://sqs.example/1/delayline-delay")).isEmpty();

    account.tags.put("delayline-delay", "other");
    assertThat(problems("DELAY_QUEUE", "new")).isEmpty();
  }

  @Test
  void anEmptyFormerQueueIsAWarningWhileReplicasMayStillWriteToIt() {
    account.start("DELAY_QUEUE", "old");
    assertThat(warnings()).singleElement().asString().contains("may still write to it");

    account.members.clear();
    assertThat(warnings()).isEmpty();
  }

  @Test
  void aFormerQueueThatSqsHidesIsAWarning() {
    account.start("DELAY_QUEUE", "hidden");

    assertThat(warnings()).singleElement().asString().contains("cannot see it");
  }

  @Test
  void aMoveToAnotherClusterIsAWarningUntilAReplicaHasMadeIt() {
    account.start();
    account.switchCluster("green");
    assertThat(warnings()).singleElement().asString().contains("cluster blue", "cluster green");

    account.start();
    assertThat(warnings()).isEmpty();
  }

  @Test
  void settingsThatThisReleaseCannotReadAreAWarning() {
    var later = Map.of("DELAYLINE_CANCEL", "a-later-mode");
    var entry = new JournalEntry.Settings(account.clock.instant(), later, false);
    account.installation().table().journal().put(entry);

    assertThat(problems()).isEmpty();
    assertThat(warnings()).isNotEmpty().allMatch(line -> line.startsWith("Cannot check"));
  }

  @Test
  void aRemovedDelayTopicIsAProblemWhileNoGroupReadsItsRecords() {
    account.start("TOPIC", "delay,old");
    assertThat(problems()).isEmpty();

    account.lags.put("delayline", Map.of("delay", 0L, "old", 3L));
    assertThat(problems()).singleElement().asString().contains("'old' has up to 3 unread");

    account.lags.put("successor", Map.of("old", 0L));
    assertThat(problems()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {30, 600, 30 * 86_400})
  void turningCancelsOffIsAProblemUntilTheLastCancelledMessageIsDue(int delaySeconds) {
    Installation before = account.start("CANCEL", "on");
    Instant due = account.clock.instant().plusSeconds(delaySeconds);
    if (delaySeconds > 60) {
      count(before, due);
    }
    assertThat(problems()).as("nothing is cancelled").isEmpty();

    cancel(before, due);
    assertThat(problems()).singleElement().asString().contains("Cancelled messages are waiting");
    assertThat(problems("CANCEL", "obey")).isEmpty();

    account.clock.advance(Duration.ofSeconds(delaySeconds + 60));
    account.tick(before);
    assertThat(problems()).isEmpty();
  }

  @Test
  void aCancelledMessageThatBecameDueWhileNoReplicaRanIsStillWaiting() {
    Installation before = account.start("CANCEL", "on");
    Instant due = account.clock.instant().plusSeconds(600);
    count(before, due);
    cancel(before, due);

    account.clock.advance(Duration.ofHours(1));

    assertThat(problems()).hasSize(1);
  }

  @Test
  void aSearchThatEndsAtItsLimitSaysSo() {
    Installation before = account.start("CANCEL", "on");
    for (int second = 0; second < TableSearch.MAX_KEYS; second++) {
      count(before, account.clock.instant().plusSeconds(second));
    }

    Findings findings = new ChangeCheck(account.installation(), account.clock).run();

    assertThat(findings.problems()).isEmpty();
    assertThat(findings.warnings()).singleElement().asString().contains("may be waiting");
  }

  /** The second is that of a mixed slice, or the first of the window of the due time. */
  @ParameterizedTest
  @ValueSource(strings = {"2027-03-01T09:19:59Z", "2027-03-01T09:29:59Z", "2027-03-02T12:00:00Z"})
  void removingTheBucketIsAProblemWhileARowRefersToIt(Instant filedAt) {
    Installation before = account.start("S3_BUCKET", "tier");
    count(before, Instant.parse("2027-03-02T12:03:20Z"));
    park(before, filedAt, "delay-0-1 #inline");
    assertThat(problems()).isEmpty();

    park(before, filedAt, ReferenceRowFactory.SORT_KEY_PREFIX + "abc");

    assertThat(problems())
        .singleElement()
        .asString()
        .contains("DELAYLINE_S3_BUCKET back to 'tier'");
    assertThat(problems("S3_BUCKET", "tier", "S3_WRITES", "off")).isEmpty();
  }

  @Test
  void aFormerTableIsAProblemWhileItHasParkedMessagesUnlessItWasCopied() {
    Installation before = account.start();
    count(before, account.clock.instant().plusSeconds(600));
    assertThat(problems("TABLE", "new")).as("that message is in the queue").isEmpty();

    count(before, account.clock.instant().plusSeconds(3_600));
    Installation after = account.start("TABLE", "new");
    assertThat(problems("TABLE", "new"))
        .singleElement()
        .asString()
        .contains("table 'delayline'", "about 1 ", "Set DELAYLINE_TABLE back");

    before
        .table()
        .journal()
        .read(JournalEntry.Settings.class, Instant.EPOCH)
        .forEach(after.table().journal()::put);
    assertThat(problems("TABLE", "new")).isEmpty();
  }

  @Test
  void aNewTableForAGroupWithOffsetsIsAWarningIfTheFormerOneIsUnknown() {
    account.start();

    Installation own = account.installation("TABLE", "new", "DELAY_QUEUE", "new");

    assertThat(new ChangeCheck(own, account.clock).run().warnings())
        .singleElement()
        .asString()
        .contains("The table 'new' is new");
  }

  @Test
  void aNewGroupOnATopicThatAStoppedGroupHasReadIsAProblem() {
    account.start("TOPIC", "delay,empty");
    account.members.clear();

    assertThat(problems("TOPIC", "delay,empty", "GROUP_ID", "new"))
        .singleElement()
        .asString()
        .contains("'delayline' has already read the delay topic 'delay'", "cancelled");
  }

  @Test
  void theMonitorFindsWhatOldReplicasStoreLaterAndEndsWithTheProblem() throws Exception {
    account.start();
    var monitor =
        new ChangeMonitor(
            new ChangeCheck(account.installation("DELAY_QUEUE", "new"), account.clock)::run);
    monitor.check();
    List<Integer> shown = new ArrayList<>();

    monitor.repeat(_ -> {
      shown.add(monitor.problems().size());
      account.queued.put("delayline-delay", shown.size() < 7 ? 1L : 0L);
      account.deniesTags = shown.size() == 7;
      return false;
    });

    assertThat(shown).as("a new failure keeps the problem").containsExactly(0, 1, 1, 1, 1, 1, 1, 1);
    assertThat(monitor.problems()).isEmpty();
  }

  @Test
  void theMonitorMakesNoFurtherCallsIfNothingHasChanged() throws Exception {
    var monitor = new ChangeMonitor(new ChangeCheck(account.start(), account.clock)::run);
    monitor.check();
    List<Duration> pauses = new ArrayList<>();

    monitor.repeat(pauses::add);

    assertThat(pauses).isEmpty();
  }

  @Test
  void removingAllListsOfTargetsIsAWarning() {
    account.start("TOPIC_TARGETS", "delay=orders");

    assertThat(warnings()).singleElement().asString().contains("TOPIC_TARGETS was removed");
  }

  private List<String> warnings() {
    return new ChangeCheck(account.installation(), account.clock).run().warnings();
  }

  private List<String> problems(String... settings) {
    return new ChangeCheck(account.installation(settings), account.clock).run().problems();
  }
}
