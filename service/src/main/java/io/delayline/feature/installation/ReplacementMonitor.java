package io.delayline.feature.installation;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the creation times of the table and the queues, and watches them while a replica runs. A
 * restore takes minutes, and shows its new creation time at once, so the replica learns of it
 * before it can use the restored table. Only {@link #problems} is thread-safe.
 */
public final class ReplacementMonitor {
  private static final Logger log = LoggerFactory.getLogger(ReplacementMonitor.class);

  private static final Duration INTERVAL = Duration.ofSeconds(10);

  /** Unlike describing a table, the check of the queues is billed. */
  private static final int INTERVALS_PER_QUEUE_CHECK = 6;

  private final Installation own;
  private final ReplacementCheck check;
  private final Consumer<String> onReplacedTable;
  private Optional<Instant> tableCreatedAt = Optional.empty();
  private volatile List<String> problems = List.of();

  /**
   * @param onReplacedTable gets the reason for which the replica should stop
   */
  public ReplacementMonitor(
      Installation own, InstantSource wall, Consumer<String> onReplacedTable) {
    this.own = own;
    this.check = new ReplacementCheck(own, wall);
    this.onReplacedTable = onReplacedTable;
  }

  public void check() {
    attempt(this::checkTable);
    attempt(this::checkQueues);
  }

  /** Blocks until the pause ends it. */
  public void repeat(Pause pause) throws InterruptedException {
    for (long i = 1; !pause.await(INTERVAL); i++) {
      attempt(this::checkTable);
      if (i % INTERVALS_PER_QUEUE_CHECK == 0 || !problems.isEmpty()) {
        attempt(this::checkQueues);
      }
    }
  }

  private void checkTable() {
    Instant now = own.table().createdAt().get();
    if (tableCreatedAt.isEmpty()) {
      check.recordTableIfUnknown(now);
      if (check.isTableReplaced()) {
        reportTable();
      }
      tableCreatedAt = Optional.of(now);
    } else if (now.isAfter(tableCreatedAt.get())) {
      // This replica may have filled an empty table, which the next start would take for intact.
      Instant former = tableCreatedAt.get();
      attempt(() -> check.recordTableIfUnknown(former));
      reportTable();
      tableCreatedAt = Optional.of(now);
    }
  }

  private void reportTable() {
    onReplacedTable.accept(
        "the table '%s' was restored from a backup or created again, so it may lack cancels and messages"
            .formatted(own.table().name()));
  }

  private void checkQueues() {
    Findings found = check.checkQueues();
    if (found.failedChecks().isEmpty()) { // A failed check does not show that a problem is over.
      found.problems().stream()
          .filter(problem -> !problems.contains(problem))
          .forEach(problem -> log.error("{}", problem));
      problems = found.problems();
      check.recordAddedQueues();
    }
  }

  private static void attempt(Runnable reading) {
    try {
      reading.run();
    } catch (RuntimeException e) { // The relay's own calls report a missing or failing resource.
      log.debug("Reading the creation time of the table or a queue failed", e);
    }
  }

  public List<String> problems() {
    return problems;
  }
}
