package io.delayline.ops.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.ops.OpsFixtures;
import io.delayline.ops.action.send.DueHeaders;
import io.delayline.ops.action.send.ScheduleHeaders;
import io.delayline.ops.base.TimeArguments;
import io.delayline.ops.base.TopicSpec;
import io.delayline.ops.base.terminal.CommandRunner;
import io.delayline.ops.fact.topic.PurgeRange;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

class UsageErrorTest {
  @Command(name = "ops/example")
  private static final class ExampleCommand implements Callable<Integer> {
    @Option(names = "--time")
    private String time = "1h";

    @Option(names = "--skip", split = ",")
    private List<String> skip = List.of();

    @Option(names = "--topic", paramLabel = "TOPIC")
    private String topic = "";

    @Override
    public Integer call() {
      return TimeArguments.past(time, OpsFixtures.NOON).isBefore(OpsFixtures.NOON) ? 0 : 1;
    }
  }

  private final StringWriter errors = new StringWriter();

  private int run(String... arguments) {
    CommandLine line = CommandRunner.create(new ExampleCommand()).setErr(new PrintWriter(errors));
    return line.execute(arguments);
  }

  @Test
  void invalidOptionPrintsHintAndExitsWithTwo() {
    assertThat(run()).isZero();
    assertThat(run("--tme", "1h")).isEqualTo(2);
    assertThat(run("--time", "soon")).isEqualTo(2);
    assertThat(errors.toString())
        .contains("'soon' is not a time: it is not in a known format", "Try 'ops/example --help'.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"2026-01-01T09:00:00", "2026-01-01 09:00", "2026-01-01"})
  void everyKindOfTimeArgumentNamesAMissingZone(String time) {
    Stream.<ThrowingCallable>of(
            () -> TimeArguments.future(time, OpsFixtures.NOON),
            () -> PurgeRange.parse("orders", time, "now", OpsFixtures.NOON),
            () -> DueHeaders.at(time),
            () -> ScheduleHeaders.override(List.of(), Map.of("ends", time)::get))
        .forEach(parse ->
            assertThatThrownBy(parse)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("no time zone", "ends with Z for UTC"));
  }

  @Test
  void warnsOfAValueThatIsTheNameOfAnOption() {
    assertThat(run("--topic", "--skip")).isZero();
    assertThat(errors.toString()).contains("--topic is '--skip', which is taken as its value");
  }

  @Test
  void warnsOfAcceptedValuesThatAreProbablyMistakes() {
    assertThat(run("--skip", "a,b", "--topic", "orders.eu")).isZero();
    assertThat(errors.toString()).isEmpty();

    assertThat(run("--skip", "a,", "--topic", "orders.*")).isZero();
    assertThat(errors.toString().lines())
        .satisfiesExactly(
            line -> assertThat(line).startsWith("warning  --skip is 'a,', which ends with a comma"),
            line -> assertThat(line).contains("'orders.*', which is not a topic name"));
    assertThatThrownBy(() -> TopicSpec.parse("orders:3,")).hasMessageContaining("has a comma");
  }
}
