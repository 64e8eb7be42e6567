package io.delayline.testkit.reporter;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Shows the progress and the failures of a Maven build whose tests write their output to files.
 * Every module compiles this package with its tests, so it must remain valid Java 17.
 */
public final class BuildReporter implements TestExecutionListener {
  /** Reaches the terminal, because Maven redirects {@code System.err} but not its descriptor. */
  public static final PrintStream CONSOLE =
      new PrintStream(new FileOutputStream(FileDescriptor.err), true, UTF_8);

  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(30);
  private static final AtomicBoolean JVM_HAS_REPORTER = new AtomicBoolean();

  private final AtomicBoolean hasReporter;
  private final PrintStream console;
  private final InstantSource clock;
  private final Path reports;
  private final String prefix = "[" + Path.of("").toAbsolutePath().getFileName() + "] ";
  private final Map<String, Instant> startByClass = new HashMap<>();
  private Instant nextProgress;
  private int finishedTests;

  /** False in a run that a test has launched, whose tests may fail on purpose. */
  private boolean isReporting;

  /** JUnit calls this constructor. */
  public BuildReporter() {
    this(
        JVM_HAS_REPORTER,
        CONSOLE,
        InstantSource.system(),
        Path.of(System.getProperty("tests.reports", "target/surefire-reports")).toAbsolutePath());
  }

  BuildReporter(AtomicBoolean hasReporter, PrintStream console, InstantSource clock, Path reports) {
    this.hasReporter = hasReporter;
    this.console = console;
    this.clock = clock;
    this.reports = reports;
    this.nextProgress = clock.instant().plus(PROGRESS_INTERVAL);
  }

  @Override
  public synchronized void testPlanExecutionStarted(TestPlan plan) {
    isReporting = hasReporter.compareAndSet(false, true);
  }

  @Override
  public synchronized void testPlanExecutionFinished(TestPlan plan) {
    if (isReporting) {
      hasReporter.set(false);
    }
  }

  @Override
  public synchronized void executionStarted(TestIdentifier test) {
    startByClass.putIfAbsent(classOf(test), clock.instant());
  }

  @Override
  public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (!isReporting) {
      return;
    }
    String className = classOf(test);
    String simpleName = className.substring(className.lastIndexOf('.') + 1);
    if (result.getStatus() == TestExecutionResult.Status.FAILED) {
      console.println(prefix + "FAILED " + simpleName + ": " + test.getLegacyReportingName());
      var report = new FailureReport(reports, className);
      result.getThrowable().map(FailureReport::causes).ifPresent(console::print);
      console.print(report.files(startByClass.getOrDefault(className, Instant.EPOCH)));
    }
    if (test.isTest()) {
      finishedTests++;
      if (!clock.instant().isBefore(nextProgress)) {
        nextProgress = clock.instant().plus(PROGRESS_INTERVAL);
        console.println(prefix + "Running " + simpleName + ", " + finishedTests + " tests so far");
      }
    }
  }

  /** Returns the top-level class, after which Maven names the report. */
  private static String classOf(TestIdentifier test) {
    return test.getUniqueIdObject().getSegments().stream()
        .filter(segment -> segment.getType().startsWith("class"))
        .map(UniqueId.Segment::getValue)
        .findFirst()
        .orElse(test.getDisplayName());
  }
}
