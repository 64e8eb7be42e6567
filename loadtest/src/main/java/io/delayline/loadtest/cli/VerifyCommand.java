package io.delayline.loadtest.cli;

import io.delayline.loadtest.result.ResultFormatter;
import io.delayline.loadtest.result.RunResult;
import io.delayline.loadtest.run.DeliveryAudit;
import io.delayline.loadtest.run.WorkloadRunner;
import io.delayline.ops.base.terminal.CommandRunner;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code loadtest/verify}: checks already delivered records by their headers. */
@Command(
    name = "loadtest/verify",
    sortOptions = false,
    usageHelpAutoWidth = true,
    customSynopsis = "loadtest/verify TOPIC... --bootstrap HOST:PORT [OPTION...]",
    description =
        "Reads target topics and reports early records, duplicates and lateness from the delayed-*"
            + " headers. Read-only; joins no consumer group. To detect lost or altered records, use"
            + " loadtest/run.%n",
    footer = {
      "",
      "Example:",
      "  loadtest/verify orders --bootstrap kafka:9092 --last 1h --max-p99 2s",
      "",
      "Exit codes: 0 passed; 1 a record was early, a limit was exceeded, or the check failed; 2"
          + " invalid option."
    })
public final class VerifyCommand implements Callable<Integer> {
  private static final Duration POLL_TIMEOUT = Duration.ofMillis(200);

  @Parameters(paramLabel = "TOPIC", arity = "1..*", description = "The target topics to read.")
  private List<String> topics = new ArrayList<>();

  @ArgGroup(validate = false, order = 1, heading = "")
  private ClusterOptions cluster = new ClusterOptions();

  @Option(
      names = "--last",
      paramLabel = "TIME",
      description = "Checks only records delivered within this period, such as 1h. Default: all.")
  private @Nullable Duration last;

  @ArgGroup(validate = false, order = 2, heading = "%nLimits (exit code 1 if exceeded):%n")
  private ThresholdOptions limits = new ThresholdOptions();

  private VerifyCommand() {}

  public static void main(String[] arguments) {
    System.exit(commandLine().execute(arguments));
  }

  static CommandLine commandLine() {
    return CommandRunner.create(new VerifyCommand());
  }

  @Override
  public Integer call() {
    DeliveryAudit audit = new DeliveryAudit();
    try (KafkaConsumer<byte[], byte[]> consumer = cluster.cluster().reader(topics)) {
      seekToStart(consumer);
      read(consumer, audit);
    }
    RunResult.DeliveryTotals outcome = audit.outcome();
    System.out.printf(
        "delivered %,d   early %,d   duplicates %,d   from other producers %,d%n%n%s",
        outcome.delivered(),
        outcome.early(),
        outcome.duplicates(),
        audit.foreignRecords(),
        ResultFormatter.tiers(audit.tiers()));
    if (!audit.hasBrokerTimestamps()) {
      System.out.println(WorkloadRunner.RELAY_CLOCK_NOTE);
    }
    List<String> violations = limits.violations(outcome, audit.tiers().getLast());
    violations.forEach(violation -> System.out.println("BROKEN: " + violation));
    return violations.isEmpty() ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
  }

  private void seekToStart(KafkaConsumer<byte[], byte[]> consumer) {
    consumer.seekToBeginning(consumer.assignment());
    if (last == null) {
      return;
    }
    long from = Instant.now().minus(last).toEpochMilli();
    Map<TopicPartition, Long> times = new HashMap<>();
    consumer.assignment().forEach(partition -> times.put(partition, from));
    Map<TopicPartition, OffsetAndTimestamp> found = consumer.offsetsForTimes(times);
    for (TopicPartition partition : consumer.assignment()) {
      Optional.ofNullable(found.get(partition))
          .ifPresentOrElse(
              first -> consumer.seek(partition, first.offset()),
              () -> consumer.seekToEnd(List.of(partition)));
    }
  }

  /** Reads up to the end offsets at the time of the call. */
  private static void read(KafkaConsumer<byte[], byte[]> consumer, DeliveryAudit audit) {
    Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment());
    while (ends.entrySet().stream()
        .anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
      consumer.poll(POLL_TIMEOUT).forEach(audit::add);
    }
  }
}
