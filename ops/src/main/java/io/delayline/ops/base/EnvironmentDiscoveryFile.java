package io.delayline.ops.base;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Publishes the settings of a running local environment, so that other commands can find it. */
public final class EnvironmentDiscoveryFile implements AutoCloseable {
  public static final String BOOTSTRAP_SERVERS = "DELAYLINE_KAFKA_BOOTSTRAP_SERVERS";

  private static final String PID = "pid";

  /** Far more than one machine can run. */
  private static final int MAX_ENVIRONMENTS = 32;

  private final Path file;

  private EnvironmentDiscoveryFile(Path file) {
    this.file = file;
  }

  /** Writes the first file in the directory that no running environment uses. */
  public static EnvironmentDiscoveryFile write(Path directory, Map<String, String> settings) {
    Path file =
        files(directory)
            .filter(candidate -> read(candidate).isEmpty())
            .findFirst()
            .orElseThrow(() ->
                new IllegalStateException("Too many local environments are running; stop one"));
    Properties properties = new Properties();
    properties.putAll(settings);
    properties.setProperty(PID, ownPid());
    try {
      Path incomplete = Files.createTempFile(directory, "discovery", ".tmp");
      try (Writer writer = Files.newBufferedWriter(incomplete)) {
        properties.store(writer, "A running local Delayline environment");
      }
      return new EnvironmentDiscoveryFile(
          Files.move(incomplete, file, StandardCopyOption.ATOMIC_MOVE));
    } catch (IOException e) {
      throw new UncheckedIOException(
          "Cannot write "
              + file
              + ", by which commands find this environment. Check the directory's permissions",
          e);
    }
  }

  /** Returns the settings of the directory's running environments. The first is the default. */
  public static Stream<Map<String, String>> running(Path directory) {
    return files(directory)
        .flatMap(file -> read(file).stream())
        .map(EnvironmentDiscoveryFile::settings);
  }

  /** Deletes the file, unless another environment has overwritten it. */
  @Override
  public void close() {
    try {
      if (read(file)
          .filter(properties -> ownPid().equals(properties.getProperty(PID)))
          .isPresent()) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(
          "Cannot remove " + file + ". Commands ignore it, and you can delete it", e);
    }
  }

  private static Stream<Path> files(Path directory) {
    return IntStream.rangeClosed(1, MAX_ENVIRONMENTS)
        .mapToObj(
            n -> directory.resolve(n == 1 ? "world.properties" : "world-" + n + ".properties"));
  }

  /** Returns empty if the file is missing or its process has ended. */
  private static Optional<Properties> read(Path file) {
    if (!Files.isReadable(file)) {
      return Optional.empty();
    }
    Properties properties = new Properties();
    try (Reader reader = Files.newBufferedReader(file)) {
      properties.load(reader);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "Cannot read " + file + ". Delete it, or choose the installation with --config", e);
    }
    String pid = properties.getProperty(PID, "");
    boolean running = pid.matches("\\d{1,18}") && ProcessHandle.of(Long.parseLong(pid)).isPresent();
    return running ? Optional.of(properties) : Optional.empty();
  }

  private static Map<String, String> settings(Properties properties) {
    return properties.stringPropertyNames().stream()
        .filter(name -> !name.equals(PID))
        .collect(Collectors.toMap(name -> name, properties::getProperty));
  }

  private static String ownPid() {
    return String.valueOf(ProcessHandle.current().pid());
  }
}
