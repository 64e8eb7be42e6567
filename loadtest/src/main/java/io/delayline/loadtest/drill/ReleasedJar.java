package io.delayline.loadtest.drill;

import io.delayline.local.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;

/**
 * The relay jar of the latest release. It is built from git history once, and kept in {@code
 * ~/.cache/delayline/released/<commit>}.
 */
public final class ReleasedJar {
  public static final String VERSION = "0.9.0";

  private static final String COMMIT = "8c491222a08aa59300c6f6339bedf8d34cbe54ab";
  private static final String OVERRIDE = "DELAYLINE_RELEASED_JAR";
  private static final int COMMAND_TIMEOUT_MINUTES = 15;

  private ReleasedJar() {}

  /**
   * Returns the jar that {@code DELAYLINE_RELEASED_JAR} names, or else the cached build.
   *
   * @throws IllegalStateException if the named file is not the release, or the build fails
   */
  public static Path find() {
    String supplied = System.getenv().getOrDefault(OVERRIDE, "");
    return supplied.isEmpty()
        ? cachedOrBuilt(repository(), cache(System.getenv()), COMMIT)
        : requireRelease(Path.of(supplied));
  }

  /** Returns a copy of the release's {@code service/image}, which has its JVM options. */
  public static Path imageFiles() {
    Path directory = cache(System.getenv()).resolve(COMMIT);
    try {
      Files.createDirectories(directory);
      unpack(repository(), COMMIT, "service/image", directory, directory.resolve("image.log"));
      return directory.resolve("service/image");
    } catch (IOException e) {
      throw new IllegalStateException(
          "Cannot copy the release's JVM options: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted while copying the release's JVM options", e);
    }
  }

  private static Path repository() {
    return Directories.local().resolve("../..").normalize(); // from localstack/target
  }

  /** Chooses the directory as the launchers do. */
  static Path cache(Map<String, String> environment) {
    String named = environment.getOrDefault("XDG_CACHE_HOME", "");
    String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
    Path caches = named.isEmpty() ? Path.of(home, ".cache") : Path.of(named);
    return caches.resolve("delayline", "released").toAbsolutePath();
  }

  /** Returns the jar if its manifest has the version of the release. */
  static Path requireRelease(Path file) {
    try (JarFile jar = new JarFile(file.toFile())) {
      Manifest manifest = jar.getManifest();
      if (manifest == null
          || !VERSION.equals(
              manifest.getMainAttributes().getValue(Attributes.Name.IMPLEMENTATION_VERSION))) {
        throw new IllegalStateException(
            "%s names %s, which is not Delayline %s. Correct it, or unset it to build the jar."
                .formatted(OVERRIDE, file, VERSION));
      }
      return file;
    } catch (IOException e) {
      throw new IllegalStateException(
          "%s names %s, which is not a jar. Correct it, or unset it to build the jar."
              .formatted(OVERRIDE, file),
          e);
    }
  }

  static Path cachedOrBuilt(Path repository, Path cache, String commit) {
    Path directory = cache.resolve(commit);
    Path jar = directory.resolve("delayline.jar");
    if (Files.isRegularFile(jar)) {
      return jar;
    }
    try {
      // A private directory and an atomic move keep concurrent or aborted builds out of the cache.
      Path sources = Files.createTempDirectory(Files.createDirectories(directory), "build-");
      try {
        build(repository, commit, sources, directory.resolve("build.log"));
        return Files.move(
            sources.resolve("service/target/delayline.jar"), jar, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Directories.delete(sources);
      }
    } catch (IOException e) {
      throw new IllegalStateException(
          "Cannot build the released version with git, tar and mvn: %s. To use an existing jar, set %s."
              .formatted(e.getMessage(), OVERRIDE),
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted while building the released version", e);
    }
  }

  private static void unpack(Path repository, String commit, String path, Path into, Path log)
      throws IOException, InterruptedException {
    Path archive = into.resolve("sources.tar");
    if (!succeeds(repository, log, "git", "archive", "--output=" + archive, commit, path)) {
      throw new IOException(
          "commit %s is not available in %s (%s). In a shallow clone, run 'git fetch --unshallow'"
              .formatted(commit, repository, Files.readString(log).strip()));
    }
    if (!succeeds(into, log, "tar", "-xf", archive.toString())) {
      throw new IOException("the sources cannot be unpacked, see " + log);
    }
  }

  private static void build(Path repository, String commit, Path sources, Path log)
      throws IOException, InterruptedException {
    unpack(repository, commit, ".", sources, log);
    System.err.println("Building the released version once. The output is in " + log);
    if (!succeeds(
        sources,
        log,
        "mvn",
        "-B",
        "-Dmaven.test.skip=true",
        "-Dlint.main=-proc:none", // Error Prone takes most of the compiler's time
        "-Denforcer.skip",
        "-Dmdep.skip",
        "-pl",
        "service",
        "-am",
        "package")) {
      throw new IOException("the build failed, see " + log);
    }
  }

  private static boolean succeeds(Path directory, Path log, String... command)
      throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      if (!process.waitFor(COMMAND_TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
        throw new IOException(
            "%s timed out after %d minutes, see %s"
                .formatted(command[0], COMMAND_TIMEOUT_MINUTES, log));
      }
      return process.exitValue() == 0;
    } finally {
      process.destroyForcibly();
    }
  }
}
