package io.delayline.loadtest.cli;

import io.delayline.compat.CommandChecks;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleasedLoadtestCommandsTest {
  @Test
  void commandsKeepTheirFlagsAndExitCodes(@TempDir Path directory) {
    CommandChecks.assertCompatible(
        "loadtest",
        directory,
        "loadtest/capacity --cancel-mode=",
        "loadtest/run --suite",
        "loadtest/run --only=",
        "loadtest/run --repeat=",
        "loadtest/run --short",
        "loadtest/run --series=",
        "loadtest/run --series-for=");
  }
}
