package io.delayline.ops.cli;

import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.base.terminal.ProgressReporter;
import io.delayline.ops.cli.text.BacklogText;
import io.delayline.ops.query.pending.BacklogReport;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.ops.wiring.PendingWiring;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code delayline backlog}: prints pending records by due time, promotion lag and consumer lag.
 */
@Command(
    name = "backlog",
    description =
        "Shows how many messages wait or are overdue, promotion progress and consumer lag. Costs "
            + "about one table read per day of backlog.%n",
    footer =
        """

        Replicas count messages by due minute, except for delays under a minute. The
        counts are exact a minute after the writes stop, and lag by up to an hour while
        they go on. A crash can lose counts or double them, whereas 'delayline export'
        reads the messages themselves. A series counts once. A purged message remains until
        its due time. A cancel by due time counts once, even if it matches no message or
        several. If the replicas are stopped or behind, a search of up to 10 s counts the
        overdue messages. A transaction marker adds 1 to the consumer lag.
        Example: delayline backlog --partitions

        Exit codes: 0 success, 1 failure, 2 invalid usage.\
        """)
public final class BacklogCommand implements Callable<Integer> {

  @Option(names = "--partitions", description = "List the delay topic partitions that have lag.")
  private boolean listPartitions;

  @Mixin private QueryResultPrinter output = new QueryResultPrinter();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Override
  public Integer call() {
    try (var _ = ProgressReporter.start("Reading the backlog");
        InstallationPorts ports = connection.open()) {
      var queue = ports.queueDepths().startLatenessCheck();
      BacklogReport report =
          PendingWiring.backlog(ports).report(ports.wall().instant(), queue::join);
      output.print(report, BacklogText.lines(report, listPartitions));
      if (report.lagError() != null) {
        throw new ServiceUnavailableException(report.lagError());
      }
      return 0;
    }
  }
}
