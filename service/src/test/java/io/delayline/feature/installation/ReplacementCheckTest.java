package io.delayline.feature.installation;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.journal.JournalStore;
import io.delayline.model.ServiceUnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplacementCheckTest {
  private final FakeAccount account = new FakeAccount();
  private final List<String> stops = new ArrayList<>();

  @Test
  void aRestoredTableIsRefusedUntilItIsAccepted() throws Exception {
    Installation own = account.start();
    recreate("delayline");

    assertThat(check(own).isRestoredTable()).isTrue();
    assertThat(account.refusals())
        .singleElement()
        .asString()
        .contains("recover --yes --damaged-at 2027-03-01T09:00:00Z'", "--accept-change");
    assertThat(account.accept()).singleElement().asString().contains("Accepted the table");

    assertThat(account.refusals()).isEmpty();
    assertThat(account.accept()).singleElement().asString().contains("no change");
  }

  @Test
  void aTableAndQueuesWithoutRecordedTimesAreTakenAsTheyAre() throws Exception {
    account.recordsOwner = false;
    Installation own = account.start();
    recreate("delayline");
    recreate("delayline-delay");

    assertThat(account.refusals()).isEmpty();
    ReplacementMonitor monitor = monitor(own);

    assertThat(monitor.problems()).isEmpty();
    assertThat(stops).isEmpty();
    recreate("delayline");
    assertThat(account.refusals()).hasSize(1);
  }

  @Test
  void aRunningReplicaStopsWithinTenSecondsOfARestore() throws Exception {
    ReplacementMonitor monitor = monitor(account.start());
    recreate("delayline");

    monitor.repeat(account.runFor(Duration.ofSeconds(10)));

    assertThat(stops).singleElement().asString().contains("restored from a backup");
  }

  @Test
  void anEmptyTableThatARunningReplicaHasFilledIsRefusedButIsNoBackup() throws Exception {
    Installation empty = account.installation();
    account.tables.clear();
    Installation before = account.start();
    var journal = new SwitchingJournal(before.table().journal());
    ReplacementMonitor monitor = monitor(journal.in(before));
    journal.current = empty.table().journal();
    recreate("delayline");

    monitor.repeat(account.runFor(Duration.ofSeconds(10)));

    assertThat(stops).hasSize(1);
    assertThat(check(empty).tableRefusal().orElseThrow()).contains("--damaged-at TIME");
    assertThat(check(empty).isRestoredTable()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"delayline-delay", "burst"})
  void aRecreatedQueueIsAProblemUntilItIsAcceptedBesideTheReplicas(String queue) throws Exception {
    Installation own = account.start("BURST_QUEUE", "burst");
    ReplacementMonitor monitor = monitor(own);
    recreate(queue);

    monitor.repeat(account.runFor(Duration.ofMinutes(1)));
    assertThat(monitor.problems()).singleElement().asString().contains(queue, "delayline recover");
    assertThat(account.refusals("BURST_QUEUE", "burst")).isEmpty();
    assertThat(monitor(own).problems()).as("after a restart").hasSize(1);

    account.accept("BURST_QUEUE", "burst");
    monitor.repeat(account.runFor(Duration.ofSeconds(10)));
    assertThat(monitor.problems()).isEmpty();
    assertThat(account.secondsWaited).isZero();
    assertThat(stops).isEmpty();
  }

  @Test
  void aRecoveryFromAfterTheQueuesCreationDoesNotEndItsProblem() {
    Installation own = account.start();
    Instant created = recreate("delayline-delay");

    assertThat(check(own).acceptQueues(created.plusSeconds(1))).isEmpty();
    assertThat(check(own).acceptQueues(created)).containsExactly("delayline-delay");
  }

  @Test
  void aTickQueueAndAQueueThatWasRecreatedWhileUnusedAreNoProblem() {
    account.start("BURST_QUEUE", "burst");
    account.start();
    recreate("burst");
    recreate("delayline-ticks.fifo");

    Installation own = account.start("BURST_QUEUE", "burst");

    assertThat(monitor(own).problems()).isEmpty();
    recreate("burst");
    assertThat(monitor(own).problems()).hasSize(1);
  }

  @Test
  void aFailedReadingDoesNotEndTheProblem() throws Exception {
    Installation own = account.start();
    var journal = new SwitchingJournal(own.table().journal());
    recreate("delayline-delay");
    ReplacementMonitor monitor = monitor(journal.in(own));
    journal.isDown = true;

    monitor.repeat(account.runFor(Duration.ofMinutes(2)));

    assertThat(monitor.problems()).hasSize(1);
  }

  private Instant recreate(String name) {
    account.clock.advance(Duration.ofHours(1));
    Instant created = account.clock.instant();
    account.createdAt.put(name, created);
    account.clock.advance(Duration.ofSeconds(1));
    return created;
  }

  private ReplacementCheck check(Installation own) {
    return new ReplacementCheck(own, account.clock);
  }

  private ReplacementMonitor monitor(Installation own) {
    var monitor = new ReplacementMonitor(own, account.clock, stops::add);
    monitor.check();
    return monitor;
  }

  /** The journal of a table that is replaced or fails under a running replica. */
  private static final class SwitchingJournal implements JournalStore {
    JournalStore current;
    boolean isDown;

    SwitchingJournal(JournalStore first) {
      current = first;
    }

    Installation in(Installation own) {
      InstallationTable it = own.table();
      var table =
          new InstallationTable(
              it.name(),
              it.createdAt(),
              this,
              it.markers(),
              it.checkpoints(),
              it.backlog(),
              it.rows(),
              it.series(),
              it.purges(),
              it.parser());
      return new Installation(
          own.settings(), own.groupId(), table, own.groups(), own.queues(), own.otherTables());
    }

    @Override
    public void put(JournalEntry entry) {
      current.put(entry);
    }

    @Override
    public <T extends JournalEntry> List<T> read(Class<T> kind, Instant since) {
      if (isDown) {
        throw new ServiceUnavailableException("The table is down");
      }
      return current.read(kind, since);
    }
  }
}
