package io.delayline.ops.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.Header;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.ops.OpsFixtures;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.ops.fact.deadletter.RejectedRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class DeadLetterSelectionTest {
  private static final RecordOrigin POSITION = new RecordOrigin("delay.dlt", 0, 5);

  private static DeadLetterMetadata letter() {
    return OpsFixtures.metadata(OpsFixtures.deadLetter(POSITION));
  }

  private static boolean matches(String... arguments) {
    DeadLetterFilterOptions filter = new DeadLetterFilterOptions();
    new CommandLine(filter).parseArgs(arguments);
    return filter.toFilter(OpsFixtures.NOON.plusSeconds(3_600)).matches(letter());
  }

  @Test
  void parsesDeadLetterHeaders() {
    assertThat(letter())
        .isEqualTo(
            new DeadLetterMetadata(
                POSITION,
                OpsFixtures.NOON,
                "TARGET_UNKNOWN",
                "The topic ordres does not exist.",
                "delay-3-17",
                "ordres",
                "delay-3-17",
                Optional.empty(),
                OpsFixtures.deadLetter(POSITION).size(),
                RejectedRecord.of(OpsFixtures.deadLetter(POSITION))));
  }

  private static boolean matchesReminder(String... headers) {
    List<Header> all = new ArrayList<>(OpsFixtures.headers(headers));
    all.addAll(OpsFixtures.headers("delayed-error", "BAD_TIME", "delay-id", "reminder"));
    var source = new SourceRecord(POSITION, OpsFixtures.NOON, null, null, all);
    var message = new MessageId("reminder", OpsFixtures.NOON.plusMillis(500));
    return OpsFixtures.metadata(source).matches(message);
  }

  /** A message with another due time, or a cancel record, can have the same ID. */
  @Test
  void matchesMessageByIdAndDueSecond() {
    assertThat(matchesReminder()).isTrue();
    assertThat(matchesReminder("delay-until", "2026-06-01T12:00:00Z")).isTrue();
    assertThat(matchesReminder("delay-until", "2026-06-01T12:00:01Z")).isFalse();
    assertThat(matchesReminder("delay-until", "2026-06-01T12:00:00Z", "delay-cancel", "true"))
        .isFalse();
  }

  @Test
  void filtersByTopicCodeTimeAndPosition() {
    assertThat(matches()).isTrue();
    assertThat(matches("--topic", "ordres", "--code", "BAD_TIME,TARGET_UNKNOWN")).isTrue();
    assertThat(matches("--topic", "orders")).isFalse();
    assertThat(matches("--code", "BAD_TIME")).isFalse();
    assertThat(matches("--since", "61m")).isTrue();
    assertThat(matches("--since", "59m")).isFalse();
    assertThat(matches("--until", "2026-06-01T12:00:00Z")).isFalse();
    assertThat(matches("delay.dlt-0-5", "delay.dlt-0-6")).isTrue();
    assertThat(matches("delay.dlt-0-6")).isFalse();
  }
}
