package io.delayline.ops.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class SendInputOptionsTest {
  @CommandLine.Command
  static final class Send {
    @CommandLine.Mixin SendInputOptions input = new SendInputOptions();
  }

  @Test
  void tellsAGivenFirstLineFromTheDefault() {
    assertThat(CommandLine.populateCommand(new Send(), "--jsonl").input.fromLine()).isEmpty();
    assertThat(CommandLine.populateCommand(new Send(), "--from-line", "1").input.fromLine())
        .hasValue(1);
  }
}
