package io.delayline.dev;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the launchers with a real JVM, which prints its flags instead of running Delayline. */
@EnabledOnOs(OS.LINUX)
class JvmOptionsTest {
  private static final String JAVA =
      """
      #!/bin/bash
      echo "$@" >arguments
      while [[ $1 != -cp && $1 != -jar ]]; do options+=("$1"); shift; done
      exec "$REAL_JAVA" "${options[@]}" -XX:+PrintFlagsFinal -version
      """;

  /** The image's cache is missing, of which the JVM warns. */
  private static final String INSTALL =
      """
      cp -R "$ROOT"/dist/src/main/{bin,libexec} "$ROOT"/service/image/* . && mv java bin && chmod +x bin/*
      sed -i "s|/opt/delayline|.|g; s|/opt/java|.|" entrypoint *.options
      echo 'JAVA_VERSION="25"' >release
      echo -XX:+UseParallelGC >more.options
      """;

  @TempDir private Path home;

  @BeforeEach
  void install() throws IOException, InterruptedException {
    Files.writeString(home.resolve("java"), JAVA);
    run(INSTALL, Map.of());
  }

  @ParameterizedTest
  @CsvSource({
    "-Da=b, UseSerialGC += true",
    "-XX:+UseG1GC -Xmx200m, UseG1GC += true",
    "-XX:+UseZGC, UseZGC += true",
    "@more.options, UseParallelGC += true",
    "-XX:VMOptionsFile=more.options, UseParallelGC += true",
    "-Xmx100m, MaxHeapSize += 104857600",
    "-Xms800m, InitialHeapSize += 838860800",
    "-XX:MaxRAM=1g -XX:MaxRAMPercentage=25, MaxHeapSize += 268435456",
    "-XX:TieredStopAtLevel=3, TieredStopAtLevel += 3",
    "-Xshare:off, Server VM (?!.*sharing).*mixed mode",
    "-XX:SharedArchiveFile=own.jsa, SharedArchiveFile += own.jsa",
    "-XX:+UseLargePages -XX:NewSize=64m -XX:MaxNewSize=32m, \\[warning",
    "-Xlog:gc, Using Serial",
    "-Xlog:gc:stdout:uptime -Xlog:async, Using Serial",
    "-XX:+UseParallelGC -Xmx32m, MaxNewSize += 1\\d{7} ",
    "-XX:+PrintGCDetails, Using Serial",
    "-verbose:class, java.lang.Object source",
    "-verbose:gc, Using Serial"
  })
  void theUsersOptionsApplyAndLeaveStandardOutputAlone(String options, String expected)
      throws IOException, InterruptedException {
    for (String variable :
        new String[] {"JAVA_OPTS", "JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS"}) {
      // Only the java launcher reads argument files.
      if (!options.startsWith("@") || variable.startsWith("JDK") || variable.endsWith("OPTS")) {
        for (String command : new String[] {"bin/delayline dev", "bash entrypoint"}) {
          assertThat(run(command, Map.of(variable, options)))
              .as("%s with %s", command, variable)
              .containsPattern(expected);
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"bin/delayline send", "bin/delayline run", "bash entrypoint --version"})
  void warningsGoToStandardErrorWithoutAnyVariable(String command)
      throws IOException, InterruptedException {
    Files.writeString(
        home.resolve("bin/java"),
        JAVA.replace("-version", "-Xmx32m -Xmn64m -XX:+UseSerialGC -version"));

    assertThat(run(command, Map.of())).contains("[warning]");
  }

  @Test
  void aPasswordStaysOffTheCommandLine() throws IOException, InterruptedException {
    run("bin/delayline find", Map.of("JAVA_TOOL_OPTIONS", "-Dpassword='a secret'"));

    assertThat(home.resolve("arguments")).content().contains("find").doesNotContain("secret");
  }

  @Test
  void aFlightRecordingIsNotAnnouncedOnStandardOutput() throws IOException, InterruptedException {
    run("bin/delayline find", Map.of("JAVA_OPTS", "-XX:StartFlightRecording:filename=a.jfr"));

    assertThat(home.resolve("a.jfr")).isNotEmptyFile();
  }

  @Test
  void aLogFileStaysAFile() throws IOException, InterruptedException {
    run("bin/delayline find", Map.of("JAVA_OPTS", "-Xlog:gc:file=gc.log"));

    assertThat(home.resolve("gc.log")).content().contains("Using Serial");
  }

  /** Expects success and no standard output, and returns the standard error. */
  private String run(String script, Map<String, String> variables)
      throws IOException, InterruptedException {
    var shell = new ProcessBuilder("/bin/bash", "-c", script).directory(home.toFile());
    shell.environment().keySet().removeIf(name -> !name.equals("PATH"));
    shell.environment().putAll(variables);
    shell.environment().put("JAVA_HOME", home.toString());
    shell.environment().put("XDG_CACHE_HOME", "/dev/null");
    shell.environment().put("ROOT", Path.of("..").toAbsolutePath().toString());
    shell.environment().put("REAL_JAVA", System.getProperty("java.home") + "/bin/java");
    Process process = shell.redirectError(home.resolve("errors").toFile()).start();
    assertThat(process.getInputStream()).as("%s with %s", script, variables).hasContent("");
    int exitCode = process.waitFor();
    String errors = Files.readString(home.resolve("errors"));
    assertThat(exitCode).as(errors).isZero();
    return errors;
  }
}
