package io.delayline.dev;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RelayWarningsTest {
  @TempDir private Path directory;

  @Test
  void returnsEachCompleteWarningOnce() throws IOException {
    String missing = "12:00 WARN  Targets - Topic a is missing\n";
    Path first = Files.writeString(directory.resolve("1"), "12:00 INFO  Main - Ready\n" + missing);
    Path second = Files.writeString(directory.resolve("2"), missing + "12:01 ERROR Main - Ha");
    var warnings = new RelayWarnings(List.of(first, second));

    assertThat(warnings.poll(List.of())).containsExactly("warning  Topic a is missing");
    Files.writeString(second, "lted\n", APPEND);
    assertThat(warnings.poll(List.of())).containsExactly("error    Halted");
    assertThat(warnings.poll(List.of())).isEmpty();
  }

  @Test
  void returnsARepeatedFailureOfTheViewOnce() {
    var warnings = new RelayWarnings(List.of());

    assertThat(warnings.poll(List.of("Denied", "Denied"))).containsExactly("warning  Denied");
    assertThat(warnings.poll(List.of("Denied"))).isEmpty();
  }

  @Test
  void summarizesAFlood() throws IOException {
    Path log =
        Files.write(
            directory.resolve("1"),
            IntStream.range(0, 25).mapToObj(n -> "12:00 WARN  Main - Problem " + n).toList());

    assertThat(new RelayWarnings(List.of(log)).poll(List.of()))
        .hasSize(11)
        .endsWith("… and 15 more warnings in the replicas' logs");
  }
}
