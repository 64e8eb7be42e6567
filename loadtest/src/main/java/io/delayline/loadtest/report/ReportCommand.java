package io.delayline.loadtest.report;

import io.delayline.loadtest.result.ResultsFile;
import io.delayline.ops.base.terminal.CommandRunner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code loadtest/report}: renders result files of {@code loadtest/run} as HTML. */
@Command(
    name = "loadtest/report",
    sortOptions = false,
    usageHelpAutoWidth = true,
    description =
        "Renders a result file as a self-contained HTML page with lateness, throughput, cost and"
            + " plots. The page works offline.%n",
    footer = {
      "",
      "Exit codes: 0 page written; 1 a file cannot be read or written; 2 invalid option."
    })
public final class ReportCommand implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = "FILE", description = "A result file of loadtest/run.")
  private Path file = Path.of("");

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "OTHER_FILE",
      description = "A second result file, shown side by side on the same axes.")
  private @Nullable Path other;

  @Option(
      names = "--out",
      paramLabel = "PAGE",
      description = "The output file. Default: FILE with the extension .html.")
  private @Nullable Path out;

  @Spec private CommandSpec spec = CommandSpec.create();

  private ReportCommand() {}

  public static void main(String[] arguments) {
    System.exit(commandLine().execute(arguments));
  }

  static CommandLine commandLine() {
    return CommandRunner.create(new ReportCommand());
  }

  @Override
  public Integer call() {
    List<Path> files = other == null ? List.of(file) : List.of(file, other);
    Path page = out == null ? defaultOutput(file) : out;
    if (files.contains(page)) {
      throw new ParameterException(
          spec.commandLine(), "--out would overwrite the measurement " + page);
    }
    write(HtmlReport.render(files.stream().map(ReportCommand::read).toList()), page);
    spec.commandLine().getOut().println(page);
    return CommandLine.ExitCode.OK;
  }

  private static HtmlReport.NamedMeasurement read(Path file) {
    return new HtmlReport.NamedMeasurement(
        String.valueOf(file.getFileName()), ResultsFile.read(file));
  }

  private static Path defaultOutput(Path file) {
    return file.resolveSibling(
        String.valueOf(file.getFileName()).replaceFirst("\\.json$", "") + ".html");
  }

  private static void write(String text, Path page) {
    try {
      Files.createDirectories(page.toAbsolutePath().getParent());
      Files.writeString(page, text);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot write " + page, e);
    }
  }
}
