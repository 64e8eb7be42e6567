package io.delayline.loadtest.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class DrillsTest {
  @Test
  void findsDrillsByName() {
    assertThat(Drills.ALL)
        .allSatisfy(drill -> assertThat(Drills.named(drill.name())).contains(drill));
    assertThat(Drills.named("all")).as("not a drill of its own").isEmpty();
    assertThat(Drills.named("nothing")).isEmpty();
  }

  @Test
  void helpListsAllDrills() {
    String help =
        DrillCommand.commandLine()
            .getUsageMessage(CommandLine.Help.Ansi.OFF)
            .replaceAll("\\s+", " ");
    assertThat(Drills.ALL)
        .allSatisfy(drill -> assertThat(help).contains(drill.name(), drill.description()));
  }

  @Test
  void unknownNameIsAUsageError() {
    CommandLine line = DrillCommand.commandLine();
    StringWriter errors = new StringWriter();
    line.setErr(new PrintWriter(errors));
    assertThat(line.execute("nothing")).isEqualTo(CommandLine.ExitCode.USAGE);
    assertThat(errors.toString()).contains("Unknown drill 'nothing'");
  }
}
