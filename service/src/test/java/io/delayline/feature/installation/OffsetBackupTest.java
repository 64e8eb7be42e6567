package io.delayline.feature.installation;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.journal.JournalEntry.SavedOffsets;
import io.delayline.feature.journal.JournalEntry.SavedOffsets.Commit;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lets the offsets of an installation expire, and starts it again. */
class OffsetBackupTest {
  private static final Map<Integer, Commit> LATER =
      Map.of(0, new Commit(8, "ahead-v2:8:9 blue/id"));

  private final FakeAccount account = new FakeAccount();
  private Installation own = account.start();

  @Test
  void aCleanStopResumesAtTheLastCommitWithItsMetadata() throws Exception {
    account.commits = LATER;
    account.guard(own).checkAndRecord();
    stopForAWeek();

    var guard = new OffsetGuard(own, StartCheck.Caller.REPLICA, account.clock, _ -> {});
    assertThat(guard.start(_ -> true)).singleElement().asString().contains("2027-03-01T09:00:00");

    assertThat(guard.holds("delay")).isFalse();
    assertThat(guard.problems()).isEmpty();
    assertThat(committed()).isEqualTo(LATER);
  }

  @Test
  void aKillLosesAtMostAMinuteOfCommits() throws Exception {
    OffsetGuard guard = account.guard(own);
    Pause minute = account.runFor(Duration.ofSeconds(60));
    guard.repeat(time -> {
      account.commits = LATER;
      return minute.await(time);
    });
    stopForAWeek();

    account.startGuard(own);

    assertThat(committed()).isEqualTo(LATER);
    assertThat(saved()).hasSize(1);
  }

  @Test
  void kafkasOffsetsWinAndTheCopyFollowsAReset() throws Exception {
    var reset = Map.of(0, new Commit(1, ""));
    account.members.clear();
    account.commits = reset;

    account.startGuard(own).checkAndRecord();

    assertThat(committed()).isEqualTo(reset);
    assertThat(saved()).extracting(SavedOffsets::partitions).containsExactly(reset);
  }

  @Test
  void anEmptyReadingDoesNotReplaceTheCopy() {
    List<SavedOffsets> before = saved();
    stopForAWeek();

    account.guard(own).checkAndRecord();

    assertThat(saved()).isNotEmpty().isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"stale", "beyond the end", "missing partition", "restored table"})
  void aDoubtAboutTheCopyHoldsTheTopic(String doubt) throws Exception {
    switch (doubt) {
      case "stale" -> {
        account.clock.advance(Duration.ofMinutes(6));
        account.tick(own);
      }
      case "beyond the end" -> account.endOffsets = Map.of(0, 4L);
      case "missing partition" -> account.endOffsets = Map.of();
      default -> account.createdAt.put("delayline", account.clock.instant().plusSeconds(60));
    }
    stopForAWeek();

    assertThat(account.startGuard(own).holds("delay")).isTrue();
    assertThat(committed()).isEmpty();
  }

  @Test
  void aTopicWithoutAnIdIsHeld() throws Exception {
    account.hasTopicIds = false;
    account.guard(own).checkAndRecord();
    stopForAWeek();

    assertThat(account.startGuard(own).holds("delay")).isTrue();
  }

  @Test
  void aRecreatedTopicIsReadFromItsBeginning() throws Exception {
    stopForAWeek();
    account.topicGeneration = "2";

    assertThat(account.startGuard(own).holds("delay")).isFalse();
    assertThat(committed()).isEmpty();
  }

  @Test
  void aTopicThatIsRecreatedUnderARunningReplicaResumesToo() throws Exception {
    OffsetGuard running = account.guard(own);
    running.checkAndRecord();
    account.topicGeneration = "2";
    account.commits = LATER;
    running.checkAndRecord();
    stopForAWeek();

    account.startGuard(own);

    assertThat(committed()).isEqualTo(LATER);
  }

  /** Only the offsets show how many records the retention has deleted unread. */
  @Test
  void aTopicWhoseRecordsHaveAllExpiredGetsItsOffsetsToo() throws Exception {
    own = account.start("TOPIC", "delay,empty");
    stopForAWeek();

    account.startGuard(own);

    assertThat(account.committedTopics("delayline")).containsExactlyInAnyOrder("delay", "empty");
  }

  @Test
  void aGroupWithMembersIsHeldUntilAllReplicasStartAgain() throws Exception {
    stopForAWeek();
    account.members.put("delayline", List.of("10.0.0.7"));
    OffsetGuard held = account.startGuard(own);
    assertThat(held.holds("delay")).isTrue();
    assertThat(held.problems()).singleElement().asString().contains("Stop all replicas, and start");
    account.tick(own);

    account.members.clear();

    assertThat(account.startGuard(own).holds("delay")).isFalse();
    assertThat(committed()).isNotEmpty();
  }

  @Test
  void aCommandOnlySaysWhatAStartWouldDo() throws Exception {
    stopForAWeek();
    var guard = new OffsetGuard(own, StartCheck.Caller.COMMAND, account.clock, _ -> {});

    assertThat(guard.start(_ -> true)).hasSize(1);

    assertThat(guard.problems()).isEmpty();
    assertThat(committed()).isEmpty();
  }

  @Test
  void omitsTheMetadataThatWouldNotFitIntoAnItem() {
    var large = new Commit(3, "ahead-v2:" + "x".repeat(4_000) + " blue/id");
    account.commits = IntStream.range(0, 100).boxed().collect(Collectors.toMap(i -> i, _ -> large));

    account.guard(own).checkAndRecord();

    assertThat(saved().getFirst().partitions().values())
        .hasSize(100)
        .containsOnly(new Commit(3, "blue/id"));
  }

  @Test
  void theTableTellsARecoveryWhenTheGroupLastReadAHeldTopic() {
    stopForAWeek();
    account.guard(own);
    Instant stop = Instant.parse("2027-03-01T09:00:00Z");

    assertThat(own.table().offsets(own.groups().logId("delay")).orElseThrow().lostAfter())
        .contains(stop);
  }

  private Map<Integer, Commit> committed() {
    return account.commits("delayline", "delay");
  }

  private List<SavedOffsets> saved() {
    return own.table().journal().read(SavedOffsets.class, Instant.EPOCH);
  }

  private void stopForAWeek() {
    account.members.clear();
    account.lags.clear();
    account.commits = Map.of();
    account.clock.advance(Duration.ofDays(8));
  }
}
