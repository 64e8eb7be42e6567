package io.delayline.ops.cli;

import io.delayline.ops.base.Deadline;
import io.delayline.ops.query.watch.TopicWatcher;
import io.delayline.ops.query.watch.WatchJsonFormatter;
import io.delayline.ops.query.watch.WatchLineFormatter;
import io.delayline.ops.query.watch.WatchedRecord;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.ops.wiring.WatchWiring;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code delayline watch}: prints a topic's records as they arrive. */
@Command(
    name = "watch",
    description =
        "Prints the records of TOPIC as they arrive: time, lateness, position, id, key "
            + "and value. Dead letters also show the rejection reason.%n",
    footer = {
      "",
      "Examples:",
      "  delayline watch orders",
      "  delayline watch delay.dlt --from-beginning",
      "",
      "Runs until Ctrl-C unless --count or --for is given.",
      "Exit codes: 0 success, 1 read failure or timeout before --count records, 2 "
          + "invalid usage."
    })
final class WatchCommand implements Callable<Integer> {
  private static final Duration POLL = Duration.ofMillis(200);

  @Parameters(index = "0", paramLabel = "TOPIC", description = "The topic to read.")
  private String topic = "";

  @Option(names = "--from-beginning", description = "Also print existing records.")
  private boolean fromBeginning;

  @Option(names = "--count", paramLabel = "N", description = "Exit after N records.")
  private @Nullable Integer count;

  @Option(
      names = "--for",
      paramLabel = "DURATION",
      description = "Exit after this duration, such as 10s or 5m.")
  private Duration limit = Deadline.UNLIMITED;

  @Option(
      names = "--json",
      description =
          "Print each complete record as one line of JSON. Bytes that are not UTF-8 are in"
              + " keyBase64 or valueBase64.")
  private boolean json;

  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Override
  public Integer call() {
    if (count != null && count < 1) {
      throw new IllegalArgumentException("--count is " + count + "; wait for at least 1");
    }

    int maxRecords = count == null ? Integer.MAX_VALUE : count;
    try (InstallationPorts ports = connection.open();
        TopicWatcher watcher = WatchWiring.watcher(ports, topic, fromBeginning)) {
      int seen = print(watcher, maxRecords);
      return count == null || seen >= maxRecords ? 0 : 1;
    }
  }

  private int print(TopicWatcher watcher, int maxRecords) {
    WatchLineFormatter line = new WatchLineFormatter(ZoneId.systemDefault());
    Deadline end = Deadline.after(limit);
    int seen = 0;
    while (seen < maxRecords && !end.hasPassed()) {
      List<WatchedRecord> batch = watcher.pollFor(POLL);
      List<WatchedRecord> shown = batch.subList(0, Math.min(batch.size(), maxRecords - seen));
      shown.forEach(arrival ->
          System.out.println(json ? WatchJsonFormatter.format(arrival) : line.format(arrival)));
      seen += shown.size();
    }
    return seen;
  }
}
