package io.delayline.feature.requests.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TestIdIndex;
import io.delayline.feature.requests.index.IdIndexStore.ExpiringEntry;
import io.delayline.feature.requests.index.IndexEntry.EntryKind;
import io.delayline.model.MessageId;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.order.RecordPosition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each case cancels groups of ids, and counts the calls and the cancelled messages. */
class SharedIndexReadsTest {
  private final class Table extends TestIdIndex {
    @Override
    public synchronized Optional<List<IndexEntry>> entriesOfAll(List<IndexKey> keys, int limit) {
      sharedReads.add(keys.stream().map(IndexKey::delayId).toList());
      if (failsSharedReads) {
        throw new ServiceUnavailableException("injected");
      }
      return Optional.of(
          keys.stream().flatMap(key -> super.entriesOf(key, limit).stream()).limit(limit).toList());
    }

    @Override
    public synchronized List<IndexEntry> entriesOf(IndexKey key, int limit) {
      queried.add(key.delayId());
      return super.entriesOf(key, limit);
    }

    @Override
    public synchronized List<SendOutcome> putAll(List<ExpiringEntry> entries) {
      return entries.stream()
          .map(each ->
              each.entry().key().delayId().equals("unprocessed")
                  ? SendOutcome.notApplied("injected")
                  : super.putAll(List.of(each)).getFirst())
          .toList();
    }
  }

  private final List<List<String>> sharedReads = new ArrayList<>();
  private final List<String> queried = new ArrayList<>();
  private final Table table = new Table();
  private final IndexerFixture fixture = new IndexerFixture(table);
  private boolean failsSharedReads;

  /** The first record after a quiet period waits for no others. */
  @BeforeEach
  void endTheQuietPeriod() {
    fixture.message("first", 1_800);
  }

  @Test
  void idsShareAReadThatFitsInOnePage() {
    storeAndCancel("a", "b", "c", "d", "e", "f");

    assertThat(sharedReads).containsExactly(List.of("a", "b", "c", "d"), List.of("e", "f"));
    assertThat(queried).isEmpty();
    assertThat(fixture.cancelled()).isEqualTo(6);
  }

  /** A lagging replica indexes a message together with its cancel. */
  @Test
  void aMessageInTheBatchOfItsCancelCountsOnceAgainstThePage() {
    for (String id : List.of("a", "b", "c", "d")) {
      fixture.message(id, 1_800);
      fixture.cancel(id);
    }
    fixture.endLingers();

    assertThat(sharedReads).containsExactly(List.of("a", "b", "c", "d"));
    assertThat(fixture.cancelled()).isEqualTo(4);
  }

  /** A record that reads before it writes can miss a record that misses it in turn. */
  @Test
  void aRecordWhoseWriteFailedReadsAfterItsOwnWrite() {
    storeAndCancel("a", "unprocessed", "b");

    assertThat(sharedReads).containsExactly(List.of("a", "b"));
    assertThat(queried).containsExactly("unprocessed");
    assertThat(fixture.cancelled()).isEqualTo(3);
  }

  @Test
  void aFailedReadLosesNoCancelAndPausesTheSharing() {
    failsSharedReads = true;
    for (int i = 0; i <= SharedIndexReads.SKIPPED_AFTER_MISS; i++) {
      storeAndCancel("a" + i, "b" + i);
    }
    assertThat(sharedReads).hasSize(1);
    assertThat(fixture.cancelled()).isEqualTo(2 * (SharedIndexReads.SKIPPED_AFTER_MISS + 1));

    storeAndCancel("c", "d");
    assertThat(sharedReads).hasSize(2);
  }

  /** The limit ends the read between the cancel of "a" and its message. */
  @Test
  void aLongHistoryHidesNoMessageAndIsLeftOutOfLaterReads() {
    for (int i = 0; i < SharedIndexReads.MAX_ENTRIES - 3; i++) {
      table.put(fixture.entry("busy", EntryKind.REQUEST, Optional.empty()), Instant.MAX);
    }
    storeAndCancel("busy", "a");
    assertThat(fixture.cancelled()).isEqualTo(2);

    for (int i = 0; i < SharedIndexReads.SKIPPED_AFTER_MISS; i++) {
      storeAndCancel("a" + i, "b" + i);
    }
    storeAndCancel("busy", "c", "d");
    assertThat(sharedReads).containsExactly(List.of("busy", "a"), List.of("c", "d"));
  }

  @Test
  void aCancelFindsAnEarlierMessageWhoseProducerHasAFastClock() {
    var id = Optional.of(new MessageId("a", fixture.clock.instant().plusSeconds(1_800)));
    IndexEntry message = fixture.entry("a", EntryKind.MESSAGE, id);
    var ahead =
        new RecordPosition(fixture.clock.instant().plusSeconds(5), message.position().origin());
    table.put(new IndexEntry(message.key(), EntryKind.MESSAGE, ahead, id), Instant.MAX);

    fixture.cancel("a");
    storeAndCancel("b");

    assertThat(sharedReads).containsExactly(List.of("a", "b"));
    assertThat(fixture.cancelled()).isEqualTo(2);
  }

  private void storeAndCancel(String... ids) {
    for (String id : ids) {
      var message = new MessageId(id, fixture.clock.instant().plusSeconds(1_800));
      table.put(fixture.entry(id, EntryKind.MESSAGE, Optional.of(message)), Instant.MAX);
      fixture.cancel(id);
    }
    fixture.endLingers();
  }
}
