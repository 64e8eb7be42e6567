package io.delayline.testkit.reporter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class BuildReporterTest {
  private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");
  private static final AtomicReference<Instant> NOW = new AtomicReference<>(START);

  private final AtomicBoolean hasReporter = new AtomicBoolean();
  @TempDir private Path target;

  static class Failing {
    @Test
    void connects() {
      throw new IllegalStateException("No replica started", new IOException("Port in use"));
    }
  }

  static class FailingSetUp {
    @BeforeAll
    static void start() {
      throw new IllegalStateException("No broker started");
    }

    @Test
    void neverRuns() {
      throw new AssertionError();
    }
  }

  static class Slow {
    @RepeatedTest(7)
    void takesTenSeconds() {
      NOW.updateAndGet(now -> now.plusSeconds(10));
    }
  }

  @Test
  void showsTheCausesOfAFailureAndNamesItsReports() {
    Path reports = target.resolve("reports");
    String name = Failing.class.getName();

    assertThat(run(Failing.class).lines())
        .containsExactly(
            "[testkit] FAILED BuildReporterTest$Failing: connects()",
            "  java.lang.IllegalStateException: No replica started",
            "  Caused by: java.io.IOException: Port in use",
            "  Stack trace: " + reports.resolve("TEST-" + name + ".xml"),
            "  Log, if the test wrote one: " + reports.resolve(name + "-output.txt"));
  }

  @Test
  void namesOnlyTheLogsThatWereWrittenSinceTheClassStarted() throws IOException {
    write("e2e-new/orders/relay-1.log", START.plusSeconds(1));
    write("local-world.log", START.plusSeconds(1));
    write("e2e-old/orders/relay-1.log", START.minusSeconds(1));
    write("classes/Main.class", START.plusSeconds(1));

    assertThat(run(Failing.class).lines().filter(line -> line.contains("replicas or emulators")))
        .containsExactly(
            "  Log of replicas or emulators: " + target.resolve("e2e-new"),
            "  Log of replicas or emulators: " + target.resolve("local-world.log"));
  }

  @Test
  void showsAFailureOfTheClassesSetUp() {
    assertThat(run(FailingSetUp.class)).contains("FAILED", "No broker started");
  }

  @Test
  void showsProgressEveryThirtySeconds() {
    assertThat(run(Slow.class).lines())
        .containsExactly(
            "[testkit] Running BuildReporterTest$Slow, 3 tests so far",
            "[testkit] Running BuildReporterTest$Slow, 6 tests so far");
  }

  @Test
  void ignoresARunThatATestHasLaunched() {
    hasReporter.set(true);

    assertThat(run(Failing.class)).isEmpty();
    assertThat(hasReporter).isTrue();
  }

  @Test
  void reportsEachOfSeveralRunsInOneJvm() {
    run(Slow.class);

    assertThat(run(Failing.class)).contains("FAILED");
  }

  private String run(Class<?> tests) {
    NOW.set(START);
    var output = new ByteArrayOutputStream();
    var console = new PrintStream(output, true, UTF_8);
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request().selectors(selectClass(tests)).build(),
            new BuildReporter(hasReporter, console, NOW::get, target.resolve("reports")));
    return output.toString(UTF_8);
  }

  private void write(String name, Instant time) throws IOException {
    Path file = target.resolve(name);
    Files.createDirectories(file.getParent());
    Files.setLastModifiedTime(Files.createFile(file), FileTime.from(time));
  }
}
