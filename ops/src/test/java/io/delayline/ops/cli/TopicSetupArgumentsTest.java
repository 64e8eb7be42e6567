package io.delayline.ops.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.kafka.admin.TopicSetupOptions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class TopicSetupArgumentsTest {
  private static TopicSetupOptions parse(String... words) {
    return CommandLine.populateCommand(new TopicSetupArguments(), words).toOptions();
  }

  @Test
  void eachOptionReplacesOnlyItsDefault() {
    assertThat(parse()).isEqualTo(TopicSetupOptions.defaults());
    assertThat(parse().logAppendTime()).isTrue();

    TopicSetupOptions sized = parse("--partitions", "6", "--replication", "3");
    assertThat(sized.delayPartitions()).isEqualTo(6);
    assertThat(sized.replication()).isEqualTo((short) 3);
    assertThat(sized.deadLetterPartitions()).isEqualTo(8);

    assertThat(parse("--dead-letter-partitions", "2").deadLetterPartitions()).isEqualTo(2);
    assertThat(parse("--topic-config", "a=1", "--topic-config", "b=2=3").configs())
        .isEqualTo(Map.of("a", "1", "b", "2=3"));
  }

  @ParameterizedTest
  @CsvSource({
    "--partitions, x, 100000",
    "--partitions, 0, 100000",
    "--dead-letter-partitions, 0, 100000",
    "--replication, -1, 32767",
    "--replication, 40000, 32767"
  })
  void invalidNumberNamesTheAllowedRange(String option, String number, int max) {
    assertThatThrownBy(() -> parse(option, number))
        .hasMessage("%s is '%s'; allowed: 1 to %d.", option, number, max);
  }
}
