package io.delayline.sim.explore;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.sim.harness.engine.Seeds;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

/** Explores a small family in real workers. */
class ExploreCommandTest {
  /** Runs only in a worker. */
  @EnabledIfSystemProperty(named = "sample", matches = "on")
  static class Sample {
    @Test
    void fails() {
      long seed = Seeds.exploredOr(0);
      System.out.println("tracing r" + Integer.getInteger("simulation.record"));
      throw new AssertionError("lost a record with seed " + seed);
    }

    @Test
    void takesNoSeed(TestReporter reporter) {
      reporter.publishEntry(Map.of("a replica crashed", "true", "a target waited", "false"));
      LoggerFactory.getLogger(Sample.class).error("a replica's log");
    }

    @Test
    void dies() {
      Runtime.getRuntime().halt(0);
    }

    @Test
    void hangs() throws InterruptedException {
      new CountDownLatch(1).await();
    }
  }

  private record Outcome(int exitCode, String output) {}

  private static final List<TestMethod> METHODS = TestMethod.of(Sample.class);

  @TempDir private Path reports;

  @Test
  void reportsAFailureWithTheCommandThatReplaysIt() {
    Outcome found = explore("--minutes 10 --workers 1 -Dsample=on --skip *#dies,*#hangs");

    assertThat(found.exitCode()).isOne();
    assertThat(found.output())
        .containsPattern("Sample +6 +5 ")
        .contains("never reached")
        .doesNotContain("tracing");
    assertThat(reports.resolve("branches.txt"))
        .content()
        .containsPattern("\n0 +intake/\\w+\\.java:\\d+ +} catch ");

    String arguments =
        found.output().lines().toList().getLast().replace("  simulation/explore ", "");
    String promise = "lost a record with seed " + arguments.split(" ", -1)[1];
    Outcome replayed = explore(arguments + " --trace 17");

    assertThat(found.output().substring(found.output().indexOf("runs FAILED"))).contains(promise);
    assertThat(replayed.output()).contains(promise, "tracing r17");
    assertThat(replayed.exitCode()).isOne();
  }

  @Test
  void passesWithoutShowingLogs() {
    Outcome outcome = explore("--seed 1 -Dsample=on Sample#takesNoSeed");

    assertThat(outcome.output()).contains("takes no seed").doesNotContain("a replica's log");
    assertThat(outcome.exitCode()).isZero();
  }

  @Test
  void reportsInWhatShareOfTheRunsAnObservationHeld() {
    Outcome outcome = explore("--seed 1 -Dsample=on Sample#takesNoSeed Sample#fails");

    assertThat(outcome.output())
        .contains("Sample: in 1 of 2 runs (50 %), a replica crashed.")
        .contains("Sample: in 0 of 2 runs (0 %), a target waited.");
  }

  @Test
  void aDisabledTestIsNoSuccess() {
    Outcome outcome = explore("--seed 1 Sample#fails");

    assertThat(outcome.output()).contains("not run: fails", "No test ran");
    assertThat(outcome.exitCode()).isOne();
  }

  @Test
  void aDeadWorkerFailsItsRunAndIsReplaced() throws Exception {
    try (WorkerProcess worker = worker(Duration.ofMinutes(5))) {
      assertThat(worker.execute(run("dies")))
          .matches(WorkerResult::failed)
          .asString()
          .contains("The worker died: exit code 0");
      assertThat(worker.execute(run("takesNoSeed")).status()).isEqualTo(WorkerResult.Status.PASSED);
    }
  }

  @Test
  void aHungWorkerFailsItsRun() throws Exception {
    try (WorkerProcess worker = worker(Duration.ofMillis(200))) {
      assertThat(worker.execute(run("hangs")))
          .matches(WorkerResult::failed)
          .asString()
          .contains("The worker hung");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "Sample, Give either --minutes",
    "--minutes 1 --seed 1, Give either --minutes",
    "--minutes 0, must be above 0",
    "--minutes 1 --workers 0, must be at least 1",
    "--minutes 1 --trace 17, needs --seed",
    "--minutes 1 -Dsimulation.seed=1, Give the seed with --seed",
    "--minutes 1 Simple, The families are Sample.",
    "--minutes 1 --skip Sample#typo, No test matches",
    "--minutes 1 --skip Sam*, leaves no test"
  })
  void rejectsWrongArguments(String arguments, String message) {
    Outcome outcome = explore(arguments);

    assertThat(outcome.output()).contains(message);
    assertThat(outcome.exitCode()).isEqualTo(2);
  }

  @Test
  void findsTheGeneratorButNotItsOwnTests() {
    assertThat(TestMethod.ofSimulation())
        .extracting(TestMethod::family)
        .contains(TimeSharingSchedule.GENERATOR, TimeSharingSchedule.RECOVERY_GENERATOR)
        .contains("SimulatorTest", "ParkingSimulationTest", "CancelSimulationTest")
        .doesNotContain("Sample", "ExploreCommandTest");
  }

  private Outcome explore(String arguments) {
    var text = new StringWriter();
    var out = new PrintWriter(text);
    var command = new ExploreCommand(METHODS, Path.of("../service/src/main/java"), reports, out);
    int exitCode = new CommandLine(command).setErr(out).execute(arguments.split(" "));
    return new Outcome(exitCode, text.toString());
  }

  private static WorkerProcess worker(Duration timeout) {
    return new WorkerProcess(new WorkerProcess.Settings(List.of("-Dsample=on"), timeout, _ -> {}));
  }

  private static SeededRun run(String name) {
    return new SeededRun(
        METHODS.stream().filter(method -> method.name().equals(name)).findAny().orElseThrow(), 1);
  }
}
