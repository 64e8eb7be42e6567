package io.delayline.loadtest.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.loadtest.result.LoadTestResults;
import io.delayline.loadtest.result.ResultsFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ReportCommandTest {
  private static final LoadTestResults MEASUREMENT =
      SyntheticMeasurements.single(SyntheticMeasurements.emptyRun("nothing"));

  private final StringWriter output = new StringWriter();

  @TempDir private Path directory = Path.of("");
  private Path file = Path.of("");

  @BeforeEach
  void writeMeasurement() {
    file = directory.resolve("run.json");
    ResultsFile.write(MEASUREMENT, file);
  }

  private int report(Object... arguments) {
    CommandLine line = ReportCommand.commandLine();
    line.setOut(new PrintWriter(output));
    line.setErr(new PrintWriter(output));
    return line.execute(Arrays.stream(arguments).map(String::valueOf).toArray(String[]::new));
  }

  @Test
  void writesNextToTheInputByDefault() {
    assertThat(report(file)).isZero();
    assertThat(directory.resolve("run.html")).content().contains("run.json", "nothing");
  }

  @Test
  void writesAComparisonToTheGivenPath() {
    Path other = directory.resolve("other.json");
    ResultsFile.write(MEASUREMENT, other);
    Path page = directory.resolve("new/page.html");
    assertThat(report(file, other, "--out", page)).isZero();
    assertThat(page).content().contains("run.json", "other.json");
  }

  @Test
  void readsAFileWithFieldsOfAnotherRelease() throws IOException {
    Files.writeString(
        file, Files.readString(file).replace("\"runs\"", "\"figures\": [], \"runs\""));

    assertThat(file).content().contains("figures");
    assertThat(ResultsFile.read(file)).isEqualTo(MEASUREMENT);
  }

  @Test
  void reportsMissingAndMalformedFilesInOneLine() throws IOException {
    assertThat(report(directory.resolve("none.json"))).isEqualTo(CommandLine.ExitCode.SOFTWARE);
    Path text = Files.writeString(directory.resolve("text"), "{\"runs\": 1}");
    assertThat(report(text)).isEqualTo(CommandLine.ExitCode.SOFTWARE);
    assertThat(output.toString().lines())
        .containsExactly(
            "File not found: " + directory.resolve("none.json"),
            text + " is not a result file of loadtest/run");
  }

  @Test
  void aMeasurementIsNeverOverwritten() {
    assertThat(report(file, "--out", file)).isEqualTo(CommandLine.ExitCode.USAGE);
    assertThat(ResultsFile.read(file)).isEqualTo(MEASUREMENT);
  }
}
