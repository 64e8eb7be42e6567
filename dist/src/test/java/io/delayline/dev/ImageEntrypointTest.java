package io.delayline.dev;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the image's entry point with the files of other kernels, and prints the JVM's options. */
class ImageEntrypointTest {
  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource({"2097152, true", "33554432, false", "536870912, false", "none, false"})
  void usesOnlyHugePagesOfTwoMegabytes(String pageBytes, boolean isUsed) throws IOException {
    write("sys/fs/cgroup", "memory.max", "1073741824");
    if (!pageBytes.equals("none")) {
      write("sys/kernel/mm/transparent_hugepage", "hpage_pmd_size", pageBytes);
    }
    String script =
        Files.readString(Path.of("../service/image/entrypoint"))
            .replace("/sys/", "sys/")
            .replace(
                "/opt/delayline/libexec", Path.of("src/main/libexec").toAbsolutePath().toString())
            .replace("/opt/java/bin/java", "echo");

    Process process = new ProcessBuilder("bash", "-c", script).directory(root.toFile()).start();
    String options = new String(process.getInputStream().readAllBytes(), UTF_8);

    assertThat(options).contains("-XX:InitialRAMPercentage=100");
    assertThat(options.contains("-XX:+UseTransparentHugePages")).isEqualTo(isUsed);
  }

  private void write(String directory, String name, String line) throws IOException {
    Files.writeString(Files.createDirectories(root.resolve(directory)).resolve(name), line + "\n");
  }
}
