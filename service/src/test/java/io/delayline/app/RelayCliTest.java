package io.delayline.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.config.Config;
import io.delayline.config.ConfigHelp;
import io.delayline.config.ConfigReader;
import io.delayline.runtime.ConfigurationException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RelayCliTest {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final Map<String, String> environment = new HashMap<>();
  private final RecordingCommands commands = new RecordingCommands();

  @TempDir Path folder;

  @BeforeEach
  void configure() {
    environment.put("DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", "localhost:9092");
  }

  @Test
  void runsTheRelayByDefault() {
    commands.exitCode = () -> 0;
    assertThat(execute()).isZero();
    assertThat(commands.invoked).isEqualTo("run");
    assertThat(commands.config)
        .map(config -> config.shortDelay().lead())
        .contains(Duration.ofSeconds(2));

    commands.exitCode = () -> 2;
    assertThat(execute()).isEqualTo(2);
    assertThat(err.toString(UTF_8)).isEmpty();
  }

  @Test
  void variablesOverrideTheConfigFile() throws IOException {
    Path file = folder.resolve("delayline.properties");
    Files.writeString(file, "DELAYLINE_LEAD=3s\nDELAYLINE_GROUP_ID=file\n");
    environment.put("DELAYLINE_GROUP_ID", "variable");
    assertThat(execute("--config", file.toString())).isZero();
    assertThat(commands.config)
        .map(config -> config.shortDelay().lead())
        .contains(Duration.ofSeconds(3));
    assertThat(commands.config).map(config -> config.topics().groupId()).contains("variable");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--check", "--config", "--config /does/not/exist", "--unknown", "run"})
  void usageErrorPrintsOneLineAndExitsWith1(String line) {
    assertThat(execute(line.split(" ", -1))).isEqualTo(1);
    assertThat(commands.invoked).isEmpty();
    assertThat(err.toString(UTF_8).lines()).hasSize(1);
  }

  @Test
  void invalidSettingPrintsOneLineAndExitsWith1() {
    environment.put("DELAYLINE_LEAD", "two\nseconds");
    assertThat(execute()).isEqualTo(1);
    assertThat(err.toString(UTF_8))
        .isEqualToIgnoringNewLines(
            "DELAYLINE_LEAD is 'two\\nseconds'; allowed: duration, 1s to 19s.");
  }

  @Test
  void adviceNamesTheJarsOwnHelp() {
    commands.exitCode =
        () -> {
          throw new ConfigurationException("See 'delayline run --help' or 'delayline check'.");
        };
    assertThat(execute()).isEqualTo(1);
    assertThat(err.toString(UTF_8))
        .isEqualToIgnoringNewLines("See 'java -jar delayline.jar --help' or 'delayline check'.");
  }

  @Test
  void configurationErrorAtRuntimeExitsWith1() {
    commands.exitCode =
        () -> {
          throw new ConfigurationException("The queue is not there.");
        };
    assertThat(execute()).isEqualTo(1);
    assertThat(err.toString(UTF_8)).isEqualToIgnoringNewLines("The queue is not there.");
  }

  @Test
  void unexpectedExceptionExitsWith2() {
    commands.exitCode =
        () -> {
          throw new IllegalStateException("a fault");
        };
    assertThat(execute()).isEqualTo(2);
  }

  @Test
  void helpNeedsNoConfigurationAndListsEveryKeyWithin100Columns() {
    environment.clear();
    assertThat(execute("--help")).isZero();
    String help = out.toString(UTF_8);
    assertThat(help.lines()).allMatch(line -> line.length() <= 100);
    assertThat(help).contains("--config", "Exit codes");
    assertThat(help).contains(ConfigHelp.text().lines().toList());
  }

  @Test
  void versionNeedsNoConfiguration() {
    environment.clear();
    assertThat(execute("--version")).isZero();
    assertThat(out.toString(UTF_8)).startsWith("Delayline ");
  }

  private int execute(String... args) {
    ConfigReader reader = new ConfigReader(1L << 30, setting -> Optional.empty());
    PrintStream text = new PrintStream(out, true, UTF_8);
    return new RelayCli(reader, environment, commands, text)
        .execute(new PrintStream(err, true, UTF_8), args);
  }

  /** Records the command that was run. */
  private static final class RecordingCommands implements RelayCli.Runner {
    private String invoked = "";
    private Optional<Config> config = Optional.empty();
    private Supplier<Integer> exitCode = () -> 0;

    @Override
    public int run(Config given) {
      invoked = "run";
      config = Optional.of(given);
      return exitCode.get();
    }
  }
}
