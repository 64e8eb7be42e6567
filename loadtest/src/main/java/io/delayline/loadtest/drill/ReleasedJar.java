package io.delayline.loadtest.drill;

import io.delayline.local.Directories;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * The relay jars of the released versions. Each is built from git history once, and kept in {@code
 * ~/.cache/delayline/released/<commit>}.
 */
public enum ReleasedJar {
  V0_1_0("0.1.0", "0d86eefef1f52284cd53a1fa989fdf1bf1fefb1d"),
  V0_2_0("0.2.0", "d2b7ce30a02af1511231719d70dc653232b3e914"),
  V0_3_0("0.3.0", "fad90013722fe4abcadad0a33190badc84ff6e8f"),
  V0_4_0("0.4.0", "0eb18cc4fe2bde358246f387b9a0aed769be5ad1"),
  V0_5_0("0.5.0", "a36af6e574d6611079570c9cbc8e2229e04bd74a"),
  V0_6_0("0.6.0", "42731c3eb0335d0279addd37c71284e84ef42ef1"),
  V0_7_0("0.7.0", "dced86cc9b81aca4090d85d3e5b01e892435c55f");

  private static final String OVERRIDE = "DELAYLINE_RELEASED_JAR";
  private static final String ERROR_PRONE = "-Xplugin:ErrorProne ${null-away}";
  private static final int COMMAND_TIMEOUT_MINUTES = 15;

  private final String version;
  private final String commit;

  ReleasedJar(String version, String commit) {
    this.version = version;
    this.commit = commit;
  }

  String version() {
    return version;
  }

  boolean isNewest() {
    return EnumSet.allOf(ReleasedJar.class).stream().noneMatch(other -> other.compareTo(this) > 0);
  }

  /** Whether the upgrade drill starts from this release: not if only other jars are supplied. */
  boolean isSelected() {
    Map<ReleasedJar, Path> supplied = supplied(System.getenv(OVERRIDE));
    return supplied.isEmpty() || supplied.containsKey(this);
  }

  /**
   * Returns this release's jar from {@code DELAYLINE_RELEASED_JAR}, or else the cached build.
   *
   * @throws IllegalStateException if the jar is missing and cannot be built
   */
  public Path find() {
    Path jar = supplied(System.getenv(OVERRIDE)).get(this);
    Path repository = Directories.local().resolve("../..").normalize(); // from localstack/target
    return jar != null ? jar : cachedOrBuilt(repository, cache(System.getenv()), commit);
  }

  /** Chooses the directory as the launchers do. */
  static Path cache(Map<String, String> environment) {
    String named = environment.getOrDefault("XDG_CACHE_HOME", "");
    String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
    Path caches = named.isEmpty() ? Path.of(home, ".cache") : Path.of(named);
    return caches.resolve("delayline", "released").toAbsolutePath();
  }

  /** Identifies the jars of a list that is separated like PATH. */
  static Map<ReleasedJar, Path> supplied(@Nullable String paths) {
    Map<ReleasedJar, Path> jars = new EnumMap<>(ReleasedJar.class);
    if (paths == null || paths.isEmpty()) {
      return jars;
    }
    for (String path : paths.split(File.pathSeparator, -1)) {
      try (JarFile jar = new JarFile(path)) {
        jars.put(releaseOf(jar), Path.of(path));
      } catch (IOException e) {
        throw new IllegalStateException(
            "%s names %s, which is not a jar. Correct it, or unset it to build the jars."
                .formatted(OVERRIDE, path),
            e);
      }
    }
    return jars;
  }

  /**
   * Identifies a jar's release by its manifest from 0.7.0 on. An earlier release is identified by a
   * class that it added, because the manifests of the first two have the same version.
   */
  private static ReleasedJar releaseOf(JarFile jar) throws IOException {
    if (jar.stream().anyMatch(entry -> entry.getName().startsWith("io/delayline/relay/"))) {
      Manifest manifest = jar.getManifest();
      if (manifest != null
          && V0_7_0.version.equals(
              manifest.getMainAttributes().getValue(Attributes.Name.IMPLEMENTATION_VERSION))) {
        return V0_7_0;
      }
      throw new IllegalStateException(
          "%s names %s, which is newer than %s. Name the jar of a release, or unset it to build the jars."
              .formatted(OVERRIDE, jar.getName(), V0_7_0.version));
    }
    if (jar.getEntry("io/delayline/installation/SharingCheck.class") != null) {
      return V0_6_0;
    }
    if (jar.getEntry("io/delayline/journal/JournalStore.class") != null) {
      return V0_5_0;
    }
    if (jar.getEntry("io/delayline/adapter/aws/dynamodb/DefinitionItem.class") != null) {
      return V0_4_0;
    }
    if (jar.getEntry("io/delayline/purge/PurgeStore.class") != null) {
      return V0_3_0;
    }
    return jar.getEntry("io/delayline/tier/ObjectStore.class") != null ? V0_2_0 : V0_1_0;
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

  private static void build(Path repository, String commit, Path sources, Path log)
      throws IOException, InterruptedException {
    Path archive = sources.resolve("sources.tar");
    if (!succeeds(repository, log, "git", "archive", "--output=" + archive, commit)) {
      throw new IOException(
          "commit %s is not available in %s (%s). In a shallow clone, run 'git fetch --unshallow'"
              .formatted(commit, repository, Files.readString(log).strip()));
    }
    System.err.println("Building a released version once. The output is in " + log);
    if (!succeeds(sources, log, "tar", "-xf", archive.toString())) {
      throw new IOException("the sources cannot be unpacked, see " + log);
    }
    // Error Prone takes most of the compiler's time, and the first releases have no switch for it.
    Path pom = sources.resolve("pom.xml");
    Files.writeString(pom, Files.readString(pom).replace(ERROR_PRONE, "-proc:none"));
    if (!succeeds(
        sources,
        log,
        "mvn",
        "-B",
        "-Dmaven.test.skip=true",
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
