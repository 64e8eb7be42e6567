package io.delayline.loadtest.recovery;

import static io.delayline.loadtest.recovery.RecoveryTestbed.secondsBetween;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.loadtest.deployment.RunningScript;
import io.delayline.local.drill.AwsProxy;
import io.delayline.local.drill.Fault;
import io.delayline.local.drill.Ledger;
import io.delayline.local.drill.Sender;
import io.delayline.local.drill.TargetTopicReader;
import io.delayline.local.drill.Verdict;
import io.delayline.ops.base.terminal.ProgressReporter;
import io.delayline.runtime.MeterNames;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code loadtest/recovery queue}: measures the recovery of a purged queue. */
@Command(
    name = "queue",
    sortOptions = false,
    usageHelpAutoWidth = true,
    description = {
      "Purges the delay queue, and recovers it while a replica runs.%n",
      "The replica has the default periods and the id index. A fifth of the lost messages was"
          + " promoted from rows, and the others have delays of 5 to 15 minutes. A second run has"
          + " ten times as many messages waiting in the table. A proxy sees which messages return"
          + " to the queue, so no run waits for their delivery.%n"
    },
    footer = {
      "",
      "Exit codes: 0 all messages were back within two minutes, and the second run made less than"
          + " 10 %% more calls; 1 otherwise; 2 invalid usage."
    })
final class LostQueueBenchmark implements Callable<Integer> {
  private static final int GOAL_SECONDS = 120;
  private static final double GOAL_CALL_RATIO = 1.1;
  private static final int FACTOR = 10;
  private static final int PROMOTED_DIVISOR = 5;
  private static final Duration QUEUE_RANGE = Duration.ofMinutes(15);

  /** A message counts as lost if it is not back this long after the command has ended. */
  private static final Duration RETURN_TIMEOUT = Duration.ofMinutes(4);

  private static final Duration DUPLICATE_WAIT = Duration.ofSeconds(5);

  /**
   * While a long poll waits, ElasticMQ sorts the whole queue for each message that it is sent.
   * Filling the queue would then take so long that many of its messages became due.
   */
  private static final Fault WITHOUT_LONG_POLLS =
      (call, api) -> {
        if (!call.action().equals("ReceiveMessage") || call.text().contains(".fifo")) {
          return api.answer(call);
        }
        Thread.sleep(Duration.ofSeconds(1));
        return new Fault.Reply(HttpURLConnection.HTTP_OK, Map.of(), "{}".getBytes(UTF_8));
      };

  @Option(
      names = "--lost",
      paramLabel = "N",
      description = "Messages in the queue. Default: ${DEFAULT-VALUE}.")
  private int lost = 100_000;

  @Option(
      names = "--waiting",
      paramLabel = "N",
      description = "Messages that are due in hours, in the first run. Default: ${DEFAULT-VALUE}.")
  private int waiting = 20_000;

  private record Result(boolean isBackInTime, long calls, long responseBytes) {}

  @Override
  public Integer call() {
    if (lost < PROMOTED_DIVISOR || waiting < 1) {
      throw new IllegalArgumentException("Use at least 5 lost messages and one waiting message.");
    }
    Result few = run(waiting);
    Result many = run(FACTOR * waiting);
    double ratio = (double) many.calls() / few.calls();
    System.out.printf(
        "%d times as many waiting: %.3f times the calls (goal: below %.1f), %.3f times the bytes%n",
        FACTOR, ratio, GOAL_CALL_RATIO, (double) many.responseBytes() / few.responseBytes());
    return few.isBackInTime() && many.isBackInTime() && ratio < GOAL_CALL_RATIO ? 0 : 1;
  }

  private Result run(int distant) {
    try (var installation = new RecoveryTestbed();
        AwsProxy replicaSqs = installation.site().sqsProxy()) {
      installation.startReplica(replicaSqs.environment());
      installation.sendDistant(distant);
      var ledger = new Ledger();
      String target = installation.site().target("lost", 4);
      replicaSqs.fault(WITHOUT_LONG_POLLS);
      fillQueue(installation, target, ledger);
      replicaSqs.fault(Fault.NONE);
      System.out.printf(
          "%,d lost, %,d waiting (ElasticMQ and dynalite; %,.0f bundles had overflowed)%n",
          lost, distant, installation.counters().count(MeterNames.OVERFLOW));
      try (var reader =
          new TargetTopicReader(installation.site().kafka(), List.of(target), ledger)) {
        var returned = new QueuedMessages();
        Instant damagedAt = Instant.now();
        installation.damage().purgeQueue();
        replicaSqs.fault(returned);
        long start = System.nanoTime();
        CallCounter calls = recover(installation, damagedAt);
        System.out.printf(
            "  command:    %.1f s, %,d calls %s, %.1f MB of responses%n",
            secondsBetween(start, System.nanoTime()),
            calls.total(),
            calls.byAction(),
            calls.responseBytes() / 1e6);
        awaitReturn(returned, reader, ledger);
        return new Result(report(start, returned, ledger), calls.total(), calls.responseBytes());
      }
    }
  }

  private void fillQueue(RecoveryTestbed installation, String target, Ledger ledger) {
    int promoted = lost / PROMOTED_DIVISOR;
    double promotedBefore = installation.counters().promoted();
    double parkedBefore = installation.counters().parked();
    try (Sender sender = installation.sender(ledger)) {
      installation.send(
          sender, target, promoted, QUEUE_RANGE.plusSeconds(15), QUEUE_RANGE.plusSeconds(45));
      installation.send(sender, target, lost - promoted, Duration.ofMinutes(5), QUEUE_RANGE);
    }
    double parked = installation.counters().parked() - parkedBefore;
    try (var _ = ProgressReporter.start("Promoting %,.0f records".formatted(parked))) {
      RecoveryTestbed.await(
          "the rows are promoted",
          () -> installation.counters().promoted() - promotedBefore >= parked);
    }
  }

  private static CallCounter recover(RecoveryTestbed installation, Instant damagedAt) {
    var calls = new CallCounter();
    try (AwsProxy sqs = installation.site().sqsProxy().withExactResponses();
        AwsProxy dynamo = installation.site().dynamoProxy().withExactResponses()) {
      Map<String, String> proxies = new HashMap<>();
      for (AwsProxy proxy : List.of(sqs, dynamo)) {
        proxy.fault(calls);
        proxies.putAll(proxy.environment());
      }
      try (RunningScript command = installation.recover(damagedAt, proxies)) {
        command.awaitExit(RecoveryTestbed.TIMEOUT);
      }
    }
    return calls;
  }

  private static void awaitReturn(
      QueuedMessages returned, TargetTopicReader reader, Ledger ledger) {
    long end = System.nanoTime() + RETURN_TIMEOUT.toNanos();
    try (var progress = ProgressReporter.start("Waiting for the messages")) {
      while (missing(returned, ledger.verdict()) > 0 && System.nanoTime() - end < 0) {
        progress.update("%,d back".formatted(returned.count()));
        reader.readFor(DUPLICATE_WAIT);
      }
      reader.readFor(DUPLICATE_WAIT);
    }
  }

  /** Counts the messages that are neither delivered nor back in the queue. */
  private static long missing(QueuedMessages returned, Verdict verdict) {
    return verdict.lost().stream().filter(id -> !returned.contains(id)).count();
  }

  private static boolean report(long start, QueuedMessages returned, Ledger ledger) {
    Verdict verdict = ledger.verdict();
    long missing = missing(returned, verdict);
    System.out.printf(
        "  messages:   %,d back in the queue, %,d lost, %,d queued twice, %,d delivered twice%n",
        returned.count(), missing, returned.duplicates(), verdict.duplicates());
    if (returned.count() == 0) {
      return false;
    }
    double seconds = secondsBetween(start, returned.lastNanos());
    System.out.printf(
        "  back after: %.1f s (goal: %d s); the first after %.1f s, with a tick%n",
        seconds, GOAL_SECONDS, secondsBetween(start, returned.firstNanos()));
    return missing == 0 && seconds <= GOAL_SECONDS;
  }
}
