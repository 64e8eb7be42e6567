package io.delayline.loadtest.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleasedJarTest {
  private static final String UNKNOWN_COMMIT = "1".repeat(40);

  @Test
  void usesTheCachedJarWithoutGitHistory(@TempDir Path directory) throws IOException {
    Path cached = Files.createDirectory(directory.resolve(UNKNOWN_COMMIT));
    Path jar = Files.createFile(cached.resolve("delayline.jar"));

    assertThat(ReleasedJar.cachedOrBuilt(directory, directory, UNKNOWN_COMMIT)).isEqualTo(jar);
  }

  @Test
  void namesTheOverrideAndCachesNothingWithoutGitHistory(@TempDir Path directory) {
    assertThatThrownBy(() -> ReleasedJar.cachedOrBuilt(directory, directory, UNKNOWN_COMMIT))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("DELAYLINE_RELEASED_JAR");
    assertThat(directory.resolve(UNKNOWN_COMMIT).toFile().list()).containsExactly("build.log");
  }

  @Test
  void keepsTheJarInTheUsersCache() {
    assertThat(ReleasedJar.cache(Map.of("HOME", "/home/a", "XDG_CACHE_HOME", "/cache")))
        .isEqualTo(Path.of("/cache/delayline/released"));
    assertThat(ReleasedJar.cache(Map.of("HOME", "/home/a", "XDG_CACHE_HOME", "")))
        .isEqualTo(Path.of("/home/a/.cache/delayline/released"));
  }

  @Test
  void acceptsOnlyAJarOfTheRelease(@TempDir Path directory) throws IOException {
    Path released = jar(directory.resolve("a.jar"), ReleasedJar.VERSION);
    Path other = jar(directory.resolve("b.jar"), "0.7.0");

    assertThat(ReleasedJar.requireRelease(released)).isEqualTo(released);
    assertThatThrownBy(() -> ReleasedJar.requireRelease(other))
        .hasMessageContainingAll("DELAYLINE_RELEASED_JAR", "not Delayline " + ReleasedJar.VERSION);
    assertThatThrownBy(() -> ReleasedJar.requireRelease(directory))
        .hasMessageContainingAll("DELAYLINE_RELEASED_JAR", "not a jar");
  }

  private static Path jar(Path file, String version) throws IOException {
    var manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.IMPLEMENTATION_VERSION, version);
    new JarOutputStream(Files.newOutputStream(file), manifest).close();
    return file;
  }
}
