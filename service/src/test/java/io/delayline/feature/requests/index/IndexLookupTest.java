package io.delayline.feature.requests.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TestIdIndex;
import io.delayline.feature.requests.index.IndexEntry.EntryKind;
import io.delayline.model.ApplicationId;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class IndexLookupTest {
  private static final IndexKey KEY = new IndexKey("orders", new ApplicationId("a"));

  @Test
  void answersAsTheTableDoesForHistoriesOfAnyLength() {
    for (int seed = 0; seed < 200; seed++) {
      var random = new Random(seed);
      var table = new TestIdIndex();
      List<IndexEntry> history =
          IntStream.rangeClosed(0, random.nextInt(60))
              .mapToObj(offset -> entry(EntryKind.values()[random.nextInt(2)], offset))
              .toList();
      history.forEach(entry -> table.put(entry, Instant.MAX));
      var batch =
          history.stream().skip(random.nextInt(history.size())).limit(1 + seed % 24).toList();
      IdIndexReader reader = IndexLookup.read(table, Set.copyOf(batch), 0, WriteOrder.BY_TIMESTAMP);

      for (IndexEntry bound : history) {
        IndexRange all = IndexRange.all(KEY, EntryKind.values()[random.nextInt(2)]);
        IndexRange between = all.after(bound).before(entry(all.kind(), offset(bound) + 9));
        int limit = 1 + random.nextInt(30);
        for (IndexRange range : List.of(all, all.after(bound), all.before(bound), between)) {
          assertThat(reader.earliest(range)).as("seed %d", seed).isEqualTo(table.earliest(range));
          assertThat(reader.latest(range, limit))
              .as("seed %d", seed)
              .isEqualTo(table.latest(range, limit));
        }
      }
    }
  }

  @Test
  void aPageDoesNotEndBetweenTheDueTimesOfOneRecord() {
    var table = new TestIdIndex();
    for (int i = 0; i < 6; i++) {
      var scheduled = new MessageId("a", Instant.ofEpochSecond(100 + i));
      table.put(
          entry(EntryKind.MESSAGE, i / 2)
              .withScheduled(Optional.of(scheduled))
              .withDueFromSettings(true),
          Instant.MAX);
    }

    IndexPage first = IndexPage.read(table, IndexRange.all(KEY, EntryKind.MESSAGE), 3);

    assertThat(first.entries()).hasSize(2);
    assertThat(table.latest(first.rest().orElseThrow(), 9)).hasSize(4);
  }

  private static long offset(IndexEntry entry) {
    return entry.position().origin().offset();
  }

  private static IndexEntry entry(EntryKind kind, long offset) {
    var position = new RecordPosition(Instant.EPOCH, new RecordOrigin("delay", 0, offset));
    return new IndexEntry(KEY, kind, position, Optional.empty());
  }
}
