package io.delayline.local;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the on-demand build of the {@code launch} script in a checkout with fake tools. */
class LaunchTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** Fails if two builds overlap, because real builds would corrupt each other's output. */
  private static final String MAVEN =
      """
      echo build >> builds
      mkdir under-way || exit 1
      sleep 1
      mkdir -p service/target dist/target/lib
      touch service/target/delayline.jar dist/target/delayline-dist-1.jar
      rmdir under-way
      """;

  @TempDir private Path root;

  @BeforeEach
  void checkOut() throws IOException {
    for (String module : List.of("service", "localstack", "client", "ops", "testrelay", "dist")) {
      Files.createDirectories(root.resolve(module + "/src/main"));
      Files.createFile(root.resolve(module + "/pom.xml"));
    }
    Files.createFile(root.resolve("pom.xml"));
    Files.copy(Path.of("launch"), root.resolve("localstack/launch"));
    for (String name : List.of("class-cache.sh", "jvm-options.sh")) {
      String script = "dist/src/main/libexec/" + name;
      program(script, Files.readString(Path.of("..", script)));
    }
    program("localstack/jdk25", "echo '" + root + "'");
    program("localstack/node20", "");
    program("bin/java", "echo started");
    program("bin/mvn", MAVEN);
  }

  @Test
  void concurrentCommandsBuildOnce() throws IOException, InterruptedException {
    assertStarted(launch("dev"), launch("dev"), launch("dev"));
    assertThat(root.resolve("builds")).hasContent("build");
  }

  @Test
  void doesNotWaitForAKilledBuild() throws IOException, InterruptedException {
    program("bin/mvn", "mkdir under-way; exec sleep 300");
    Process killed = launch("dev");
    Awaitility.await().atMost(TIMEOUT).until(() -> Files.exists(root.resolve("under-way")));
    List<ProcessHandle> all =
        Stream.concat(Stream.of(killed.toHandle()), killed.descendants()).toList();
    all.forEach(ProcessHandle::destroyForcibly);
    killed.waitFor();
    Files.delete(root.resolve("under-way"));
    program("bin/mvn", MAVEN);
    assertStarted(launch("dev"));
  }

  @Test
  void operatorCommandUsesAnOutdatedBuildInsteadOfBuilding()
      throws IOException, InterruptedException {
    Files.createDirectories(root.resolve("ops/target/lib"));
    Path jar =
        Files.writeString(
            root.resolve("ops/target/delayline-ops-1.jar"),
            "io/delayline/ops/cli/DelaylineCli.class");
    Files.setLastModifiedTime(jar, FileTime.fromMillis(0));

    assertThat(launch("backlog").getInputStream())
        .asString(UTF_8)
        .startsWith("Using the last build")
        .endsWith("started\n");
    assertThat(root.resolve("builds")).doesNotExist();
  }

  @Test
  void testRelayIsBuiltAndRunsBesideTheOperatorCommands() throws IOException {
    Files.createDirectories(root.resolve("ops/target/lib"));
    Files.writeString(
        root.resolve("ops/target/delayline-ops-1.jar"), "io/delayline/ops/cli/DelaylineCli.class");
    String jar = "testrelay/target/delayline-testrelay-1.jar";
    program("bin/mvn", "echo \"$@\" > builds; mkdir testrelay/target; touch " + jar);
    program("bin/java", "echo \"$@\"");

    assertThat(launch("test-relay").getInputStream())
        .asString(UTF_8)
        .contains(jar + " io.delayline.ops.cli.DelaylineCli test-relay");
    assertThat(root.resolve("builds")).content().contains("-pl testrelay -am");
  }

  @Test
  void operatorCommandUsesAnInstalledCopyInsteadOfBuilding() throws IOException {
    program("bin/delayline", "echo installed \"$@\"");

    assertThat(launch("backlog").getInputStream()).asString(UTF_8).isEqualTo("installed backlog\n");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void javaGetsAUtf8LocaleInsteadOfNone() throws IOException {
    program("bin/java", "locale charmap");

    assertThat(launch("dev").getInputStream()).asString(UTF_8).endsWith("\nUTF-8\n");
  }

  @ParameterizedTest
  @CsvSource({"25, false", "25.0.3, false", "26, true", "26.0.1, true", "31-ea, true"})
  void allowsChangesOfFinalFieldsFromJava26(String version, boolean isAllowed) throws IOException {
    Files.writeString(root.resolve("release"), "JAVA_VERSION=\"" + version + "\"");
    program("bin/java", "echo \"$@\"");

    String arguments = new String(launch("dev").getInputStream().readAllBytes(), UTF_8);

    assertThat(arguments.contains("--enable-final-field-mutation=ALL-UNNAMED"))
        .isEqualTo(isAllowed);
  }

  @Test
  void theUsersCollectorReachesTheCommandButNotTheBuild() throws IOException {
    program("bin/mvn", MAVEN + "echo \"$JAVA_TOOL_OPTIONS\" > seen");
    program("bin/java", "echo \"$JAVA_TOOL_OPTIONS $*\"");
    var variables =
        Map.of(
            "JAVA_TOOL_OPTIONS",
            "-XX:+UseG1GC -Da=b",
            "JAVA_OPTS",
            "-Dc=d",
            "DELAYLINE_HEAP",
            "2g");

    assertThat(launch("dev", variables).getInputStream())
        .asString(UTF_8)
        .containsSubsequence("-XX:+UseG1GC -Da=b", "-Xmx2g -Dc=d")
        .doesNotContain("UseSerialGC");
    assertThat(root.resolve("seen")).hasContent(" -Da=b");
  }

  private static void assertStarted(Process... commands) throws IOException, InterruptedException {
    for (Process command : commands) {
      assertThat(new String(command.getInputStream().readAllBytes(), UTF_8)).endsWith("started\n");
      assertThat(command.waitFor()).isZero();
    }
  }

  private Process launch(String command) throws IOException {
    return launch(command, Map.of());
  }

  private Process launch(String command, Map<String, String> variables) throws IOException {
    ProcessBuilder launch =
        new ProcessBuilder("/bin/bash", root.resolve("localstack/launch").toString(), command)
            .redirectErrorStream(true);
    launch.environment().merge("PATH", root.resolve("bin") + ":", (path, first) -> first + path);
    launch.environment().put("XDG_CACHE_HOME", root.resolve("cache").toString());
    launch.environment().put("LC_ALL", "C");
    launch.environment().putAll(variables);
    return launch.start();
  }

  private void program(String name, String script) throws IOException {
    Path program = root.resolve(name);
    Files.createDirectories(program.getParent());
    Files.writeString(program, "#!/bin/sh\n" + script + "\n");
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
  }
}
