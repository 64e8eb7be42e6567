package io.delayline.feature.installation;

import static io.delayline.feature.installation.FixtureItems.count;
import static io.delayline.feature.installation.FixtureItems.park;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.journal.RunningSettingsRecorder;
import io.delayline.feature.journal.SettingsRecorder;
import io.delayline.feature.tier.ReferenceRowFactory;
import io.delayline.runtime.FakeHost;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    account.members.clear();
    assertThat(problems("DELAY_QUEUE", "new", "BURST_QUEUE", former)).isEmpty();

    account.queued.clear();
    assertThat(problems(changed)).isEmpty();
  }

  @Test
  void aQueueIsTheSameUnderItsUrlAndIsNoLongerOursOnceAnotherTableHasIt() {
    account.start();
    account.queued.put("delayline-delay", 10L);
    assertThat(problems("DELAY_QUEUE", "https://sqs.example/1/delayline-delay")).isEmpty();

    account.members.clear();
    account.tags.put("delayline-delay", "other");
    assertThat(problems("DELAY_QUEUE", "new")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"DELAY_QUEUE, delayline-delay", "BURST_QUEUE, burst"})
  void renamingAQueueWithMessagesIsRefusedAndTheAdviceDrainsIt(String setting, String former)
      throws Exception {
    account.start("BURST_QUEUE", "burst");
    account.members.clear();
    account.queued.put(former, 10L);
    String[] changed = {"BURST_QUEUE", "burst", setting, "new"};

    assertThat(account.refusals(changed))
        .singleElement()
        .asString()
        .contains(
            "'DELAYLINE_BURST_QUEUE=" + former + " DELAYLINE_BURST_WRITES=off delayline run'");
    assertThatThrownBy(() -> account.accept(changed)).hasMessageContaining("about 10");
    assertThat(account.refusals(setting, "new", "BURST_QUEUE", former)).isEmpty();

    account.queued.clear();
    assertThat(account.refusals(changed)).isEmpty();
  }

  @Test
  void renamingAnEmptyDelayQueueIsRefusedWhileReplicasStillWriteToIt() throws Exception {
    account.start("DELAY_QUEUE", "old");
    assertThat(account.refusals()).singleElement().asString().contains("running replicas");

    account.start("BURST_QUEUE", "old");
    account.clock.advance(Duration.ofDays(2));
    assertThat(account.refusals()).as("after it was drained as the burst queue").isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"DELAY_QUEUE, delayline-delay", "BURST_QUEUE, burst"})
  void aCountOfZeroJustAfterTheReplicasHaveStoppedDecidesNothing(String setting, String former)
      throws Exception {
    account.start("BURST_QUEUE", "burst");
    account.members.clear();
    String[] changed = {"BURST_QUEUE", "burst", setting, "new"};
    assertThatThrownBy(() -> account.accept(changed)).hasMessageContaining("Try again after");

    StartCheck.Verdict verdict =
        account.admit(
            account.installation(changed),
            () -> account.queued.put(former, account.secondsWaited < 55 ? 0L : 3L));

    assertThat(verdict.refusals()).singleElement().asString().contains("about 3");
  }

  @Test
  void anEmptyQueueCanBeRenamedAtTheTimeThatTheWaitNames() throws Exception {
    account.start("DELAY_QUEUE", "old");
    account.members.clear();
    account.clock.advance(Duration.ofSeconds(119));
    assertThatThrownBy(account::accept)
        .hasMessageContaining("Try again after 2027-03-01T09:02:01Z");

    account.clock.advance(Duration.ofSeconds(2));

    assertStartsAfter(0);
    assertThat(account.accept()).singleElement().asString().contains("has no messages");
  }

  @ParameterizedTest
  @CsvSource({"20, true, 40", "20, false, 40", "60, true, 0", "60, false, 0"})
  void aDrainedQueueCanBeRemovedAMinuteAfterItsWritesWereTurnedOff(
      int drainSeconds, boolean isRolling, int waitSeconds) throws Exception {
    account.start("DELAY_QUEUE", "old");
    account.clock.advance(Duration.ofDays(2));
    account.tick(account.start("BURST_QUEUE", "old", "BURST_WRITES", "off"));
    account.clock.advance(Duration.ofSeconds(drainSeconds));
    if (!isRolling) {
      account.members.clear();
    }

    assertStartsAfter(waitSeconds);
  }

  @Test
  void aFrontierFarAheadDoesNotProlongTheWaitForTheCounts() throws Exception {
    Installation old = account.start("DELAY_QUEUE", "old");
    old.table().checkpoints().raiseFrontier(account.clock.instant().getEpochSecond() + 3_600);
    account.members.clear();
    account.clock.advance(Duration.ofMinutes(3));

    assertStartsAfter(0);
  }

  private void assertStartsAfter(int seconds) throws InterruptedException {
    StartCheck.Verdict verdict = account.admit(account.installation(), () -> {});
    assertThat(verdict.refusals()).isEmpty();
    assertThat(verdict.isDecided()).isTrue();
    assertThat(account.secondsWaited).isEqualTo(seconds);
  }

  @Test
  void aReplicaThatStartsJustAfterAChangeCountsTheFormerQueueAgain() throws Exception {
    account.start("BURST_QUEUE", "bursts");
    var monitor = new ChangeMonitor(new ChangeCheck(account.start(), account.clock)::run);
    monitor.check();
    account.queued.put("bursts", 1L);

    monitor.repeat(_ -> !monitor.problems().isEmpty());

    assertThat(monitor.problems()).singleElement().asString().contains("'bursts'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"hidden", "denied"})
  void aFormerQueueThatTheReplicaCannotSeeIsRefusedUntilItsRemovalIsAccepted(String queue)
      throws Exception {
    account.start("DELAY_QUEUE", queue);
    assertThat(account.refusals()).singleElement().asString().contains("cannot see", "--accept");

    var removal = new JournalEntry.RemovalAccepted(account.clock.instant(), "queue:" + queue);
    account.installation().table().journal().put(removal);
    assertThat(account.refusals()).isEmpty();
    assertThat(warnings()).singleElement().asString().contains(queue);
  }

  @Test
  void theRemovalOfADeletedQueueCanBeAccepted() throws Exception {
    account.start("DELAY_QUEUE", "hidden");

    assertThat(account.accept()).singleElement().asString().contains("delayline recover");
    assertThat(account.refusals()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"BURST_QUEUE, added", "S3_BUCKET, added", "TOPIC, 'delay,added'"})
  void aRollbackStartsWithAProblemAndSoDoesItsRestart(String setting, String value)
      throws Exception {
    account.start();
    account.clock.advance(Duration.ofDays(30));
    fill(account.start(setting, value));

    assertThat(account.refusals()).isEmpty();
    assertThat(problems()).singleElement().asString().contains("'added'");

    account.start();
    account.clock.advance(Duration.ofDays(2));
    assertThat(account.refusals()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"BURST_QUEUE, added", "S3_BUCKET, added", "TOPIC, 'delay,added'"})
  void whatWasAddedLongAgoCannotBeDropped(String setting, String value) throws Exception {
    account.start();
    fill(account.start(setting, value));
    account.clock.advance(Duration.ofHours(25));

    assertThat(account.refusals()).singleElement().asString().contains("'added'");
  }

  @ParameterizedTest
  @CsvSource({"BURST_QUEUE, added", "S3_BUCKET, added", "TOPIC, 'delay,added'"})
  void theRunningSettingsStartLongAfterAnAbandonedDeploymentAndReportWhatItHasLeft(
      String setting, String value) throws Exception {
    Installation running = account.start();
    var journal = new SettingsRecorder(running.table().journal(), account.clock);
    Map<String, String> values = journal.history().getLast().values();
    var recorder =
        new RunningSettingsRecorder(
            journal,
            () -> values,
            () -> Optional.of(Set.of()),
            new FakeHost(account.clock).nanos());
    var changes = new ChangeCheck(running, account.clock);
    var monitor = new ChangeMonitor(changes::run);
    monitor.check();
    fill(account.start(setting, value));

    Instant end = account.clock.instant().plus(Duration.ofMinutes(10));
    monitor.follow(
        changes,
        time -> {
          account.clock.advance(time);
          recorder.recordIfDue();
          return account.clock.instant().isAfter(end);
        });
    assertThat(monitor.problems()).as("while it runs").singleElement().asString().contains("added");

    account.clock.advance(Duration.ofDays(2));
    assertThat(account.refusals()).isEmpty();
    assertThat(problems()).singleElement().asString().contains("'added'");
  }

  @Test
  void anOldReplicaDoesNotReportWhatItsSuccessorsRead() throws Exception {
    var changes = new ChangeCheck(account.start(), account.clock);
    var monitor = new ChangeMonitor(changes::run);
    monitor.check();
    fill(account.start("BURST_QUEUE", "added"));
    List<Integer> shown = new ArrayList<>();

    monitor.follow(changes, _ -> shown.add(monitor.problems().size()) && shown.size() == 3);

    assertThat(shown).containsExactly(0, 0, 0);
  }

  @Test
  void aRenamedQueueCanBeRolledBackOnlyWhileBothAreRead() throws Exception {
    account.start();
    account.start("DELAY_QUEUE", "new", "BURST_QUEUE", "delayline-delay");
    account.queued.put("new", 1L);
    assertThat(account.refusals()).isEmpty();

    account.start("DELAY_QUEUE", "new");
    assertThat(account.refusals()).singleElement().asString().contains("queue 'new'");
  }

  /** Leaves a message in each resource with the name "added". */
  private void fill(Installation own) {
    Instant due = Instant.parse("2027-06-01T12:00:00Z");
    account.queued.put("added", 1L);
    account.lags.computeIfAbsent("delayline", _ -> new HashMap<>()).replace("added", 1L);
    count(own, due);
    park(own, due, ReferenceRowFactory.SORT_KEY_PREFIX + "abc");
  }

  @Test
  void aTopicWithUnreadRecordsCanBeLeftForADayAfterThatWasAccepted() throws Exception {
    fill(account.start("TOPIC", "delay,added"));
    assertThat(account.refusals()).singleElement().asString().contains("--accept-change");

    assertThat(account.accept()).singleElement().asString().contains("Up to 1 of its records");
    assertThat(account.refusals()).isEmpty();

    account.clock.advance(Duration.ofHours(25));
    assertThat(account.refusals()).hasSize(1);
  }

  @Test
  void onlyAScanShowsThatABucketIsDrained() throws Exception {
    account.start("S3_BUCKET", "tier");
    // A crash has lost the backlog counts, so the replica's own search finds nothing.
    Instant due = account.clock.instant().plus(Duration.ofDays(50));
    account.lastDueInBucket = Optional.of(due);
    assertThat(account.refusals()).singleElement().asString().contains("'tier'", "--accept-change");
    assertThatThrownBy(account::accept).hasMessageContaining("still write to the bucket");

    Installation reading = account.start("S3_BUCKET", "tier", "S3_WRITES", "off");
    assertThatThrownBy(account::accept).hasMessageContaining("due at " + due);
    account.clock.advance(Duration.ofDays(51));
    assertThatThrownBy(account::accept).as("no replica has run").hasMessageContaining("waiting");
    assertThat(account.refusals()).hasSize(1);

    account.tick(reading);
    account.accept();
    assertThat(account.refusals()).isEmpty();
  }

  @Test
  void anotherBucketNeedsToBeAcceptedButNotToBeDrained() throws Exception {
    fill(account.start("S3_BUCKET", "tier"));
    assertThat(account.refusals("S3_BUCKET", "new")).hasSize(1);

    assertThat(account.accept("S3_BUCKET", "new")).singleElement().asString().contains("keep it");
    assertThat(account.refusals("S3_BUCKET", "new")).isEmpty();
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

  /** The second is that of a mixed slice, or the first of the window of the due time. */
  @ParameterizedTest
  @ValueSource(strings = {"2027-03-01T09:19:59Z", "2027-03-01T09:29:59Z", "2027-03-02T12:00:00Z"})
  void removingTheBucketIsAProblemWhileARowRefersToIt(Instant filedAt) {
    Installation before = account.start("S3_BUCKET", "tier");
    account.start();
    count(before, Instant.parse("2027-03-02T12:03:20Z"));
    park(before, filedAt, "delay-0-1 #inline");
    assertThat(problems()).isEmpty();

    park(before, filedAt, ReferenceRowFactory.SORT_KEY_PREFIX + "abc");

    assertThat(problems())
        .singleElement()
        .asString()
        .contains("DELAYLINE_S3_BUCKET=tier DELAYLINE_S3_WRITES=off");
    assertThat(problems("S3_BUCKET", "tier", "S3_WRITES", "off")).isEmpty();
  }

  @Test
  void theMonitorFindsWhatOldReplicasStoreLaterAndEndsWithTheProblem() throws Exception {
    account.start("BURST_QUEUE", "bursts");
    var monitor = new ChangeMonitor(new ChangeCheck(account.installation(), account.clock)::run);
    monitor.check();
    account.start();
    List<Integer> shown = new ArrayList<>();

    monitor.repeat(_ -> {
      shown.add(monitor.problems().size());
      account.queued.put("bursts", shown.size() < 7 ? 1L : 0L);
      account.deniesCounts = shown.size() == 7;
      return shown.size() > 20;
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
