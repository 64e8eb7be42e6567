package io.delayline.ops.cli;

import io.delayline.GeneratedDocs;
import java.io.IOException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class CommandsPageTest {
  @Test
  void pageMatchesTheCommands() throws IOException {
    String rows =
        DelaylineCli.create(_ -> false).getSubcommands().values().stream()
            .map(CommandsPageTest::row)
            .collect(Collectors.joining());

    GeneratedDocs.assertCurrent("operator/cli.md", "| Command | Purpose |\n|---|---|\n" + rows);
  }

  private static String row(CommandLine command) {
    String summary = String.join(" ", command.getCommandSpec().usageMessage().description());
    return "| `%s` | %s |\n".formatted(command.getCommandName(), summary);
  }
}
