package io.delayline.testkit;

import io.delayline.local.process.InheritedJvmOptions;
import io.delayline.local.process.ProcessReaper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** A Kafka broker in a process of its own, so that it can be killed. Not thread-safe. */
public final class BrokerProcess {
  private final Path config;
  private final Path log;
  private final ProcessReaper reaper;
  private @Nullable Process process;

  BrokerProcess(Path directory, int nodeId, Map<String, String> settings, ProcessReaper reaper) {
    this.config = directory.resolve("broker-" + nodeId + ".properties");
    this.log = directory.resolve("broker-" + nodeId + ".log");
    this.reaper = reaper;
    Properties properties = new Properties();
    properties.putAll(settings);
    try (Writer out = Files.newBufferedWriter(config)) {
      properties.store(out, null);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot write " + config, e);
    }
  }

  /** Starts the broker with its previous ports and data, without waiting for it. */
  public void start() {
    try {
      var builder =
          new ProcessBuilder(
              Path.of(System.getProperty("java.home"), "bin", "java").toString(),
              "-Xmx384m",
              "-XX:+UseSerialGC",
              "-XX:TieredStopAtLevel=1",
              "-Ddelayline.log=" + log,
              "-cp",
              System.getProperty("java.class.path"),
              "kafka.Kafka",
              config.toString());
      builder.command().addAll(1, InheritedJvmOptions.forMemory());
      process =
          builder
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.appendTo(Path.of(log + ".out").toFile()))
              .start();
      reaper.add(process.pid());
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot start a Kafka broker with " + config, e);
    }
  }

  /** Sends SIGTERM and waits. The broker first hands its partitions to other leaders. */
  public void stop() {
    if (process != null) {
      process.destroy();
      awaitExit(process);
    }
  }

  /** Sends SIGKILL and waits. Its partitions have no leader until its session expires. */
  public void kill() {
    if (process != null) {
      awaitExit(process.destroyForcibly());
    }
  }

  /** Throws if the broker has exited by itself. */
  void requireAlive() {
    if (process != null && !process.isAlive()) {
      throw new IllegalStateException("A Kafka broker has exited; see " + log);
    }
  }

  private void awaitExit(Process ending) {
    ending.onExit().join();
    reaper.remove(ending.pid());
    process = null;
  }
}
