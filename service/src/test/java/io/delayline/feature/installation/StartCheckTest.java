package io.delayline.feature.installation;

import static io.delayline.feature.installation.FixtureItems.count;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.feature.journal.JournalEntry;
import io.delayline.order.DelayTopicLog;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each test runs on a table of this release, and on one that 0.8.0 has left. */
@ParameterizedClass
@ValueSource(booleans = {true, false})
class StartCheckTest {
  private static final String[] OWN_AWS = {
    "TABLE", "other", "DELAY_QUEUE", "other-delay", "TICK_QUEUE", "other-ticks.fifo"
  };

  private final FakeAccount account = new FakeAccount();
  @Parameter boolean recordsOwner;
  private Installation production;

  @BeforeEach
  void start() {
    account.recordsOwner = recordsOwner;
    production = account.start();
  }

  @Test
  void anotherReplicaOfTheInstallationStartsAtOnceWithoutListingGroups() throws Exception {
    StartCheck.Verdict verdict = check("BURST_QUEUE", "burst", "S3_BUCKET", "tier");

    assertThat(verdict.refusals()).isEmpty();
    assertThat(verdict.ownership().warnings()).isEmpty();
    assertThat(account.secondsWaited).isZero();
    assertThat(account.groupListings).isZero();
    assertThat(production.table().owner().map(JournalEntry.Owner::cluster)).contains("blue");
  }

  @Test
  void aGroupThatKeepsItsEarlierSpellingIsTheSameGroup() throws Exception {
    Installation renamed = account.installation("GROUP_ID", "respelled");
    var kept =
        new Installation(
            renamed.settings(),
            "delayline",
            renamed.table(),
            account,
            account,
            renamed.otherTables());

    assertThat(account.admit(kept, this::tick).refusals()).isEmpty();
  }

  @Test
  void anAddedOrRecreatedDelayTopicIsNoConflict() throws Exception {
    production.table().markers().putTopicLog(new DelayTopicLog("delay", "blue/new", Instant.EPOCH));

    assertThat(check("TOPIC", "delay,more").refusals()).isEmpty();
    assertThat(account.secondsWaited).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"delay", "staging-delay"})
  void refusesTheTableOfAnotherClusterAtOnceAlthoughItsReplicasHaveStopped(String topic)
      throws Exception {
    account.switchCluster("green");
    account.clock.advance(Duration.ofDays(1));

    assertThat(account.refusals("TOPIC", topic))
        .singleElement()
        .asString()
        .contains("The table 'delayline'", "cluster blue", "cluster green", "--accept-change");
    assertThat(account.secondsWaited).isZero();
  }

  @Test
  void aMoveToAnotherClusterIsAcceptedOnlyAfterTheOldReplicasHaveMissedATick() throws Exception {
    account.switchCluster("green");
    assertThatThrownBy(() -> account.accept(this::tick)).hasMessageContaining("still running");
    assertThat(account.refusals()).hasSize(1);

    account.secondsWaited = 0;
    account.accept();
    assertThat(account.secondsWaited).isBetween(79, 82);
    assertThat(account.refusals()).isEmpty();
    assertThat(account.guard(account.installation()).holds("delay")).isFalse();

    account.switchCluster("blue");
    assertThat(account.refusals()).singleElement().asString().contains("Kafka cluster green");
  }

  @Test
  void aRenamedGroupIsRefusedUntilItHasTheOffsetsOfTheStoppedOne() throws Exception {
    String[] renamed = {"GROUP_ID", "renamed"};
    assertThatThrownBy(() -> account.accept(renamed)).hasMessageContaining("still has members");
    account.members.clear();
    assertThat(account.refusals(renamed))
        .singleElement()
        .asString()
        .contains("group 'delayline'", "is 'renamed'", "--accept-change");

    account.lags.put("delayline", Map.of("delay", 3L));
    account.accept(renamed);

    assertThat(account.lags.get("renamed")).isEqualTo(Map.of("delay", 3L));
    assertThat(account.refusals(renamed)).isEmpty();
    assertThat(account.refusals()).as("the former group").hasSize(1);
    assertThat(account.accept(renamed)).singleElement().asString().contains("no change");
  }

  @Test
  void theSettingsOfAStrayReplicaDoNotRefuseTheRunningGroup() throws Exception {
    var stray = Map.of("DELAYLINE_GROUP_ID", "stray");
    Instant later = account.clock.instant().plusSeconds(1);
    production.table().journal().put(new JournalEntry.Settings(later, stray, false));

    assertThat(check().refusals()).isEmpty();
  }

  @Test
  void aTableThatDoesNotKnowItsClusterIsRefusedWhileOtherReplicasRunOnIt() throws Exception {
    var unknown = new DelayTopicLog("delay", DelayTopicLog.UNKNOWN_ID, Instant.EPOCH);
    production.table().markers().putTopicLog(unknown);
    account.switchCluster("green");

    assertThat(check().refusals()).singleElement().asString().contains("The table 'delayline'");
  }

  @Test
  void ofTwoInstallationsThatClaimANewTableTogetherOnlyTheFirstStarts() {
    Installation second = account.installation(withOwnAws("GROUP_ID", "b", "TOPIC", "b"));
    var check = new OwnershipCheck(second, new TableActivity(account.clock));
    Findings findings = check.run(false);
    second
        .table()
        .journal()
        .put(new JournalEntry.Owner(account.clock.instant(), "green", "a", false));

    new ResourceClaim(second, account.clock).run(check, findings);

    assertThat(findings.refusals()).singleElement().asString().contains("cluster green");
    assertThat(account.tags).doesNotContainKey("other-delay");
  }

  @Test
  void aReplicaStartsBesideASiblingThatHasOnlyClaimedTheNewTableAndJoined() throws Exception {
    String[] second = withOwnAws("GROUP_ID", "second", "TOPIC", "second-delay");
    assertThat(account.refusals(second)).isEmpty();
    account.members.put("second", List.of("10.0.0.8"));

    assertThat(account.refusals(second)).isEmpty();
    assertThat(account.secondsWaited).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "DELAY_QUEUE, delayline-delay",
    "BURST_QUEUE, delayline-delay",
    "TICK_QUEUE, delayline-ticks.fifo"
  })
  void refusesEachQueueOfAnotherTable(String setting, String queue) throws Exception {
    account.switchCluster("green");

    assertThat(account.refusals(withOwnAws(setting, queue)))
        .singleElement()
        .asString()
        .contains(queue, "table 'delayline'", "is 'other'", "Set DELAYLINE_" + setting);
    assertThat(account.installation(OWN_AWS).table().owner()).as("it leaves no trace").isEmpty();
  }

  @Test
  void anotherTableIsAcceptedOnlyAfterTheFormerOneHasDeliveredItsMessages() throws Exception {
    String[] renamed = {"TABLE", "new"};
    account.members.clear();
    count(production, account.clock.instant().plusSeconds(3_600));
    assertThat(account.refusals(renamed)).hasSize(3);
    assertThatThrownBy(() -> account.accept(renamed)).hasMessageContaining("waiting messages");

    account.clock.advance(Duration.ofHours(1));
    tick();
    account.queued.put("delayline-delay", 1L);
    assertThatThrownBy(() -> account.accept(renamed)).hasMessageContaining("waiting messages");

    account.queued.clear();
    account.accept(renamed);
    assertThat(account.refusals(renamed)).isEmpty();
    assertThat(account.refusals()).as("the former table").hasSize(2);
  }

  @Test
  void aRestoredTableTakesTheQueuesOnceTheOriginalHasStopped() throws Exception {
    restoreAs("restored");
    assertThat(check("TABLE", "restored").refusals()).hasSize(2);

    assertThat(account.refusals("TABLE", "restored")).isEmpty();
    assertThat(account.tags.values()).containsOnly("restored");
  }

  @Test
  void theQueuesOfADeletedTableAreFree() throws Exception {
    restoreAs("restored");
    account.tables.remove("delayline");

    assertThat(account.refusals("TABLE", "restored")).isEmpty();
    assertThat(account.tags.values()).containsOnly("restored");
  }

  @Test
  void onlyATableThatHasUsedAQueueMayShareItWithOneThatItCannotRead() throws Exception {
    account.deniedTables.add("delayline");
    restoreAs("restored");
    StartCheck.Verdict restored = check("TABLE", "restored");
    assertThat(restored.refusals()).isEmpty();
    assertThat(restored.ownership().warnings())
        .singleElement()
        .asString()
        .startsWith("Cannot check");
    assertThat(account.tags.values()).containsOnly("delayline");

    account.switchCluster("green");
    assertThat(check("TABLE", "staging").refusals())
        .hasSize(2)
        .allMatch(refusal -> refusal.contains("cannot read the other table"));

    account.start(OWN_AWS);
    assertThat(check(withOwnAws("BURST_QUEUE", "delayline-delay")).refusals()).hasSize(1);
  }

  private void restoreAs(String name) {
    InstallationTable copy = account.installation("TABLE", name).table();
    production
        .table()
        .journal()
        .read(JournalEntry.Settings.class, Instant.EPOCH)
        .forEach(copy.journal()::put);
    production.table().owner().ifPresent(copy.journal()::put);
  }

  @Test
  void warnsAndStartsWithoutThePermissionForTags() throws Exception {
    account.deniesTags = true;

    StartCheck.Verdict verdict = check();

    assertThat(verdict.refusals()).isEmpty();
    assertThat(verdict.ownership().warnings())
        .isNotEmpty()
        .allMatch(it -> it.contains("sqs:ListQueueTags"));
  }

  @Test
  void aDelayTopicOfAnotherInstallationIsReusedOnlyWithOffsetsOfItsOwn() throws Exception {
    String[] second = withOwnAws("GROUP_ID", "second");
    assertThat(account.refusals(second))
        .singleElement()
        .asString()
        .contains("'delayline' is reading the delay topic 'delay'", "'second'", "DELAYLINE_TOPIC")
        .doesNotContain("--accept-change");
    assertThatThrownBy(() -> account.accept(second)).hasMessageContaining("is reading");

    account.members.clear();
    assertThat(account.refusals(second)).singleElement().asString().contains("has read");
    assertThatThrownBy(() -> account.accept(second))
        .hasMessageContainingAll("delayline export", "--group second --topic delay");
    assertThat(account.committedTopics("second")).isEmpty();

    account.resetOffsets("second", "delay");
    assertThat(account.refusals(second)).isEmpty();
  }

  @Test
  void aRenamedGroupDoesNotTakeAnotherInstallationsTopicAlong() {
    account.members.clear();
    account.lags.put("theirs", Map.of("shared", 1L));

    assertThatThrownBy(() -> account.accept("GROUP_ID", "renamed", "TOPIC", "delay,shared"))
        .hasMessageContaining("'theirs' has read the delay topic 'shared'");
    assertThat(account.committedTopics("renamed")).isEmpty();
  }

  @Test
  void aGroupCanBeRenamedTwice() throws Exception {
    account.members.clear();
    account.accept("GROUP_ID", "second");

    account.accept("GROUP_ID", "third");

    assertThat(account.refusals("GROUP_ID", "third")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "-86400, true, true",
    "30, true, true",
    "61, true, false",
    "-901, false, true",
    "-899, false, false"
  })
  void aMoveNeedsOffsetsInATopicThatMayBeAMirror(int second, boolean isCreateTime, boolean refuses)
      throws Exception {
    Instant written = Instant.parse("2027-03-01T09:00:00Z").plusSeconds(second);
    account.switchCluster("green");
    account.firstRecords = List.of(new ConsumerGroups.FirstRecord(written, isCreateTime));

    if (refuses) {
      assertThatThrownBy(account::accept)
          .hasMessageContainingAll("mirror", "--to-datetime 2027-03-01T09:00:00", "--to-earliest");
      assertThat(account.refusals()).hasSize(1);
      account.resetOffsets("delayline", "delay");
    }
    account.accept();

    assertThat(account.refusals()).isEmpty();
  }

  @Test
  void aMirrorThatHasCopiedTheOffsetsOfTheFormerGroupIsAccepted() throws Exception {
    account.switchCluster("green");
    account.firstRecords = List.of(new ConsumerGroups.FirstRecord(Instant.EPOCH, true));
    account.lags.put("delayline", Map.of("delay", 0L));

    account.accept("GROUP_ID", "renamed");

    assertThat(account.committedTopics("renamed")).containsExactly("delay");
  }

  @Test
  void aStoppedGroupsTopicWithoutRecordsIsFree() throws Exception {
    account.lags.put("former", Map.of("empty", 0L));

    assertThat(account.refusals("TOPIC", "delay,empty")).isEmpty();
  }

  @Test
  void aNewTableIsRefusedForAGroupThatHasRunWithAnother() throws Exception {
    assertThatThrownBy(() -> account.accept(OWN_AWS)).hasMessageContaining("still has members");
    account.members.clear();
    assertThat(account.refusals(OWN_AWS))
        .singleElement()
        .asString()
        .contains("The table 'other' is new", "delayline recover", "--accept-change");

    assertThatThrownBy(() -> account.accept(OWN_AWS))
        .hasMessageContainingAll("messages may still wait there", "--to-current");
    account.resetOffsets("delayline", "delay");
    assertThat(account.refusals(OWN_AWS)).isEmpty();
  }

  @Test
  void anEmptyTableWithTheNameOfADeletedOneCanBeAccepted() throws Exception {
    account.members.clear();
    account.tables.clear();
    assertThat(account.refusals()).singleElement().asString().contains("is new");

    account.accept();

    assertThat(account.refusals()).isEmpty();
  }

  @Test
  void acceptanceWaitsForAKilledMemberThatKafkaStillLists() throws Exception {
    account.accept(
        () -> {
          if (account.secondsWaited == 10) {
            account.members.clear();
          }
        },
        "GROUP_ID",
        "renamed");

    assertThat(account.refusals("GROUP_ID", "renamed")).isEmpty();
  }

  @Test
  void tagsThatAreThrottledForAWhileDecideNothing() throws Exception {
    account.switchCluster("green");
    account.throttlesTags = true;

    assertThat(
            account
                .admit(
                    account.installation("TABLE", "other"),
                    () -> account.throttlesTags = account.secondsWaited < 50)
                .refusals())
        .hasSize(2);
  }

  @Test
  void onlyAnInstallationWithUnchangedResourcesStartsDuringAnOutage() throws Exception {
    account.throttlesTags = true;

    StartCheck.Verdict unchanged = check();
    assertThat(unchanged.isDecided()).isTrue();
    assertThat(unchanged.refusals()).isEmpty();
    assertThat(unchanged.ownership().warnings()).singleElement().asString().contains("throttled");
    assertThat(account.secondsWaited).isEqualTo(15);

    assertThat(check("BURST_QUEUE", "new").isDecided()).isFalse();
  }

  @Test
  void anOriginalThatMissesATickInTheSameOutageHasNotStopped() throws Exception {
    restoreAs("restored");
    account.lags.clear();
    Runnable eachSecond =
        () -> {
          account.throttlesTags = account.secondsWaited >= 50 && account.secondsWaited < 90;
          if (account.secondsWaited == 120) {
            tick();
          }
        };

    assertThat(account.admit(account.installation("TABLE", "restored"), eachSecond).refusals())
        .hasSize(2);
  }

  @Test
  void aCommandClaimsNothing() throws Exception {
    Installation second = account.installation(withOwnAws("GROUP_ID", "b", "TOPIC", "b"));

    var check = new StartCheck(second, StartCheck.Caller.COMMAND, account.clock);

    assertThat(check.run(_ -> {}, _ -> true).refusals()).isEmpty();
    assertThat(second.table().owner()).isEmpty();
    assertThat(account.tags).doesNotContainKey("other-delay");
  }

  private static String[] withOwnAws(String... more) {
    return Stream.concat(Stream.of(OWN_AWS), Stream.of(more)).toArray(String[]::new);
  }

  private void tick() {
    account.tick(production);
  }

  /** Checks these settings while the first installation keeps running. */
  private StartCheck.Verdict check(String... settings) throws InterruptedException {
    return account.admit(account.installation(settings), this::tick);
  }
}
