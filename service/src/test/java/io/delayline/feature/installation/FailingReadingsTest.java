package io.delayline.feature.installation;

import static io.delayline.feature.installation.FixtureItems.count;
import static io.delayline.feature.installation.FixtureItems.defineSeries;
import static io.delayline.feature.installation.FixtureItems.message;
import static io.delayline.feature.installation.FixtureItems.park;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.Fuzz;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.tier.ObjectStore;
import io.delayline.feature.tier.ReferenceRowFactory;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the checks of an installation in random situations, in which any reading can fail. */
class FailingReadingsTest {
  /** The settings of a second installation that shares nothing with the default one. */
  private static final List<String> SEPARATE =
      List.of(
          "TABLE",
          "other",
          "DELAY_QUEUE",
          "other-delay",
          "TICK_QUEUE",
          "other-ticks.fifo",
          "GROUP_ID",
          "other",
          "TOPIC",
          "other");

  private static final List<List<String>> SHARED =
      List.of(
          List.of("TABLE", "delayline"),
          List.of("DELAY_QUEUE", "delayline-delay"),
          List.of("BURST_QUEUE", "delayline-delay"),
          List.of("TICK_QUEUE", "delayline-ticks.fifo"),
          List.of("GROUP_ID", "delayline"),
          List.of("TOPIC", "other,delay"));

  private final FakeAccount account = new FakeAccount();

  static IntStream runs() {
    return IntStream.range(0, Fuzz.inputs(120));
  }

  @ParameterizedTest
  @MethodSource("runs")
  void aSecondInstallationIsRefusedWhetherTheFirstRunsOrNot(int run) throws Exception {
    Random random = random(run);
    account.recordsOwner = random.nextBoolean();
    Installation rival = account.start();
    List<String> shared = SHARED.get(run % SHARED.size());
    if (shared.getFirst().equals("GROUP_ID")) {
      account.lags.computeIfAbsent("delayline", _ -> new HashMap<>()).put("other", 0L);
    } else if (!shared.getFirst().equals("TOPIC") && random.nextBoolean()) {
      account.switchCluster("green");
    }
    boolean isRunning = random.nextInt(4) > 0;
    if (!isRunning) {
      account.members.clear();
    }
    var ports = failures(random, 0, random.nextInt(200), false);

    assertThat(admit(ports.around(second(shared)), isRunning ? List.of(rival) : List.of()))
        .isNotEmpty();
  }

  @ParameterizedTest
  @MethodSource("runs")
  void aReplicaThatWasDeniedAReadingTakesNothingFromARunningRival(int run) throws Exception {
    Random random = random(run);
    Installation rival = account.start();
    Map<String, String> tags = Map.copyOf(account.tags);
    account.switchCluster("green");
    var ports = failures(random, 0, 1, true);

    admit(ports.around(second(SHARED.get(random.nextInt(4)))), List.of(rival));

    assertThat(account.tags).containsAllEntriesOf(tags);
    assertThat(rival.table().owner().map(JournalEntry.Owner::cluster)).contains("blue");
  }

  @ParameterizedTest
  @MethodSource("runs")
  void noFailureRefusesAnotherReplicaOfTheSameInstallation(int run) throws Exception {
    Random random = random(run);
    Installation own = account.start();
    var ports = failures(random, 0, random.nextInt(200), random.nextBoolean());

    assertThat(admit(ports.around(own), List.of(own))).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("runs")
  void noOutageLetsAReplicaStartWithoutAQueueThatHasMessages(int run) throws Exception {
    Random random = random(run);
    Installation before = account.start();
    account.queued.put("delayline-delay", 1L);
    Installation own =
        failures(random, 0, random.nextInt(200), false)
            .around(account.installation("DELAY_QUEUE", "new"));

    assertThat(admit(own, List.of(before))).singleElement().asString().contains("former queue");
  }

  @ParameterizedTest
  @MethodSource("runs")
  void noOutageLetsAReplicaRereadATopic(int run) {
    Random random = random(run);
    account.recordsOwner = random.nextBoolean();
    Installation own = account.start();
    account.lags.clear();
    OffsetGuard guard = account.guard(failures(random, 0, 20, false).around(own));

    for (int second = 0; second < 21; second++) {
      assertThat(guard.holds("delay")).isTrue();
      account.clock.advance(Duration.ofSeconds(1));
      guard.checkAndRecord();
    }
    assertThat(guard.problems()).hasSize(1);
  }

  @ParameterizedTest
  @MethodSource("runs")
  void afterAnyOutageATopicIsHeldOrHasItsSavedOffsets(int run) throws Exception {
    Random random = random(run);
    Installation own = account.start();
    var saved = account.commits;
    account.members.clear();
    account.lags.clear();
    account.commits = Map.of();
    account.clock.advance(Duration.ofDays(8));
    int outage = random.nextInt(30);

    OffsetGuard guard = account.startGuard(failures(random, 0, outage, false).around(own));

    assertThat(guard.holds("delay")).isEqualTo(!account.commits.equals(saved));
    account.clock.advance(Duration.ofSeconds(outage));
    assertThat(account.startGuard(own).holds("delay")).as("after a restart").isFalse();
    assertThat(account.commits("delayline", "delay")).isEqualTo(saved);
  }

  @ParameterizedTest
  @MethodSource("runs")
  void noOutageLetsAReplicaKeepRunningOnARestoredTable(int run) throws Exception {
    Random random = random(run);
    Installation own = account.start();
    account.createdAt.put("delayline", account.clock.instant().plusSeconds(1));
    Installation failing = failures(random, 0, random.nextInt(200), false).around(own);
    List<String> stops = new ArrayList<>(admit(failing, List.of()));

    new ReplacementMonitor(failing, account.clock, stops::add)
        .repeat(account.runFor(Duration.ofSeconds(220)));

    assertThat(stops).isNotEmpty().allMatch(reason -> reason.contains("restored from a backup"));
  }

  @ParameterizedTest
  @MethodSource("runs")
  void aFailureNeitherHidesNorEndsTheProblemOfAChange(int run) throws Exception {
    Random random = random(run);
    Installation own = afterRandomChanges(random);
    Function<Installation, Findings> check =
        run % 3 == 0
            ? it -> new RemovedTopicCheck(it, ObjectStore.NONE, account.clock, Sleeper::real).run()
            : it -> new ChangeCheck(it, account.clock).run();
    List<String> expected = check.apply(own).problems();
    Installation failing =
        failures(random, random.nextInt(2), random.nextInt(2_000), false).around(own);
    var monitor =
        new ChangeMonitor(() -> {
          Findings found = check.apply(failing);
          assertThat(found.problems().equals(expected) || !found.failedChecks().isEmpty())
              .as("a check that misses a problem says that it has failed")
              .isTrue();
          return found;
        });
    Instant end = account.clock.instant().plusSeconds(2_700);
    Set<String> shown = new HashSet<>();

    monitor.check();
    monitor.repeat(time -> {
      shown.addAll(monitor.problems());
      assertThat(monitor.problems()).containsExactlyInAnyOrderElementsOf(shown);
      account.clock.advance(time);
      return account.clock.instant().isAfter(end);
    });

    assertThat(monitor.problems()).containsExactlyInAnyOrderElementsOf(expected);
  }

  private Installation afterRandomChanges(Random random) {
    Installation before =
        account.start(
            "TOPIC",
            "delay,shop",
            "TOPIC_TARGETS",
            "delay=a; shop=orders",
            "CANCEL",
            "on",
            "S3_BUCKET",
            "tier",
            "BURST_QUEUE",
            "burst");
    Instant due = Instant.parse("2027-03-02T12:00:00Z");
    count(before, due);
    Stream.<Runnable>of(
            () -> account.queued.put("burst", 1L),
            () -> account.lags.put("delayline", new HashMap<>(Map.of("shop", 1L))),
            () -> park(before, due, ReferenceRowFactory.SORT_KEY_PREFIX + "a"),
            () -> park(before, message("shop", "reminder", due)),
            () -> defineSeries(before, "shop", "daily"))
        .filter(_ -> random.nextBoolean())
        .forEach(Runnable::run);
    return account.start();
  }

  /** Generators with consecutive seeds start with similar values. */
  private static Random random(int run) {
    return new Random(Fuzz.random(run).nextLong());
  }

  private FailingPorts failures(Random random, int startSecond, int seconds, boolean refuses) {
    return new FailingPorts(
        random,
        account.clock,
        Duration.ofSeconds(startSecond),
        Duration.ofSeconds(seconds),
        refuses);
  }

  private Installation second(List<String> shared) {
    return account.installation(
        Stream.concat(SEPARATE.stream(), shared.stream()).toArray(String[]::new));
  }

  /** Makes the steps of a starting replica, and returns its refusals. */
  private List<String> admit(Installation own, List<Installation> running)
      throws InterruptedException {
    StartCheck.Verdict verdict;
    do {
      verdict = account.admit(own, () -> running.forEach(account::tick));
    } while (!verdict.isDecided());
    return verdict.refusals();
  }
}
