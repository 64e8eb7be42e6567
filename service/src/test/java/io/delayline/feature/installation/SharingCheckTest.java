package io.delayline.feature.installation;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.order.DelayTopicLog;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SharingCheckTest {
  private static final String[] OWN_AWS = {
    "TABLE", "other", "DELAY_QUEUE", "other-delay", "TICK_QUEUE", "other-ticks.fifo"
  };

  private final FakeAccount account = new FakeAccount();
  private final Installation production = account.start();
  private Runnable eachSecond = () -> account.tick(production);
  private int secondsWaited;

  @Test
  void anotherReplicaOfTheInstallationStartsAtOnceWithoutListingGroups() throws Exception {
    Findings findings = check("CANCEL", "on", "BURST_QUEUE", "burst");

    assertThat(findings.problems()).isEmpty();
    assertThat(findings.warnings()).isEmpty();
    assertThat(secondsWaited).isZero();
    assertThat(account.groupListings).isZero();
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

    assertThat(check(kept).problems()).isEmpty();
  }

  @Test
  void anAddedOrRecreatedDelayTopicIsNoConflict() throws Exception {
    production.table().markers().putTopicLog(new DelayTopicLog("delay", "blue/new", Instant.EPOCH));

    assertThat(check("TOPIC", "delay,more").problems()).isEmpty();
    assertThat(secondsWaited).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"delay", "staging-delay"})
  void refusesTheTableOfAnotherClusterAndNamesBoth(String topic) throws Exception {
    account.switchCluster("green");

    assertThat(check("TOPIC", topic).problems())
        .singleElement()
        .asString()
        .contains("The table 'delayline'", "cluster blue", "cluster green", "DELAYLINE_TABLE");
  }

  @Test
  void refusesARunningTableThatDoesNotKnowItsClusterUnlessThisGroupHasRun() throws Exception {
    var unknown = new DelayTopicLog("delay", DelayTopicLog.UNKNOWN_ID, Instant.EPOCH);
    production.table().markers().putTopicLog(unknown);
    assertThat(check().problems()).isEmpty();
    assertThat(secondsWaited).isZero();

    account.switchCluster("green");
    assertThat(check().problems()).singleElement().asString().contains("The table 'delayline'");
  }

  @Test
  void aMoveToAnotherClusterWaitsUntilTheOldReplicasHaveMissedATick() throws Exception {
    account.switchCluster("green");
    eachSecond = () -> {};

    assertThat(check().problems()).isEmpty();
    assertThat(secondsWaited).isBetween(79, 81);

    secondsWaited = 0;
    assertThat(check().problems()).isEmpty();
    assertThat(secondsWaited).as("the tick is already overdue").isZero();
  }

  @Test
  void theTicksOfASiblingThatHasMovedFirstAreNotThoseOfTheOldCluster() throws Exception {
    account.switchCluster("green");
    Installation sibling = account.installation();
    eachSecond =
        () -> {
          if (secondsWaited == 70) {
            account.claim(sibling);
            account.tick(sibling);
          } else if (secondsWaited == 71) {
            account.start();
          }
        };

    assertThat(check().problems()).isEmpty();
  }

  @Test
  void theFormerClusterIsRefusedAfterAMoveWithOtherTopicNames() throws Exception {
    account.switchCluster("green");
    account.start("TOPIC", "moved");
    account.switchCluster("blue");

    assertThat(check().problems()).singleElement().asString().contains("cluster green");
  }

  @Test
  void refusesTheTableOfAnotherGroupUntilThatHasStopped() throws Exception {
    String[] staging = {"GROUP_ID", "staging", "TOPIC", "staging-delay"};
    assertThat(check(staging).problems())
        .singleElement()
        .asString()
        .contains("The table 'delayline'", "group 'delayline'", "group 'staging'");

    account.members.clear();
    assertThat(check(staging).problems()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "DELAY_QUEUE, delayline-delay",
    "BURST_QUEUE, delayline-delay",
    "TICK_QUEUE, delayline-ticks.fifo"
  })
  void refusesEachQueueOfAnotherTable(String setting, String queue) throws Exception {
    account.switchCluster("green");

    assertThat(check(withOwnAws(setting, queue)).problems())
        .singleElement()
        .asString()
        .contains(queue, "table 'delayline'", "table 'other'", "Set DELAYLINE_" + setting);
  }

  @Test
  void onlyANewInstallationIsRefusedAQueueWhoseTableItCannotRead() throws Exception {
    account.deniedTables.add("delayline");
    account.members.clear();
    Findings renamedTable = check("TABLE", "restored");
    assertThat(renamedTable.problems()).isEmpty();
    assertThat(renamedTable.warnings()).singleElement().asString().startsWith("Cannot check");

    account.switchCluster("green");
    assertThat(check("TABLE", "staging").problems())
        .hasSize(2)
        .allMatch(problem -> problem.contains("table 'delayline', which these credentials"));
  }

  @Test
  void theQueuesOfADeletedTableAreFree() throws Exception {
    account.tables.clear();
    account.members.clear();

    assertThat(check("TABLE", "restored").problems()).isEmpty();
    account.start("TABLE", "restored");
    assertThat(account.tags.values()).containsOnly("restored");
  }

  @Test
  void warnsAndStartsWithoutThePermissionForTags() throws Exception {
    account.deniesTags = true;

    Findings findings = check();

    assertThat(findings.problems()).isEmpty();
    assertThat(findings.warnings()).singleElement().asString().contains("sqs:ListQueueTags");
    assertThat(account.claim(production)).hasSize(1);
  }

  @Test
  void refusesADelayTopicThatAnotherGroupReads() throws Exception {
    assertThat(check(withOwnAws("GROUP_ID", "second")).problems())
        .singleElement()
        .asString()
        .contains("topic 'delay'", "group 'delayline'", "group 'second'", "DELAYLINE_TOPIC");
  }

  @Test
  void refusesAGroupWhoseMembersUseAnotherTable() throws Exception {
    assertThat(check(OWN_AWS).problems())
        .singleElement()
        .asString()
        .contains("The consumer group 'delayline'", "10.0.0.7", "DELAYLINE_GROUP_ID");

    account.start(withOwnAws("GROUP_ID", "second", "TOPIC", "second-delay"));
    account.members.remove("second");
    assertThat(check(OWN_AWS).problems()).as("with a table that has been used").hasSize(1);
  }

  @Test
  void aKilledMemberThatKafkaStillListsIsNoRunningInstallation() throws Exception {
    eachSecond =
        () -> {
          if (secondsWaited == 10) {
            account.members.clear();
          }
        };

    assertThat(check(OWN_AWS).problems()).isEmpty();
  }

  @Test
  void aSeparateInstallationStartsAtOnce() throws Exception {
    assertThat(check(withOwnAws("GROUP_ID", "second", "TOPIC", "second-delay")).problems())
        .isEmpty();
    assertThat(secondsWaited).isZero();
  }

  @ParameterizedTest
  @CsvSource({"0, 4, false", "5, 9, false", "5, 9, true", "0, 50, false"})
  void tagsThatAreUnreadableForAWhileDecideNothing(int from, int to, boolean isDenied)
      throws Exception {
    account.switchCluster("green");
    eachSecond =
        () -> {
          boolean fails = secondsWaited >= from && secondsWaited < to;
          account.deniesTags = fails && isDenied;
          account.throttlesTags = fails && !isDenied;
          account.tick(production);
        };
    eachSecond.run();

    assertThat(check("TABLE", "other").problems())
        .hasSize(2)
        .allMatch(problem -> problem.contains("is used by another running installation"));
  }

  @Test
  void onlyAnInstallationWithUnchangedResourcesStartsDuringAnOutage() throws Exception {
    account.throttlesTags = true;

    Findings unchanged = check();
    assertThat(unchanged.problems()).isEmpty();
    assertThat(unchanged.warnings()).singleElement().asString().contains("is throttled");
    assertThat(secondsWaited).isEqualTo(15);

    assertThat(check("BURST_QUEUE", "new").problems())
        .singleElement()
        .asString()
        .contains("does not start", "is throttled");
  }

  @Test
  void aRivalThatMissesATickInTheSameOutageHasNotStopped() throws Exception {
    account.switchCluster("green");
    eachSecond =
        () -> {
          account.throttlesTags = secondsWaited >= 50 && secondsWaited < 90;
          if (secondsWaited == 120) {
            account.tick(production);
          }
        };

    assertThat(check("TABLE", "other").problems()).hasSize(2);
  }

  @Test
  void aRunningInstallationIsRefusedANewQueueWhoseTableItCannotRead() throws Exception {
    account.switchCluster("green");
    account.start(OWN_AWS);
    account.deniedTables.add("delayline");

    assertThat(check(withOwnAws("BURST_QUEUE", "delayline-delay")).problems())
        .singleElement()
        .asString()
        .contains("belongs to another installation");
  }

  private static String[] withOwnAws(String... more) {
    return Stream.concat(Stream.of(OWN_AWS), Stream.of(more)).toArray(String[]::new);
  }

  private Findings check(String... settings) throws InterruptedException {
    return check(account.installation(settings));
  }

  private Findings check(Installation own) throws InterruptedException {
    return new SharingCheck(own, SharingCheck.Scope.UNREAD_TOPICS, account.clock)
        .run(
            _ -> {},
            time -> {
              account.clock.advance(time);
              secondsWaited++;
              eachSecond.run();
              return false;
            });
  }
}
