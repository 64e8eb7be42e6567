package io.delayline.ops.fact.id;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexEntry.EntryKind;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.model.ApplicationId;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IdIndexQueryTest {
  private static final IndexKey KEY = new IndexKey("reports", new ApplicationId("daily"));
  private static final Instant DUE = Instant.parse("2026-03-02T09:00:00Z");
  private static final Optional<MessageId> SCHEDULED = Optional.of(new MessageId("daily", DUE));

  private final TestTable table = new TestTable();
  private final IdIndexQuery query = new IdIndexQuery(table.idIndex(), WriteOrder.BY_TIMESTAMP);

  @Test
  void listsTheLatestMessagesOfBothKinds() {
    write(EntryKind.MESSAGE, SCHEDULED, Map.of());
    RecordPosition message = write(EntryKind.MESSAGE, SCHEDULED, Map.of());
    write(EntryKind.REQUEST, Optional.empty(), Map.of());
    RecordPosition replacement = write(EntryKind.REQUEST, SCHEDULED, Map.of());

    assertThat(query.latest(KEY, 2))
        .map(IndexedMessage::position)
        .containsExactly(replacement, message);
  }

  @Test
  void manyDefinitionsDoNotHideAMessage() {
    define();
    RecordPosition message = write(EntryKind.MESSAGE, SCHEDULED, Map.of());
    List<RecordPosition> definitions = Stream.generate(this::define).limit(20).toList();

    assertThat(query.latest(KEY, 10))
        .map(IndexedMessage::position)
        .containsExactly(definitions.getLast(), message);
  }

  private RecordPosition define() {
    return write(EntryKind.REQUEST, SCHEDULED, Map.of("delay-cron", "0 9 * * *"));
  }

  private RecordPosition write(
      EntryKind kind, Optional<MessageId> scheduled, Map<String, String> schedule) {
    var position =
        new RecordPosition(
            DUE.minusSeconds(60), new RecordOrigin("delay", 0, table.contents().entries().size()));
    table
        .idIndex()
        .put(new IndexEntry(KEY, kind, position, scheduled, Optional.empty(), schedule), DUE);
    return position;
  }
}
