package io.delayline.ops.cli;

import static io.delayline.ops.base.EnvironmentDiscoveryFile.BOOTSTRAP_SERVERS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class ConnectionOptionsTest {
  private static final Map<String, String> FIRST = Map.of(BOOTSTRAP_SERVERS, "127.0.0.1:1");
  private static final Map<String, String> SECOND = Map.of(BOOTSTRAP_SERVERS, "127.0.0.1:2");

  @ParameterizedTest
  @ValueSource(strings = {"HOME", "AWS_PROFILE", "DELAYLINE_RETRY_ORDERS"})
  void defaultsToTheFirstLocalEnvironment(String variable) {
    assertThat(select(Map.of(variable, "x"))).contains(FIRST);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        BOOTSTRAP_SERVERS,
        "DELAYLINE_TABLE",
        "DELAYLINE_DELAY_QUEUE",
        "AWS_ENDPOINT_URL_SQS"
      })
  void variableThatNamesAnInstallationDisablesDiscovery(String variable) {
    assertThat(select(Map.of(variable, "x"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--config=prod.env", "--region=eu-west-1", "--bootstrap=127.0.0.1:3"})
  void optionThatNamesAnInstallationDisablesDiscovery(String option) {
    assertThat(select(Map.of(), option)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1:2", "localhost:2"})
  void localBrokerAddressSelectsItsEnvironmentOverTheVariables(String address) {
    assertThat(select(FIRST, "--bootstrap", address)).contains(SECOND);
  }

  @Test
  void namesTheVariablesThatALocalEnvironmentOverrides() {
    var local = Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_HISTORY", "on");
    var shell =
        Map.of(
            "DELAYLINE_CANCEL",
            "off",
            "DELAYLINE_HISTORY",
            "on",
            "DELAYLINE_GROUP_ID",
            "other",
            "HOME",
            "x");
    assertThat(ConnectionOptions.ignoredVariablesWarning(shell, local).orElseThrow())
        .endsWith("ignores DELAYLINE_CANCEL, DELAYLINE_GROUP_ID.");
    assertThat(ConnectionOptions.ignoredVariablesWarning(local, local)).isEmpty();
  }

  @Test
  void replicaDoesNotJoinALocalEnvironmentUnasked() {
    assertThat(
            new ConnectionOptions().withoutLocalDefault().selectLocal(Map.of(), Stream.of(FIRST)))
        .isEmpty();
  }

  @Test
  void queriesWarnOfADuplicateSetting(@TempDir Path directory) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("relay.env"), "DELAYLINE_TABLE=one\nDELAYLINE_TABLE=two\n");
    var options = CommandLine.populateCommand(new ConnectionOptions(), "--config=" + file);
    var captured = new ByteArrayOutputStream();
    PrintStream original = System.err;
    System.setErr(new PrintStream(captured, true, UTF_8));
    try {
      options.open().close();
    } finally {
      System.setErr(original);
    }
    assertThat(captured.toString(UTF_8)).containsOnlyOnce("twice, on lines 1 and 2");
  }

  private static Optional<Map<String, String>> select(
      Map<String, String> environment, String... options) {
    return CommandLine.populateCommand(new ConnectionOptions(), options)
        .selectLocal(environment, Stream.of(FIRST, SECOND));
  }
}
