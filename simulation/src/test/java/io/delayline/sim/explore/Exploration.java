package io.delayline.sim.explore;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Keeps the workers busy until the schedule ends. */
record Exploration(
    RunSchedule schedule,
    WorkerProcess.Settings settings,
    ExplorationReport report,
    BranchCounter branches) {
  private static final Duration PROGRESS_INTERVAL = Duration.ofMinutes(1);

  /** Returns when all workers have ended. An interrupt abandons the runs in progress. */
  void run(int workers) throws ExecutionException, InterruptedException {
    try (var threads = Executors.newFixedThreadPool(workers)) {
      List<Future<?>> loops =
          Stream.<Future<?>>generate(() -> threads.submit(this::work)).limit(workers).toList();
      threads.shutdown();
      try {
        while (!threads.awaitTermination(PROGRESS_INTERVAL.toSeconds(), TimeUnit.SECONDS)) {
          report.printProgress();
        }
      } finally {
        threads.shutdownNow();
      }
      for (Future<?> loop : loops) {
        loop.get();
      }
    }
  }

  private void work() {
    try (var worker = new WorkerProcess(settings)) {
      for (var next = schedule.next(); next.isPresent(); next = schedule.next()) {
        SeededRun run = next.get();
        long start = System.nanoTime();
        try {
          WorkerResult result = worker.execute(run);
          schedule.finished(run, result);
          report.add(run, result, Duration.ofNanos(System.nanoTime() - start));
          branches.add(result);
        } catch (InterruptedException e) {
          report.abandon(run, Duration.ofNanos(System.nanoTime() - start));
          return;
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
