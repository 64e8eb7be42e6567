package io.delayline.loadtest.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.loadtest.workload.DelayDistribution;
import io.delayline.loadtest.workload.RecordGenerator;
import io.delayline.loadtest.workload.SizeRange;
import io.delayline.loadtest.workload.Workload;
import io.delayline.ops.base.terminal.CommandRunner;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class LoadTestCommandTest {
  @Test
  void explainsInvalidOptions() {
    assertUsageError("Specify either --local or --bootstrap HOST:PORT");
    assertUsageError("Specify either", "--local", "--bootstrap", "localhost:9092");
    assertUsageError(
        "--aws-latency applies only", "--bootstrap", "localhost:9092", "--aws-latency", "20ms");
    assertUsageError("'-1ms' is not a duration", "--local", "--aws-latency=-1ms");
    assertUsageError("--records is 0; it must be at least 1", "--local", "--records", "0");
    assertUsageError("'soon' is not a duration", "--local", "--delay", "soon");
    assertUsageError("'sqs=1' is not a price list", "--local", "--prices", "sqs=1");
  }

  private static void assertUsageError(String message, String... arguments) {
    CommandLine line = LoadTestCommand.commandLine();
    StringWriter errors = new StringWriter();
    line.setErr(new PrintWriter(errors));
    assertThat(line.execute(arguments)).isEqualTo(CommandLine.ExitCode.USAGE);
    assertThat(errors.toString()).contains(message, "Try 'loadtest/run --help'.");
  }

  @Test
  void readsOptionsFromAnArgumentFile(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("nightly");
    Files.writeString(
        file,
        """
        # every night
        --records 500 --rate 50
        --delay 5s:50%,1h:50%
        --size 10..20 --keys 1
        """);
    WorkloadOptions options = new WorkloadOptions();
    WorkloadOptions.configure(CommandRunner.create(options)).parseArgs("@" + file, "--rate", "70");
    Workload workload = options.workload();
    assertThat(workload.records()).isEqualTo(500);
    assertThat(workload.perSecond()).as("the command line overrides the file").isEqualTo(70);
    assertThat(workload.delays()).isEqualTo(DelayDistribution.parse("5s:50%,1h:50%"));
    assertThat(workload.generator())
        .isEqualTo(new RecordGenerator(new SizeRange(10, 20), false, 1));
  }

  @Test
  void generatesDistinctValuesOfTheRequestedSize() {
    RandomGenerator random = RandomGenerator.of("SplittableRandom");
    RecordGenerator content = new RecordGenerator(new SizeRange(100, 200), true, 3);
    byte[] value = content.value(random);
    assertThat(value).hasSizeBetween(100, 200).isNotEqualTo(content.value(random));
    assertThat(new String(content.key(random), UTF_8)).matches("key-[0-2]");
  }
}
