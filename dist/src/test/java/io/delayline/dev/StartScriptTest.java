package io.delayline.dev;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code bin/delayline} with a {@code java} that prints its charset and its arguments. */
@EnabledOnOs(OS.LINUX)
class StartScriptTest {
  @TempDir private Path home;

  @BeforeEach
  void install() throws IOException {
    Path bin = Files.createDirectory(home.resolve("bin"));
    Files.copy(Path.of("src/main/bin/delayline"), bin.resolve("delayline"));
    Path libexec = Files.createDirectory(home.resolve("libexec"));
    Files.copy(Path.of("src/main/libexec/jvm-options.sh"), libexec.resolve("jvm-options.sh"));
    Files.writeString(home.resolve("release"), "JAVA_VERSION=\"25\"");
    Files.writeString(bin.resolve("java"), "#!/bin/sh\nlocale charmap\nprintf '%s\\n' \"$@\"\n");
    Files.setPosixFilePermissions(
        bin.resolve("java"), PosixFilePermissions.fromString("rwx------"));
  }

  @ParameterizedTest
  @CsvSource({"TERM, dumb", "LC_ALL, C", "LANG, POSIX", "LANG, xx_XX.UTF-8", "LANG, C.UTF-8"})
  void javaGetsAUtf8LocaleInsteadOfNone(String variable, String value) throws IOException {
    assertThat(run(Map.of(variable, value))).startsWith("UTF-8");
  }

  @Test
  void javaOptsAddsToTheOptionsThatTheImageNeeds() throws IOException {
    Path libraries = Files.createDirectory(home.resolve("native")).toRealPath();

    assertThat(run(Map.of("JAVA_OPTS", "-Xmx500m")))
        .containsSubsequence(
            "-XX:-UsePerfData",
            "-Djava.library.path=" + libraries,
            "-Dorg.xerial.snappy.use.systemlib=true",
            "-Xmx500m");
  }

  @Test
  void theArchiveLetsTheCodecsUnpackTheirLibraries() throws IOException {
    assertThat(run(Map.of())).contains("recover").noneMatch(line -> line.contains("systemlib"));
  }

  @ParameterizedTest
  @CsvSource({"25, false", "25.0.3, false", "26, true", "26.0.1, true", "31-ea, true"})
  void allowsChangesOfFinalFieldsFromJava26(String version, boolean isAllowed) throws IOException {
    Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"");

    assertThat(run(Map.of()).contains("--enable-final-field-mutation=ALL-UNNAMED"))
        .isEqualTo(isAllowed);
  }

  private List<String> run(Map<String, String> variables) throws IOException {
    var script = new ProcessBuilder("/bin/bash", home + "/bin/delayline", "recover");
    script.environment().keySet().removeIf(name -> !name.equals("PATH"));
    script.environment().put("JAVA_HOME", home.toString());
    script.environment().putAll(variables);
    Process process = script.redirectErrorStream(true).start();
    return new String(process.getInputStream().readAllBytes(), UTF_8).lines().toList();
  }
}
