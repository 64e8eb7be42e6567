package io.delayline.ops.base.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ProgressReporterTest {
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  private final PrintStream out = new PrintStream(printed, true, UTF_8);

  @Test
  void quickTaskPrintsNothing() {
    try (var progress = ProgressReporter.start("Reading", out, Duration.ofHours(1))) {
      progress.update("1 read");
    }
    assertThat(printed.size()).isZero();
  }

  @Test
  void slowTaskPrintsItsEscapedStatus() {
    try (var progress = ProgressReporter.start("Reading", out, Duration.ofMillis(50))) {
      progress.update("a\nb");
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() -> assertThat(printed.toString(UTF_8)).contains("Reading: a\\nb … "));
    }
  }
}
