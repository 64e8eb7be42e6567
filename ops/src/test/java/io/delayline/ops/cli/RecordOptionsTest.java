package io.delayline.ops.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.ops.action.send.OutgoingRecord;
import io.delayline.ops.action.send.RecordSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;

class RecordOptionsTest {
  @Test
  void writesTargetAndTimeAsHeaders() {
    assertThat(headers("orders", "--for", "5s"))
        .containsExactly("delay-topic=orders", "delay-for=5s");
    assertThat(headers("orders", "--until", "2099-01-01T00:00:00Z"))
        .containsExactly("delay-topic=orders", "delay-until=2099-01-01T00:00:00Z");
    assertThat(headers("orders", "--level", "3"))
        .containsExactly("delay-topic=orders", "delay-level=3");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void sendsWithAPastTimeOnlyOnRequest(boolean needsDue) {
    String past = Instant.now().truncatedTo(ChronoUnit.SECONDS).minusSeconds(90).toString();

    assertThatThrownBy(() -> parse("t", "--until", past).record(needsDue))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll(past, "a delivery at once", "add --deliver-now");
    assertThat(headers("t", "--until", past, "--deliver-now")).contains("delay-until=" + past);
  }

  @ParameterizedTest
  @ValueSource(strings = {"in 2h", "2h"})
  void acceptsATimeRelativeToNow(String time) {
    Instant earliest = Instant.now().truncatedTo(ChronoUnit.MILLIS).plusSeconds(7_200);

    String due = headers("t", "--until", time).getLast().replace("delay-until=", "");

    assertThat(Instant.parse(due)).isBetween(earliest, Instant.now().plusSeconds(7_200));
  }

  @Test
  void sendsWithARelativeTimeInThePastOnlyOnRequest() {
    assertThatThrownBy(() -> record("t", "--until", "1h ago"))
        .hasMessageContaining("add --deliver-now");
  }

  @Test
  void acceptsATimeThatHasJustPassed() {
    String now = Instant.now().minusSeconds(1).toString();

    assertThat(headers("t", "--until", now)).contains("delay-until=" + now);
  }

  @Test
  void letsASeriesStartInThePast() {
    assertThat(headers("t", "--id", "x", "--every", "1d", "--until", "2020-01-01T09:00:00Z"))
        .contains("delay-until=2020-01-01T09:00:00Z");
  }

  @Test
  void writesIdPartitionAndOwnHeadersInOrder() {
    assertThat(
            headers(
                "t",
                "--for",
                "1s",
                "--id",
                "x",
                "--partition",
                "2",
                "--header",
                "a=1",
                "--header",
                "a=b=c"))
        .containsExactly(
            "delay-topic=t", "delay-for=1s", "delay-id=x", "delay-partition=2", "a=1", "a=b=c");
  }

  @Test
  void writesSpreadAndSeriesAsHeaders() {
    assertThat(headers("t", "--for", "1s", "--spread", "1h"))
        .containsExactly("delay-topic=t", "delay-for=1s", "delay-spread=1h");
    assertThat(headers("t", "--id", "x", "--every", "1h", "--for", "0s"))
        .containsExactly("delay-topic=t", "delay-for=0s", "delay-id=x", "delay-every=1h");
    assertThat(
            headers(
                "t",
                "--id",
                "x",
                "--cron",
                "0 9 * * *",
                "--zone",
                "Asia/Tokyo",
                "--ends",
                "2030-01-01T00:00:00Z"))
        .containsExactly(
            "delay-topic=t",
            "delay-id=x",
            "delay-cron=0 9 * * *",
            "delay-zone=Asia/Tokyo",
            "delay-ends=2030-01-01T00:00:00Z");
  }

  @Test
  void numbersIdsWhenSendingSeveralRecords() {
    OutgoingRecord record = record("t", "--for", "1s", "--id", "x");
    RecordSource two = RecordSource.copies(record, 2);

    assertThat(RecordSource.copies(record, 1).next().map(OutgoingRecord::id)).contains("x");
    assertThat(two.next().map(OutgoingRecord::id)).contains("x-1");
    assertThat(two.next().map(OutgoingRecord::id)).contains("x-2");
    assertThat(two.next()).isEmpty();
  }

  @Test
  void takesKeyAndValue(@TempDir Path directory) throws Exception {
    Path file = Files.write(directory.resolve("value"), new byte[] {0, 1, (byte) 0xff});

    assertThat(record("t", "--for", "1s", "--key", "k", "--value", "v").key())
        .isEqualTo("k".getBytes(UTF_8));
    assertThat(record("t", "--for", "1s", "--value", "v").value()).isEqualTo("v".getBytes(UTF_8));
    assertThat(record("t", "--for", "1s", "--value", "").value()).isEmpty();
    assertThat(record("t", "--for", "1s", "--file", file.toString()).value())
        .containsExactly(0, 1, 0xff);
    assertThat(record("t", "--for", "1s", "--tombstone").value()).isNull();
    assertThat(record("t", "--for", "1s").key()).isNull();
    assertThat(record("t", "--for", "1s").value()).isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "orders --for 5s --level 1",
        "orders --for 5s --value v --tombstone",
        "orders --level x"
      })
  void rejectsMissingOrConflictingOptions(String line) {
    assertThatThrownBy(() -> parse(line.split(" "))).isInstanceOf(ParameterException.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "t",
        "--for 5s",
        "t --for later",
        "t --until 2026-01-01",
        "t --level 0",
        "t --spread 1h",
        "t --for 1s --spread 2d",
        "t --every 1h",
        "t --id x --every 5s",
        "t --id x --every 1h --cron @daily",
        "t --id x --every 1h --zone Europe/Berlin",
        "t --id x --every 1h --ends tomorrow",
        "t --id x --for 1h --ends 2030-01-01T00:00:00Z",
        "t --id x --cron @reboot",
        "t --id x --cron @daily --zone CST",
        "t --for 1s --header x",
        "t --for 1s --header =x",
        "t --for 1s --partition -1"
      })
  void rejectsInvalidValues(String line) {
    RecordOptions options = parse(line.split(" "));

    assertThatThrownBy(() -> options.record(true)).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void reportsMissingFile() {
    RecordOptions options = parse("t", "--for", "1s", "--file", "not-there");

    assertThatThrownBy(options.payload()::bytes)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("There is no file 'not-there'. Correct the path.");
  }

  private static List<String> headers(String... arguments) {
    return record(arguments).allHeaders().stream()
        .map(header -> header.name() + "=" + header.text())
        .toList();
  }

  private static OutgoingRecord record(String... arguments) {
    RecordOptions options = parse(arguments);
    try {
      return options.record(true).withValue(options.payload().bytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static RecordOptions parse(String... arguments) {
    OptionsHolder command = new OptionsHolder();
    new CommandLine(command).parseArgs(arguments);
    return command.options;
  }

  @Command
  private static final class OptionsHolder {
    @Mixin private RecordOptions options = new RecordOptions();
  }
}
