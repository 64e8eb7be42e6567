package io.delayline.feature.journal;

import static io.delayline.codec.SampleMessages.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.feature.journal.JournalEntry.QueueSettings;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class QueueSettingsRecorderTest {
  private static final Map<String, String> SMALL = Map.of("MaximumMessageSize", "262144");
  private static final Map<String, String> LARGE = Map.of("MaximumMessageSize", "1048576");

  private final ManualClock clock = new ManualClock(NOON);
  private final TestTable table = new TestTable();
  private final List<JournalEntry> written = table.contents().watchJournal();
  private Map<String, String> attributes = SMALL;
  private final QueueSettingsRecorder recorder =
      new QueueSettingsRecorder(
          List.of("https://queue/1/delay"), _ -> attributes, table.journal(), new FakeHost(clock));

  private void recordAfter(int seconds) {
    clock.advance(Duration.ofSeconds(seconds));
    recorder.recordIfDue();
  }

  @Test
  void recordsAtTheStartAndEachChangeWithinTenMinutes() {
    recordAfter(0);
    recordAfter(600);
    attributes = LARGE;
    recordAfter(599);
    recordAfter(1);

    assertThat(written)
        .containsExactly(
            new QueueSettings(NOON, "delay", SMALL),
            new QueueSettings(NOON.plusSeconds(1_200), "delay", LARGE));
  }

  @Test
  void triesAgainSoonAfterAFailure() {
    table.unavailable(true);
    recordAfter(0);
    table.unavailable(false);
    recordAfter(4);
    recordAfter(1);

    assertThat(written).containsExactly(new QueueSettings(NOON.plusSeconds(5), "delay", SMALL));
  }

  @Test
  void putsAChangeAfterTheEntryOfAFasterClock() {
    table.journal().put(new QueueSettings(NOON.plusSeconds(2), "delay", LARGE));
    recordAfter(0);

    assertThat(QueueSettings.history(table.journal(), "delay"))
        .map(QueueSettings::attributes)
        .containsExactly(LARGE, SMALL);
  }

  @Test
  void recordsNothingOfAQueueThatReportsNothing() {
    attributes = Map.of();
    recordAfter(0);

    assertThat(written).isEmpty();
  }
}
