package io.delayline.loadtest.result;

import java.util.List;

/**
 * The results of one invocation of {@code loadtest/run}.
 *
 * @param startedAt RFC 3339
 * @param command the command line
 * @param services describes the Kafka, SQS and DynamoDB implementations used
 */
public record LoadTestResults(
    String startedAt, String command, MachineInfo machine, String services, List<RunResult> runs) {
  public LoadTestResults {
    runs = List.copyOf(runs);
  }

  public record MachineInfo(String processor, int cores, long memoryMib, String java) {}
}
