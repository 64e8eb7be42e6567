package io.delayline.ops.base.terminal;

import java.io.PrintStream;
import java.time.Duration;
import java.util.Timer;
import java.util.TimerTask;

/**
 * Reports on stderr that a slow task is still running. A task that ends within two seconds prints
 * nothing. Thread-safe.
 */
public final class ProgressReporter implements AutoCloseable {
  private static final Duration FIRST_REPORT = Duration.ofSeconds(2);
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  private final String task;
  private final PrintStream out;
  private final long startNanos = System.nanoTime();
  private final Timer timer = new Timer("progress", true);
  private volatile String status = "";

  private ProgressReporter(String task, PrintStream out) {
    this.task = task;
    this.out = out;
  }

  /** Starts reporting a task, such as "Reading dead letters". */
  public static ProgressReporter start(String task) {
    return start(task, System.err, FIRST_REPORT);
  }

  static ProgressReporter start(String task, PrintStream out, Duration firstReport) {
    ProgressReporter reporter = new ProgressReporter(task, out);
    TimerTask report =
        new TimerTask() {
          @Override
          public void run() {
            reporter.report();
          }
        };
    reporter.timer.schedule(report, firstReport.toMillis(), INTERVAL.toMillis());
    return reporter;
  }

  /** Sets the status that the next report shows, such as "1,200 read". */
  public void update(String status) {
    this.status = status;
  }

  private void report() {
    long seconds = Math.round((System.nanoTime() - startNanos) / 1e9);
    String text = status.isEmpty() ? task : task + ": " + status;
    out.println(TerminalText.line(text) + " … " + seconds + " s");
  }

  @Override
  public void close() {
    timer.cancel();
  }
}
