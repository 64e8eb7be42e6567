package io.delayline.dev;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.Ports;
import io.delayline.local.process.RelayJar;
import io.delayline.ops.cli.DelaylineCli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Runs {@code delayline dev}, and suspends its processes as an overloaded machine does. */
@Tag("slow")
@Execution(ExecutionMode.SAME_THREAD)
class SlowStartIT {
  /** Only detects a hang. */
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private static final Predicate<String> REPLICA = line -> line.endsWith("delayline.jar");
  private static final Predicate<String> DYNAMODB = line -> line.contains("server.js");

  private Path output;
  private Process dev;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.add("-Dstderr.encoding=UTF-8");
    command.add("-Dlogback.configurationFile=../localstack/src/main/resources/logback.xml");
    command.add("-Ddelayline.log=" + directory.resolve("dev.log"));
    command.add("-Ddelayline.jar=" + RelayJar.find());
    command.add("-Ddelayline.local.directory=" + directory);
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(DelaylineCli.class.getName(), "dev", "--no-demo"));
    for (String service : List.of("kafka", "sqs", "dynamodb", "console")) {
      command.add("--%s-port=%d".formatted(service, Ports.free()));
    }
    command.add("--http-port=" + twoConsecutivePorts());
    output = directory.resolve("output");
    dev =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
  }

  private static int twoConsecutivePorts() {
    int first = Ports.free();
    return Ports.free() == first + 1 ? first : twoConsecutivePorts();
  }

  @AfterEach
  void kill() throws InterruptedException {
    List<ProcessHandle> children = dev.children().toList();
    dev.destroyForcibly().waitFor();
    children.forEach(ProcessHandle::destroyForcibly);
  }

  @Test
  void waitsForOverAMinuteAndGivesTheReplicasReason() throws Exception {
    List<ProcessHandle> replicas = awaitChildren(REPLICA, 2);
    ProcessHandle dynamodb = awaitChildren(DYNAMODB, 1).getFirst();
    signal("STOP", dynamodb);
    signal("STOP", replicas.getLast());
    long pausedAt = System.nanoTime();

    awaitOutput("waiting for .*replica-1 \\(.*DynamoDB.*replica-2 \\(");
    await("65 s have passed", () -> System.nanoTime() - pausedAt > TimeUnit.SECONDS.toNanos(65));
    signal("CONT", dynamodb);
    signal("CONT", replicas.getLast());

    awaitOutput("Up after");
  }

  @Test
  void failsWhenOneReplicaEndsWhileAnotherIsStarting() throws Exception {
    List<ProcessHandle> replicas = awaitChildren(REPLICA, 2);
    signal("STOP", awaitChildren(DYNAMODB, 1).getFirst());

    replicas.getLast().destroyForcibly();

    assertThat(awaitExit()).isEqualTo(1);
    assertThat(output)
        .content()
        .contains("replica-2 ended with exit code 137")
        .doesNotContain("To replace it");
  }

  @Test
  void failsWhenTheDynamoDbEmulatorEnds() throws Exception {
    awaitChildren(REPLICA, 1);

    awaitChildren(DYNAMODB, 1).getFirst().destroyForcibly();

    assertThat(awaitExit()).isEqualTo(1);
    assertThat(output).content().contains("The DynamoDB emulator ended with exit code 137");
  }

  /** Returns the children in the order of their start. */
  private List<ProcessHandle> awaitChildren(Predicate<String> command, int count) throws Exception {
    List<ProcessHandle> found = new ArrayList<>();
    await(
        count + " processes have started",
        () -> {
          dev.children()
              .filter(child -> !found.contains(child) && command.test(commandOf(child)))
              .forEach(found::add);
          return found.size() >= count;
        });
    return found;
  }

  /** Is empty once the process has ended. */
  private static String commandOf(ProcessHandle process) {
    return process.info().commandLine().orElse("");
  }

  private void awaitOutput(String regex) throws Exception {
    await(regex, () -> Pattern.compile(regex).matcher(Files.readString(output)).find());
  }

  private int awaitExit() throws Exception {
    assertThat(dev.waitFor(Duration.ofMinutes(2))).as(Files.readString(output)).isTrue();
    return dev.exitValue();
  }

  /** Fails as soon as {@code dev} has ended. */
  private void await(String description, Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!condition.call()) {
      if (dev.waitFor(Duration.ofMillis(20)) || System.nanoTime() > deadline) {
        throw new AssertionError("Not reached: " + description + "\n" + Files.readString(output));
      }
    }
  }

  private static void signal(String signal, ProcessHandle process) throws Exception {
    var kill = new ProcessBuilder("sh", "-c", "kill -" + signal + " " + process.pid());
    assertThat(kill.start().waitFor()).isZero();
  }
}
