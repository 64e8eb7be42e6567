package io.delayline.sim.explore;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.Logger;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.delayline.sim.harness.engine.Seeds;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import org.jacoco.agent.rt.RT;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import org.slf4j.LoggerFactory;

/**
 * A worker's JVM. It reads a {@link SeededRun} from each line of its input, and answers with a line
 * that holds {@link #RESULT_PREFIX} and the {@link WorkerResult}. Both are JSON.
 */
final class WorkerMain {
  static final String RESULT_PREFIX = "explore-result:";
  static final String SEND_PROBES = "explore.probes";
  static final ObjectMapper JSON = new ObjectMapper();

  private static final int MAX_MESSAGE_LENGTH = 4_000;
  private static final int MAX_FAILURES = 3;
  private static final int MAX_FRAMES = 4;

  private WorkerMain() {}

  public static void main(String[] args) throws IOException {
    // A hung test would never see the end of the input.
    var _ =
        ProcessHandle.current()
            .parent()
            .orElseThrow()
            .onExit()
            .thenRun(() -> Runtime.getRuntime().halt(1));
    ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).detachAndStopAllAppenders();
    Launcher launcher = LauncherFactory.create();
    var input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      WorkerResult result = execute(launcher, JSON.readValue(line, SeededRun.class));
      System.out.println(RESULT_PREFIX + JSON.writeValueAsString(result));
    }
  }

  private static WorkerResult execute(Launcher launcher, SeededRun run) {
    System.setProperty(Seeds.PROPERTY, Long.toString(run.seed()));
    long requests = Seeds.requests();
    var listener = new SummaryGeneratingListener();
    var observer = new ObservationListener();
    launcher.execute(
        LauncherDiscoveryRequestBuilder.request()
            .selectors(DiscoverySelectors.selectUniqueId(run.method().id()))
            .build(),
        listener,
        observer);
    TestExecutionSummary summary = listener.getSummary();
    String failure =
        summary.getFailures().stream()
            .limit(MAX_FAILURES)
            .map(WorkerMain::describe)
            .collect(Collectors.joining("\n"));
    return new WorkerResult(
        status(summary),
        Seeds.requests() > requests,
        failure,
        observer.observations(),
        takeProbes());
  }

  private static WorkerResult.Status status(TestExecutionSummary summary) {
    if (summary.getTotalFailureCount() > 0) {
      return WorkerResult.Status.FAILED;
    }
    return summary.getTestsSucceededCount() > 0
        ? WorkerResult.Status.PASSED
        : WorkerResult.Status.SKIPPED;
  }

  private static String takeProbes() {
    return Boolean.getBoolean(SEND_PROBES)
        ? Base64.getEncoder().encodeToString(RT.getAgent().getExecutionData(true))
        : "";
  }

  /** The test's arguments, the message, and where the root cause was thrown. */
  private static String describe(TestExecutionSummary.Failure failure) {
    Throwable thrown = failure.getException();
    List<String> lines = new ArrayList<>();
    lines.add(failure.getTestIdentifier().getDisplayName() + ": " + message(thrown));
    for (Throwable cause = thrown.getCause(); cause != null; cause = cause.getCause()) {
      lines.add("caused by " + message(cause));
      thrown = cause;
    }
    Arrays.stream(thrown.getStackTrace())
        .filter(frame -> frame.getClassName().startsWith("io.delayline."))
        .filter(frame -> !frame.getClassName().equals(WorkerMain.class.getName()))
        .limit(MAX_FRAMES)
        .forEach(frame -> lines.add("  at " + frame));
    return String.join("\n", lines);
  }

  private static String message(Throwable thrown) {
    String message = thrown.getMessage();
    String text =
        thrown instanceof AssertionError && message != null ? message.strip() : thrown.toString();
    return text.length() > MAX_MESSAGE_LENGTH
        ? text.substring(0, MAX_MESSAGE_LENGTH) + " ..."
        : text;
  }
}
