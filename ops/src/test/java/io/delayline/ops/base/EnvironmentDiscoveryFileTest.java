package io.delayline.ops.base;

import static io.delayline.ops.base.EnvironmentDiscoveryFile.BOOTSTRAP_SERVERS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnvironmentDiscoveryFileTest {
  private static final Map<String, String> FIRST =
      Map.of(BOOTSTRAP_SERVERS, "127.0.0.1:1", "AWS_REGION", "eu-central-1");
  private static final Map<String, String> SECOND = Map.of(BOOTSTRAP_SERVERS, "127.0.0.1:2");

  @TempDir private Path directory;

  @Test
  void publishesEachEnvironmentUntilItCloses() {
    var first = EnvironmentDiscoveryFile.write(directory, FIRST);
    var second = EnvironmentDiscoveryFile.write(directory, SECOND);
    assertThat(EnvironmentDiscoveryFile.running(directory)).containsExactly(FIRST, SECOND);

    first.close();
    assertThat(EnvironmentDiscoveryFile.running(directory)).containsExactly(SECOND);

    second.close();
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void ignoresFileOfDeadProcess() throws IOException {
    Files.writeString(directory.resolve("world.properties"), "pid=999999999\n");

    assertThat(EnvironmentDiscoveryFile.running(directory)).isEmpty();
  }

  @Test
  void doesNotDeleteFileOfNewerEnvironment() throws IOException {
    var older = EnvironmentDiscoveryFile.write(directory, FIRST);
    Path file = Files.writeString(directory.resolve("world.properties"), "pid=1\n");

    older.close();

    assertThat(file).exists();
  }
}
