package io.delayline.sim.explore;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Collects what a test publishes with JUnit's {@code TestReporter}: a statement about its run, and
 * {@code true} or {@code false}. Thread-safe.
 */
final class ObservationListener implements TestExecutionListener {

  private final Map<String, Boolean> observations = new ConcurrentHashMap<>();

  @Override
  public void reportingEntryPublished(TestIdentifier test, ReportEntry entry) {
    entry
        .getKeyValuePairs()
        .forEach((statement, value) ->
            observations.merge(statement, Boolean.parseBoolean(value), Boolean::logicalOr));
  }

  Map<String, Boolean> observations() {
    return observations;
  }
}
