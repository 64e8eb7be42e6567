package io.delayline.loadtest.drill;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.process.RelayProcessBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Builds and checks the released jar. It stays in the cache for {@link UpgradeDrillIT}. */
@Tag("drill")
@Tag("upgrade")
@Isolated("A build would delay the replicas of the drills")
class ReleasedJarIT {
  @Test
  void isTheReleaseAndStarts() throws IOException, InterruptedException {
    Path jar = ReleasedJar.requireRelease(ReleasedJar.find());

    Process help =
        RelayProcessBuilder.of(jar, Map.of(), "--help").redirectErrorStream(true).start();
    assertThat(new String(help.getInputStream().readAllBytes(), UTF_8)).contains("DELAYLINE_TOPIC");
    assertThat(help.waitFor()).isZero();
  }
}
