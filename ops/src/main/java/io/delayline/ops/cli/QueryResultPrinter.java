package io.delayline.ops.cli;

import io.delayline.ops.base.QueryJson;
import io.delayline.ops.base.terminal.TerminalText;
import java.io.PrintStream;
import java.util.List;
import picocli.CommandLine.Option;

/** The {@code --json} option. All results are printed here, with control characters escaped. */
final class QueryResultPrinter {
  @Option(names = "--json", description = "Print the result as one JSON object.")
  private boolean json;

  boolean isJson() {
    return json;
  }

  void print(Object result, List<String> text) {
    if (json) {
      System.out.println(QueryJson.line(result));
    } else {
      printText(text);
    }
  }

  /** Prints to standard error if standard output is reserved for JSON. */
  void printText(List<String> lines) {
    PrintStream out = json ? System.err : System.out;
    lines.forEach(line -> out.println(TerminalText.line(line, Integer.MAX_VALUE)));
  }
}
