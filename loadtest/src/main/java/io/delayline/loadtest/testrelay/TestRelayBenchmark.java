package io.delayline.loadtest.testrelay;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.client.DelayedRecordFactory;
import io.delayline.client.Schedule;
import io.delayline.client.testing.TestRelayClient;
import io.delayline.loadtest.result.Statistics;
import io.delayline.local.Directories;
import io.delayline.local.KafkaBroker;
import io.delayline.local.Topics;
import io.delayline.local.drill.KafkaClients;
import io.delayline.ops.base.terminal.CommandRunner;
import io.delayline.ops.cli.DelaylineCli;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code loadtest/test-relay}: measures how long a test waits for the test relay. */
@Command(
    name = "loadtest/test-relay",
    sortOptions = false,
    usageHelpAutoWidth = true,
    description =
        "Starts a broker. Each run then starts a new test relay on new topics, sends messages with"
            + " ids and distinct due times, and advances the clock by three days.%n",
    footer = {
      "",
      "Exit codes: 0 the medians are within 3 s (start) and 1 s (advance), 1 otherwise, 2 invalid"
          + " usage."
    })
public final class TestRelayBenchmark implements Callable<Integer> {
  private static final int MESSAGES = 1_000;
  private static final Duration ADVANCE = Duration.ofDays(3);
  private static final double READY_GOAL_MILLIS = 3_000;
  private static final double ADVANCE_GOAL_MILLIS = 1_000;

  @Option(names = "--runs", paramLabel = "N", description = "Default: ${DEFAULT-VALUE}.")
  private int runs = 7;

  @Option(
      names = "--command",
      paramLabel = "FILE",
      description = "The bin/delayline of an archive. Default: this checkout's classes.")
  private @Nullable Path command;

  /** The durations of one run, in milliseconds. */
  private record RunTimes(double ready, double send, double advance) {}

  public static void main(String[] arguments) {
    CommandRunner.runAndExit(new TestRelayBenchmark(), arguments);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (runs < 1) {
      throw new IllegalArgumentException("--runs must be at least 1.");
    }
    Path directory = Files.createTempDirectory("delayline-test-relay-");
    List<RunTimes> times = new ArrayList<>();
    try (KafkaBroker broker = KafkaBroker.start(directory.resolve("kafka"))) {
      for (int run = 1; run <= runs; run++) {
        times.add(measure(broker.bootstrap(), "run-" + run, directory));
      }
    } finally {
      Directories.delete(directory);
    }
    double ready = report("Process start to ready", times, RunTimes::ready);
    double advance = report("Advance over 1,000 messages", times, RunTimes::advance);
    double send = report("Plain producer, same messages", times, RunTimes::send);
    System.out.printf("The advance takes %.1f times as long as sending.%n", advance / send);
    return ready <= READY_GOAL_MILLIS && advance <= ADVANCE_GOAL_MILLIS ? 0 : 1;
  }

  private RunTimes measure(String bootstrap, String name, Path directory)
      throws IOException, InterruptedException {
    String target = name + "-orders";
    new Topics(bootstrap).create(List.of(target), 1, Map.of());
    List<String> line = new ArrayList<>(launcher(directory));
    line.addAll(List.of("test-relay", "--bootstrap", bootstrap, "--port", "0", "--stop-on-eof"));
    var builder = new ProcessBuilder(line).redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().putAll(Map.of("DELAYLINE_TOPIC", name, "DELAYLINE_CANCEL", "on"));
    long start = System.nanoTime();
    Process process = builder.start();
    try {
      String ready = process.inputReader(UTF_8).readLine();
      if (ready == null) {
        throw new IllegalStateException("The test relay did not start. Its error is shown above.");
      }
      double readyMillis = millisSince(start);
      var relay = new TestRelayClient(URI.create(ready.substring(ready.indexOf("http://"))));
      relay.reset(); // as before each test
      var kafka = new KafkaClients(bootstrap);
      double sendMillis = send(kafka, name, target);
      start = System.nanoTime();
      relay.advance(ADVANCE);
      var times = new RunTimes(readyMillis, sendMillis, millisSince(start));
      requireAllDelivered(kafka, target);
      return times;
    } finally {
      process.destroy();
      process.waitFor();
    }
  }

  /** Without {@code --command}, uses the JVM options of the archive's launcher. */
  private List<String> launcher(Path directory) {
    return command != null
        ? List.of(command.toString())
        : List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "--enable-native-access=ALL-UNNAMED",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Dpicocli.disable.closures=true",
            "-Dlogback.configurationFile=" + System.getProperty("logback.configurationFile"),
            "-Ddelayline.log=" + directory.resolve("test-relay.log"),
            "-cp",
            System.getProperty("java.class.path"),
            DelaylineCli.class.getName());
  }

  private static double send(KafkaClients kafka, String delayTopic, String target) {
    var records = new DelayedRecordFactory(delayTopic);
    try (var producer = kafka.producer(Map.of())) {
      long start = System.nanoTime();
      for (int i = 1; i <= MESSAGES; i++) {
        var schedule =
            Schedule.after(ADVANCE.multipliedBy(i).dividedBy(MESSAGES)).withId("id-" + i);
        var order = new ProducerRecord<>(target, ("key-" + i).getBytes(UTF_8), new byte[200]);
        var _ = producer.send(records.delay(order, schedule));
      }
      producer.flush();
      return millisSince(start);
    }
  }

  private static void requireAllDelivered(KafkaClients kafka, String target) {
    try (var consumer = kafka.reader(List.of(target))) {
      var partition = new TopicPartition(target, 0);
      long delivered = consumer.endOffsets(List.of(partition)).getOrDefault(partition, 0L);
      if (delivered != MESSAGES) {
        throw new IllegalStateException(
            "The advance delivered %d records instead of %d.".formatted(delivered, MESSAGES));
      }
    }
  }

  private static double report(String name, List<RunTimes> times, ToDoubleFunction<RunTimes> part) {
    List<Double> values = times.stream().map(part::applyAsDouble).toList();
    double median = Statistics.median(values);
    System.out.printf(
        "%-30s median %,6.0f ms   runs %s%n",
        name, median, values.stream().map(Math::round).toList());
    return median;
  }

  private static double millisSince(long startNanos) {
    return (System.nanoTime() - startNanos) / 1e6;
  }
}
