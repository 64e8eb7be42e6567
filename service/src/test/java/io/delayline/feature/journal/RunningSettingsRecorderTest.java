package io.delayline.feature.journal;

import static io.delayline.codec.SampleMessages.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class RunningSettingsRecorderTest {
  private final ManualClock clock = new ManualClock(NOON);
  private final TestTable table = new TestTable();
  private final SettingsRecorder journal = new SettingsRecorder(table.journal(), clock);
  private final List<Replica> running = new ArrayList<>();
  private final Set<String> members = new HashSet<>();
  private int memberIds;
  private int reads;

  private final class Replica {
    private final String name;
    private final RunningSettingsRecorder recorder;
    private String memberId = "";

    /** Makes it a replica of 0.9.0, which records its settings only at its start. */
    private boolean isReleased;

    Replica(String name) {
      this.name = name;
      Map<String, String> values = Map.of("name", name);
      journal.record(values, false);
      recorder =
          new RunningSettingsRecorder(
              journal, () -> values, this::otherMembers, new FakeHost(clock).nanos());
      running.add(this);
    }

    private Optional<Set<String>> otherMembers() {
      Set<String> others = new HashSet<>(members);
      return others.remove(memberId) ? Optional.of(others) : Optional.empty();
    }

    void join() {
      memberId = "member-" + memberIds++;
      members.add(memberId);
    }

    void leave() {
      members.remove(memberId);
    }

    void stop() {
      leave();
      running.remove(this);
    }
  }

  private Replica start(String name) {
    var replica = new Replica(name);
    run(4);
    replica.join();
    run(4);
    return replica;
  }

  private void run(int seconds) {
    for (int i = 0; i < seconds; i += 2) {
      clock.advance(Duration.ofSeconds(2));
      for (Replica replica : running) {
        reads += !replica.isReleased && replica.recorder.recordIfDue() ? 1 : 0;
      }
    }
  }

  private List<String> recorded() {
    return journal.history().stream().map(it -> it.values().getOrDefault("name", "")).toList();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void recordsTheRunningSettingsWithinThreeMinutesOfEachAbandonedDeployment(boolean hasJoined) {
    start("old");
    start("old");
    for (int attempt = 0; attempt < 2; attempt++) {
      (hasJoined ? start("new") : new Replica("new")).stop();
      run(180);
    }

    assertThat(recorded()).containsExactly("old", "new", "old", "new", "old");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRollingDeploymentOfAnyLengthAndReleaseAddsOneEntry(boolean isReleased) {
    List<Replica> old = List.of(start("old"), start("old"));
    for (Replica replaced : old) {
      start("new").isReleased = isReleased;
      run(3_600);
      replaced.stop();
    }
    run(600);

    assertThat(recorded()).containsExactly("old", "new");
  }

  @Test
  void aNewReplicaHasTwoMinutesToJoin() {
    start("old");
    var slow = new Replica("new");
    run(118);
    slow.join();
    run(600);

    assertThat(recorded()).containsExactly("old", "new");
  }

  @Test
  void replicasThatJoinLaterRecordTheirSettingsAgainOnce() {
    start("old");
    List<Replica> slow = List.of(new Replica("new"), new Replica("new"));
    run(600);
    slow.forEach(Replica::join);
    run(3_600);

    assertThat(recorded()).containsExactly("old", "new", "old", "new");
  }

  @Test
  void newReplicasThatHaveLeftTheGroupForAWhileRecordTheirSettingsAgainOnce() {
    start("old");
    List<Replica> away = List.of(start("new"), start("new"));
    away.forEach(Replica::leave);
    run(600);
    away.forEach(Replica::join);
    run(3_600);

    assertThat(recorded()).containsExactly("old", "new", "old", "new");
  }

  @Test
  void anOldReplicaThatRestartsDuringADeploymentIsNotTheLatestAfterIt() {
    start("new");
    Replica restarted = start("old");
    run(600);
    assertThat(recorded()).containsExactly("new", "old");

    restarted.stop();
    run(180);

    assertThat(recorded()).containsExactly("new", "old", "new");
  }

  @Test
  void aReplicaOutsideTheGroupRecordsNothing() {
    start("old").leave();
    start("new").stop();
    run(600);

    assertThat(recorded()).containsExactly("old", "new");
  }

  @Test
  void anOutageOfTheTableOnlyPostponesTheEntry() {
    start("old");
    start("new").stop();
    table.unavailable(true);
    run(600);
    table.unavailable(false);
    run(180);

    assertThat(recorded()).containsExactly("old", "new", "old");
  }

  @Test
  void readsTheJournalOnceAMinute() {
    start("old");
    reads = 0;

    run(3_600);

    assertThat(reads).isEqualTo(60);
  }

  static IntStream seeds() {
    return IntStream.range(0, 30);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void afterAnyStartsAndStopsTheJournalSettlesOnTheYoungestReplica(int seed) {
    var random = new Random(seed);
    start("a");
    for (int i = 0; i < 12; i++) {
      if (running.size() > 1 && random.nextBoolean()) {
        running.get(random.nextInt(running.size())).stop();
      } else {
        start(List.of("a", "b", "c").get(random.nextInt(3)));
      }
      run(random.nextInt(240));
    }
    run(180);
    List<String> settled = recorded();
    run(600);

    assertThat(recorded()).isEqualTo(settled).last().isEqualTo(running.getLast().name);
  }
}
