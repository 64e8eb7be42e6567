package io.delayline.loadtest.sizing;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class NewReplicaCommandTest {
  @Test
  void refusesAReleaseThatItCannotRun() {
    var command = CommandLine.populateCommand(new NewReplicaCommand(), "IDS", "--with=0.7.0");

    assertThatIllegalArgumentException()
        .isThrownBy(command::call)
        .withMessage("--with accepts only 0.9.0.");
  }

  @Test
  void refusesAMissingJar() {
    var command =
        CommandLine.populateCommand(new NewReplicaCommand(), "BURST", "--with-jar=no.jar");

    assertThatIllegalArgumentException()
        .isThrownBy(command::call)
        .withMessage("--with-jar: no.jar is not a file. Name a delayline.jar.");
  }
}
