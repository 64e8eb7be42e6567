package io.delayline.ops;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.delayline.InProcess;
import io.delayline.config.ConfigSources;
import io.delayline.local.emulator.SqsEmulator;
import io.delayline.ops.BashRunner.ScriptResult;
import io.delayline.ops.base.QueryJson;
import io.delayline.ops.cli.DelaylineCli;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs {@code delayline} in this JVM. Arguments are separated by spaces, and cannot be quoted.
 *
 * @param environment the installation's variables. The command gets the {@code DELAYLINE_} ones
 *     through {@code --config}.
 */
record InProcessCli(Map<String, String> environment) {
  private static final int ATTEMPTS = 3;
  private static final Pattern TIMED_OUT = Pattern.compile("(?m)^The .* is unavailable: .*timeout");

  /** A command prints such a line only if it takes over 2 s, which depends on the machine. */
  private static final Pattern PROGRESS = Pattern.compile("(?m)^.* … \\d+ s\\n");

  static {
    // A client that is built outside a command must not reach AWS either.
    ConfigSources.configureAwsSdk(
        Map.of(
            "AWS_REGION", SqsEmulator.REGION,
            "AWS_ACCESS_KEY_ID", "local",
            "AWS_SECRET_ACCESS_KEY", "local",
            "AWS_ENDPOINT_URL", "http://127.0.0.1:1"));
  }

  InProcessCli with(Map<String, String> more) {
    Map<String, String> all = new HashMap<>(environment);
    all.putAll(more);
    return new InProcessCli(all);
  }

  ScriptResult run(String arguments) {
    InProcess.Result result = execute(arguments);
    return new ScriptResult(result.exitCode(), withoutProgress(result));
  }

  /** Asserts the exit code, and returns standard output and standard error without the progress. */
  String run(int exitCode, String arguments) {
    return withoutProgress(execute(exitCode, arguments));
  }

  private static String withoutProgress(InProcess.Result result) {
    return PROGRESS.matcher(result.output()).replaceAll("");
  }

  /** Adds {@code --json}, asserts success, and parses standard output. */
  JsonNode json(String arguments) throws IOException {
    return json(0, arguments);
  }

  JsonNode json(int exitCode, String arguments) throws IOException {
    return QueryJson.MAPPER.readTree(execute(exitCode, arguments + " --json").out());
  }

  /** Asserts the exit code, and keeps the progress. */
  InProcess.Result execute(int exitCode, String arguments) {
    InProcess.Result result = execute(arguments);
    assertThat(result.exitCode()).as("%s%n%s", arguments, result.output()).isEqualTo(exitCode);
    return result;
  }

  /** Repeats a command that gave up on a call to an emulator, as one can on a busy machine. */
  private InProcess.Result execute(String arguments) {
    InProcess.Result result = executeOnce(arguments);
    for (int attempt = 1; attempt < ATTEMPTS && TIMED_OUT.matcher(result.err()).find(); attempt++) {
      result = executeOnce(arguments);
    }
    return result;
  }

  private InProcess.Result executeOnce(String arguments) {
    assertThat(System.getenv().keySet().stream().filter(InProcessCli::isSetting))
        .as("Unset these variables, which would override the test's installation")
        .isEmpty();
    try {
      Path file = Files.createTempFile("delayline", ".properties");
      try {
        writeSettings(file);
        String[] words =
            Stream.concat(Stream.of(arguments.split(" ")), Stream.of("--config=" + file))
                .toArray(String[]::new);
        return InProcess.run(environment, () -> DelaylineCli.execute(words));
      } finally {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void writeSettings(Path file) throws IOException {
    var settings = new Properties();
    environment.forEach((name, value) -> {
      if (isSetting(name)) {
        settings.setProperty(name, value);
      }
    });
    try (Writer writer = Files.newBufferedWriter(file)) {
      settings.store(writer, null);
    }
  }

  private static boolean isSetting(String variable) {
    return variable.startsWith("DELAYLINE_");
  }
}
