package io.delayline.ops.action.check;

import static io.delayline.codec.SampleMessages.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.codec.SampleMessages;
import io.delayline.feature.journal.JournalEntry.QueueSettings;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.DelayedMessage;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class QueueSizeCheckTest {
  private final TestTable table = new TestTable();
  private final SeriesStore series = table.idIndex();

  private Optional<String> problem(int messageBytes) {
    return new QueueSizeCheck("delay", messageBytes).problem(table.journal(), series);
  }

  @Test
  void reportsAQueueThatCannotHoldEveryReference() {
    assertThat(problem(4_095).orElseThrow()).contains("MaximumMessageSize to at least 4096");
    assertThat(problem(4_096)).isEmpty();
  }

  @Test
  void reportsASeriesThatNoLongerFits() {
    DelayedMessage large =
        SampleMessages.message(1, NOON, SampleMessages.random(new Random(1), 300_000));
    IndexEntry at = SeriesStore.entryOf(large);
    series.put(
        new IndexEntry(
            at.key(),
            IndexEntry.EntryKind.REQUEST,
            at.position(),
            Optional.of(large.id()),
            Optional.empty(),
            Map.of("delay-every", "1h")),
        NOON);
    series.putDefinition(large);
    table.journal().put(new QueueSettings(NOON, "delay", Map.of("MaximumMessageSize", "1048576")));
    table
        .journal()
        .put(new QueueSettings(NOON.plusSeconds(1), "delay", Map.of("MaximumMessageSize", "x")));

    assertThat(problem(262_144).orElseThrow()).contains(large.id().delayId(), "at least 1048576");
    assertThat(problem(524_288)).isEmpty();
    assertThat(problem(1_048_576)).isEmpty();
  }
}
