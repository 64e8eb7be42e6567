package io.delayline.loadtest.drill;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.relay.park.ParkedStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnreleasedJarTest {
  @Test
  void doesNotTakeThisBuildForARelease(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("delayline.jar");
    try (var jar = new ZipOutputStream(Files.newOutputStream(file))) {
      jar.putNextEntry(new ZipEntry(JarFile.MANIFEST_NAME));
      jar.write("Implementation-Version: 0.8.0\n".getBytes(UTF_8));
      // This build still has the class that identifies 0.4.0.
      jar.putNextEntry(new ZipEntry("io/delayline/adapter/aws/dynamodb/DefinitionItem.class"));
      jar.putNextEntry(new ZipEntry(ParkedStore.class.getName().replace('.', '/') + ".class"));
    }

    assertThatThrownBy(() -> ReleasedJar.supplied(file.toString()))
        .hasMessageContainingAll("DELAYLINE_RELEASED_JAR", "newer than 0.7.0");
  }
}
