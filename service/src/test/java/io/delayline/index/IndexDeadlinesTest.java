package io.delayline.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.order.RecordPosition;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class IndexDeadlinesTest {
  private static final Instant NOW = Instant.parse("2027-03-01T10:00:00Z");

  private final IndexDeadlines deadlines = new IndexDeadlines(InstantSource.fixed(NOW));

  @Test
  void aCancelIsUrgentAmongABulkOfReplacementsForItsTarget() {
    Optional<MessageId> nextWeek = Optional.of(new MessageId("bulk", NOW.plus(Duration.ofDays(7))));
    for (int offset = 0; offset < 100; offset++) {
      deadlines.register(request(offset, nextWeek));
    }

    assertThat(deadlines.register(request(100, nextWeek))).isEqualTo(IndexDeadlines.NONE);
    assertThat(deadlines.register(request(101, Optional.empty()))).isEqualTo(NOW.plusSeconds(30));
  }

  private static IndexEntry request(int offset, Optional<MessageId> replacement) {
    return new IndexEntry(
        new IndexKey("orders", "id-" + offset),
        IndexEntry.EntryKind.REQUEST,
        new RecordPosition(NOW, new RecordOrigin("delay", 0, offset)),
        replacement);
  }
}
