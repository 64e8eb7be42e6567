package io.delayline.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.order.RecordPosition;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.stream.IntStream;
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

  /** The previous owner of the partition has read the messages of these cancels. */
  @Test
  void cancelsForUnknownIdsKeepUpWithTheMessagesAroundThemUnlessTheyAreABulk() {
    for (int offset = 0; offset < 1_000; offset += 2) {
      deadlines.register(message(offset, NOW.plusSeconds(25)));
      assertThat(deadlines.register(request(offset + 1, Optional.empty())))
          .isEqualTo(NOW.plusMillis(7_500));
    }
    IntStream.range(1_000, 1_500)
        .forEach(offset -> deadlines.register(request(offset, Optional.empty())));

    assertThat(deadlines.register(request(1_500, Optional.empty()))).isEqualTo(IndexDeadlines.NONE);
  }

  /** All messages have a delay of 40 s, and are cancelled after 10 s. */
  @Test
  void aCancelForAnUnknownIdStaysAheadOfTheCancelsOfLaterMessages() {
    deadlines.register(message(0, NOW.plusSeconds(40)));
    Instant unknown = deadlines.register(request(1, Optional.empty()));
    deadlines.register(message(2, NOW.plusSeconds(31)));

    assertThat(unknown).isBefore(deadlines.register(request(2, Optional.empty())));
  }

  private static IndexEntry message(int offset, Instant due) {
    IndexEntry any = request(offset, Optional.of(new MessageId("id", due)));
    return new IndexEntry(any.key(), IndexEntry.EntryKind.MESSAGE, any.position(), any.scheduled());
  }

  private static IndexEntry request(int offset, Optional<MessageId> replacement) {
    return new IndexEntry(
        new IndexKey("orders", "id-" + offset),
        IndexEntry.EntryKind.REQUEST,
        new RecordPosition(NOW, new RecordOrigin("delay", 0, offset)),
        replacement);
  }
}
