package io.delayline.adapter.aws.dynamodb;

import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.journal.JournalStore;
import io.delayline.runtime.CallPurpose;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Stores the journal with one partition key for each kind of entry. Thread-safe. */
record DynamoJournalStore(DynamoCaller calls) implements JournalStore {
  @Override
  public void put(JournalEntry entry) {
    calls.put(DynamoAction.PUT, calls.bind(JournalItem.SCHEMA), JournalItem.of(entry), null);
  }

  @Override
  public <T extends JournalEntry> List<T> read(Class<T> kind, Instant since) {
    String partitionKey = JournalItem.partitionKey(kind);
    List<JournalEntry> entries = new ArrayList<>();
    calls.forEachItem(
        CallPurpose.TICKS,
        DynamoCaller.prefixQuery(partitionKey, JournalItem.sortKeyPrefix(since))
            .keyConditionExpression("#pk = :pk AND #sk >= :sk"),
        item -> AbstractKeyedItem.read(JournalItem.SCHEMA, item).toEntry().ifPresent(entries::add));
    return entries.stream().map(kind::cast).toList();
  }
}
