package io.delayline.loadtest.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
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
  void keepsTheJarsInTheUsersCache() {
    assertThat(ReleasedJar.cache(Map.of("HOME", "/home/a", "XDG_CACHE_HOME", "/cache")))
        .isEqualTo(Path.of("/cache/delayline/released"));
    assertThat(ReleasedJar.cache(Map.of("HOME", "/home/a", "XDG_CACHE_HOME", "")))
        .isEqualTo(Path.of("/home/a/.cache/delayline/released"));
  }

  @Test
  void identifiesSuppliedJarsByTheirContent(@TempDir Path directory) throws IOException {
    Path first = jar(directory.resolve("a.jar"), "io/delayline/Main.class");
    Path second = jar(directory.resolve("b.jar"), "io/delayline/tier/ObjectStore.class");
    Path third = jar(directory.resolve("c.jar"), "io/delayline/purge/PurgeStore.class");
    Path fourth =
        jar(directory.resolve("d.jar"), "io/delayline/adapter/aws/dynamodb/DefinitionItem.class");
    Path fifth = jar(directory.resolve("e.jar"), "io/delayline/journal/JournalStore.class");
    Path sixth = jar(directory.resolve("f.jar"), "io/delayline/installation/SharingCheck.class");
    Path seventh = directory.resolve("g.jar");
    var manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.IMPLEMENTATION_VERSION, "0.7.0");
    try (var jar = new JarOutputStream(Files.newOutputStream(seventh), manifest)) {
      jar.putNextEntry(new ZipEntry("io/delayline/relay/park/ParkedStore.class"));
    }
    String paths =
        Stream.of(second, sixth, seventh, fourth, fifth, third, first)
            .map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator));

    assertThat(ReleasedJar.supplied(paths))
        .containsOnly(
            Map.entry(ReleasedJar.V0_1_0, first),
            Map.entry(ReleasedJar.V0_2_0, second),
            Map.entry(ReleasedJar.V0_3_0, third),
            Map.entry(ReleasedJar.V0_4_0, fourth),
            Map.entry(ReleasedJar.V0_5_0, fifth),
            Map.entry(ReleasedJar.V0_6_0, sixth),
            Map.entry(ReleasedJar.V0_7_0, seventh));
    assertThatThrownBy(() -> ReleasedJar.supplied(directory.toString()))
        .hasMessageContainingAll("DELAYLINE_RELEASED_JAR", "not a jar");
  }

  private static Path jar(Path file, String entry) throws IOException {
    try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(file))) {
      jar.putNextEntry(new ZipEntry(entry));
    }
    return file;
  }
}
