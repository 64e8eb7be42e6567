package io.delayline.sim.explore;

import io.delayline.compat.CommandChecks;
import io.delayline.compat.Released;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ReleasedExploreCommandTest {
  @Test
  void keepsItsFlags(@TempDir Path directory) {
    var out = new PrintWriter(Writer.nullWriter());
    var command = new CommandLine(new ExploreCommand(List.of(), directory, directory, out));

    Released.assertStillOffered(
        "interface/commands-simulation.txt",
        CommandChecks.flags(command.getUsageMessage(CommandLine.Help.Ansi.OFF))
            .map(flag -> "simulation/explore " + flag)
            .toList());
  }
}
