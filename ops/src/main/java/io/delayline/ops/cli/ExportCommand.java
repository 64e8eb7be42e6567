package io.delayline.ops.cli;

import io.delayline.ops.base.terminal.ProgressReporter;
import io.delayline.ops.base.terminal.StandardOutput;
import io.delayline.ops.base.terminal.TerminalText;
import io.delayline.ops.cli.text.PendingText;
import io.delayline.ops.query.pending.MessageExport;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.ops.wiring.PendingWiring;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code delayline export}: prints every pending message and series for {@code send --jsonl}. */
@Command(
    name = "export",
    description =
        "Prints every pending message and series as the JSON lines that 'send --jsonl' reads,"
            + " with keys, values and headers. It changes nothing.%n",
    footer =
        """

        Series come first, and the messages follow in any order. The command scans the
        table, and reads the end of the delay topics. It is no snapshot: before a move,
        stop the producers, wait until there is no consumer lag, and stop the replicas.

        Example: delayline export --topic orders > orders.jsonl
        Exit codes: 0 complete, 1 incomplete or failure, 2 invalid usage.\
        """)
public final class ExportCommand implements Callable<Integer> {

  @Mixin private PendingFilterOptions selection = new PendingFilterOptions();

  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Override
  public Integer call() {
    MessageExport.ExportResult result;
    try (var progress = ProgressReporter.start("Exporting");
        InstallationPorts ports = connection.open();
        var out = new StandardOutput()) {
      result =
          PendingWiring.export(ports, out::println)
              .run(selection.topic(), selection.key(), progress::update);
      if (result.messages() + result.series() == 0) {
        TopicWarning.printIfMistyped(ports.cluster(), selection.topic());
      }
    }
    PendingText.summary(result)
        .forEach(line -> System.err.println(TerminalText.line(line, Integer.MAX_VALUE)));
    return result.notes().isEmpty() ? 0 : 1;
  }
}
