package io.delayline.feature.requests.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.index.IndexEntry.EntryKind;
import io.delayline.feature.requests.series.SeriesContinuation;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.ApplicationId;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.Header;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SendOutcome;
import io.delayline.model.SourceRecord;
import io.delayline.order.RecordPosition;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The behaviour that the in-memory store and the DynamoDB id index share. */
public abstract class IdIndexStoreContract {
  protected static final IndexKey KEY = new IndexKey("orders", new ApplicationId("order #42 é"));
  protected static final Instant DUE = Instant.parse("2100-01-01T00:00:00Z");
  private static final IndexEntry MESSAGE = entry(EntryKind.MESSAGE, 2, 9, KEY.delayId());
  private static final IndexEntry RETRY = entry(EntryKind.MESSAGE, 2, 10, KEY.delayId() + "#1");
  private static final IndexEntry CANCEL = entry(EntryKind.REQUEST, 2, 11, null);
  private static final IndexEntry REPLACEMENT = entry(EntryKind.REQUEST, 10, 0, KEY.delayId());

  /** One entry of each form, in write order. */
  protected static final List<IndexEntry> ENTRIES = List.of(MESSAGE, RETRY, CANCEL, REPLACEMENT);

  protected static final IndexEntry DEFINITION = definition("orders", KEY.delayId(), 20);

  /** A moved occurrence, and a definition whose end leaves no occurrence. */
  protected static final List<IndexEntry> SERIES_CHANGES =
      List.of(
          entry(EntryKind.MESSAGE, 2, 30, KEY.delayId())
              .withMovedFrom(Optional.of(DUE.plusSeconds(3_600))),
          new IndexEntry(
              KEY,
              EntryKind.REQUEST,
              entry(EntryKind.REQUEST, 2, 31, null).position(),
              Optional.empty(),
              Optional.empty(),
              Map.of("delay-cron", "0 * * * *", "delay-ends", Long.toString(DUE.toEpochMilli()))));

  /** Returns the same, initially empty store throughout a test. */
  protected abstract SeriesStore store();

  private static IndexEntry entry(
      EntryKind kind, int partition, long offset, @Nullable String delayId) {
    var position =
        new RecordPosition(DUE.minusSeconds(60), new RecordOrigin("delay", partition, offset));
    return new IndexEntry(
        KEY, kind, position, Optional.ofNullable(delayId).map(id -> new MessageId(id, DUE)));
  }

  private void fillStore() {
    ENTRIES.reversed().forEach(entry -> store().put(entry, DUE));
    store().put(MESSAGE, DUE);
  }

  @Test
  public void readsOneKindOfOneIdBetweenExclusiveBounds() {
    fillStore();
    IndexRange messages = IndexRange.all(KEY, EntryKind.MESSAGE);
    IndexRange requests = IndexRange.all(KEY, EntryKind.REQUEST);
    assertThat(store().latest(messages.before(CANCEL), 9)).containsExactly(RETRY, MESSAGE);
    assertThat(store().latest(messages, 1)).containsExactly(RETRY);
    assertThat(store().latest(messages.after(MESSAGE).before(RETRY), 9)).isEmpty();
    assertThat(store().earliest(requests.after(MESSAGE))).contains(CANCEL);
    assertThat(store().earliest(requests.after(CANCEL))).contains(REPLACEMENT);
    assertThat(store().earliest(requests.after(REPLACEMENT))).isEmpty();
    assertThat(
            store()
                .earliest(
                    IndexRange.all(
                        new IndexKey("audit", new ApplicationId(KEY.delayId())),
                        EntryKind.MESSAGE)))
        .isEmpty();
  }

  @Test
  public void keepsAnEntryForEachDueTimeThatSettingsGiveARecord() {
    IndexEntry first = RETRY.withDueFromSettings(true);
    IndexEntry second =
        first.withScheduled(Optional.of(new MessageId(KEY.delayId() + "#1", DUE.plusSeconds(9))));
    List.of(MESSAGE, first, second, first).forEach(entry -> store().put(entry, DUE));
    IndexRange messages = IndexRange.all(KEY, EntryKind.MESSAGE);

    assertThat(store().latest(messages.after(MESSAGE), 9)).containsExactly(second, first);
    assertThat(store().latest(messages.before(first), 9)).containsExactly(MESSAGE);
    assertThat(store().earliest(messages.after(first))).isEmpty();
    assertThat(first.sortKey())
        .isEqualTo("004102444740000 delay 0000000002 0000000000000000010#due1=4102444800000");
  }

  @Test
  public void readsTheEntriesOfOneMillisecond() {
    fillStore();
    Instant timestamp = CANCEL.position().timestamp();

    assertThat(store().latest(IndexRange.at(KEY, EntryKind.REQUEST, timestamp), 9))
        .containsExactly(REPLACEMENT, CANCEL);
    assertThat(List.of(timestamp.minusMillis(1), timestamp.plusMillis(1)))
        .flatMap(other -> store().latest(IndexRange.at(KEY, EntryKind.REQUEST, other), 9))
        .isEmpty();
  }

  @Test
  public void writesABatchThatRepeatsAnEntryAndReadsRequestsBeforeMessages() {
    var batch =
        Stream.concat(ENTRIES.stream(), Stream.of(MESSAGE))
            .map(entry -> new IdIndexStore.ExpiringEntry(entry, DUE))
            .toList();
    assertThat(store().putAll(batch)).hasSize(5).containsOnly(SendOutcome.ACKNOWLEDGED);
    assertThat(store().entriesOf(KEY, 9)).containsExactly(REPLACEMENT, CANCEL, RETRY, MESSAGE);
    assertThat(store().entriesOf(KEY, 3)).containsExactly(REPLACEMENT, CANCEL, RETRY);
  }

  @Test
  public void readsSeveralIdsAcrossPages() {
    fillStore();
    List<IndexKey> keys =
        Stream.of("a", "it's", "\"?]", "z")
            .map(id -> new IndexKey("orders", new ApplicationId(id)))
            .toList();
    for (IndexKey key : keys) {
      ENTRIES.forEach(like ->
          store().put(new IndexEntry(key, like.kind(), like.position(), Optional.empty()), DUE));
    }

    List<IndexEntry> all = store().entriesOfAll(keys, 30).orElseThrow();

    assertThat(all).hasSize(16);
    for (IndexKey key : keys) {
      assertThat(all)
          .filteredOn(entry -> entry.key().equals(key))
          .containsExactlyElementsOf(store().entriesOf(key, 9));
    }
    assertThat(store().entriesOfAll(keys, 13).orElseThrow()).hasSize(13);
    assertThat(
            store()
                .entriesOfAll(List.of(KEY, new IndexKey("audit", new ApplicationId("a"))), 30)
                .orElseThrow())
        .containsExactlyElementsOf(ENTRIES.reversed());
  }

  @Test
  public void keepsAMoveAndADefinitionWithoutOccurrencesButStartsNoSeries() {
    SERIES_CHANGES.forEach(entry -> store().put(entry, DUE));

    assertThat(SERIES_CHANGES)
        .flatMap(entry -> store().latest(IndexRange.all(KEY, entry.kind()), 9))
        .isEqualTo(SERIES_CHANGES);
    assertThat(store().states(IndexRange.all(KEY, EntryKind.REQUEST), 9)).isEmpty();
    assertThat(store().list(Optional.empty(), Optional.empty(), 9)).isEmpty();
  }

  protected static IndexEntry definition(String topic, String id, long offset) {
    return new IndexEntry(
        new IndexKey(topic, new ApplicationId(id)),
        EntryKind.REQUEST,
        new RecordPosition(DUE.minusSeconds(60), new RecordOrigin("delay", 2, offset)),
        Optional.of(new MessageId(id, DUE)),
        Optional.empty(),
        Map.of("delay-cron", "0 * * * *", "delay-zone", "Europe/Berlin"));
  }

  private static SeriesState state(Instant claimed, Instant endsAt) {
    return new SeriesState(DEFINITION, claimed, Instant.EPOCH, endsAt);
  }

  @Test
  public void grantsEachOccurrenceToOneTokenAndOnlyInOrder() {
    store().put(DEFINITION, DUE);
    Instant next = DUE.plusSeconds(3_600);

    assertThat(store().claim(DEFINITION, DUE, "a")).contains(state(DUE, SeriesState.OPEN));
    assertThat(store().claim(DEFINITION, DUE, "b")).isEmpty();
    assertThat(store().claim(DEFINITION, DUE, "a")).isPresent();
    assertThat(store().claim(DEFINITION, next, "c")).contains(state(next, SeriesState.OPEN));
    assertThat(store().claim(DEFINITION, DUE, "a")).isEmpty();
    assertThat(store().claim(DEFINITION, DUE, "c")).isEmpty();
    assertThat(store().token(DEFINITION)).contains("c");
  }

  @Test
  public void anEndOnlyFallsAndRefusesOnlyNewClaims() {
    store().put(DEFINITION, DUE);
    Instant next = DUE.plusSeconds(3_600);
    store().claim(DEFINITION, DUE, "a");

    assertThat(store().end(DEFINITION, next, next)).contains(state(DUE, next));
    assertThat(store().claim(DEFINITION, next, "b")).isEmpty();
    assertThat(store().end(DEFINITION, next.plusMillis(1), next)).contains(state(DUE, next));
    assertThat(store().end(DEFINITION, DUE, next)).contains(state(DUE, DUE));
    assertThat(store().claim(DEFINITION, DUE, "a")).isPresent();
  }

  @Test
  public void writingADefinitionAgainNeitherRestartsNorListsItsSeries() {
    store().put(DEFINITION, DUE);
    store().claim(DEFINITION, DUE, "a");
    store().put(DEFINITION, DUE);
    assertThat(store().list(Optional.empty(), Optional.empty(), 9)).containsExactly(DEFINITION);

    store().end(DEFINITION, DUE, DUE);
    assertThat(store().list(Optional.empty(), Optional.empty(), 9)).isEmpty();
    store().put(DEFINITION, DUE);

    assertThat(store().state(SeriesStore.entryAt(KEY, DEFINITION.position())))
        .contains(state(DUE, DUE));
    assertThat(store().list(Optional.empty(), Optional.empty(), 9)).isEmpty();
  }

  @Test
  public void updatesOfAMissingSeriesCreateNoEntry() {
    store().startAfter(DEFINITION, DUE);
    assertThat(store().end(DEFINITION, DUE, DUE)).isEmpty();
    assertThat(store().claim(DEFINITION, DUE, "a")).isEmpty();
    assertThat(store().state(SeriesStore.entryAt(KEY, DEFINITION.position()))).isEmpty();

    store().put(DEFINITION, DUE);
    assertThat(store().claim(DEFINITION, DUE, "b")).contains(state(DUE, SeriesState.OPEN));
  }

  @Test
  public void readsTheStatesOfDefinitionsAmongOtherRequests() {
    fillStore();
    store().put(DEFINITION, DUE);
    store().startAfter(DEFINITION, DUE);
    IndexRange requests = IndexRange.all(KEY, EntryKind.REQUEST);

    assertThat(store().latest(requests, 9)).containsExactly(REPLACEMENT, DEFINITION, CANCEL);
    assertThat(store().states(requests, 1)).isEmpty();
    assertThat(store().states(requests, 9))
        .containsExactly(new SeriesState(DEFINITION, Instant.EPOCH, DUE, SeriesState.OPEN));
    assertThat(store().state(SeriesStore.entryAt(KEY, REPLACEMENT.position()))).isEmpty();
  }

  @Test
  public void listsSeriesInPagesByTargetAndId() {
    List<IndexEntry> all =
        List.of(
            definition("audit", "z", 1),
            definition("orders", "a#1", 2),
            definition("orders", "b", 3),
            definition("orders", "é", 4),
            definition("orders2", "a", 5));
    all.reversed().forEach(entry -> store().put(entry, DUE));

    assertThat(store().list(Optional.empty(), Optional.empty(), 3)).isEqualTo(all.subList(0, 3));
    assertThat(store().list(Optional.empty(), Optional.of(all.get(2)), 3))
        .isEqualTo(all.subList(3, 5));
    assertThat(store().list(Optional.of("orders"), Optional.of(all.get(1)), 9))
        .isEqualTo(all.subList(2, 4));
  }

  protected static DelayedMessage occurrence(byte[] value) {
    var source =
        new SourceRecord(
            DEFINITION.position().origin(),
            DEFINITION.position().timestamp(),
            "key".getBytes(StandardCharsets.UTF_8),
            value,
            List.of(Header.of("delay-cron", "0 * * * *"), Header.of("own", "header")));
    return new DelayedMessage(
        source, new DeliveryTarget(KEY.topic(), 1), new MessageId(KEY.delayId(), DUE));
  }

  @Test
  public void keepsADefinitionOnlyWhileItsSeriesRuns() {
    byte[] value = new byte[64 * 1024];
    new Random(1).nextBytes(value);
    DelayedMessage occurrence = occurrence(value);
    assertThat(store().hasStoredDefinitions()).isFalse();
    assertThat(store().putDefinition(occurrence)).isEmpty();
    assertThat(store().definition(DEFINITION)).as("without an entry").isEmpty();

    store().put(DEFINITION, DUE);
    store().putDefinition(occurrence);
    assertThat(store().putDefinition(occurrence)).map(SeriesState::claimed).contains(Instant.EPOCH);
    assertThat(store().definition(DEFINITION))
        .get()
        .usingRecursiveComparison()
        .isEqualTo(occurrence);
    assertThat(store().claim(DEFINITION, DUE, "a").orElseThrow().continuation().definitionStored())
        .isTrue();
    assertThat(store().hasStoredDefinitions()).isTrue();
    assertThat(store().putDefinition(occurrence)).map(SeriesState::claimed).contains(DUE);

    store().end(DEFINITION, DUE, DUE);
    assertThat(store().definition(DEFINITION)).isEmpty();
    assertThat(store().putDefinition(occurrence)).isEmpty();
    assertThat(store().definition(DEFINITION)).as("after the end").isEmpty();
  }

  @Test
  public void notesTheTimeOfALateClaimUntilAPunctualOne() {
    store().put(DEFINITION, DUE);
    Instant late = DUE.plusSeconds(90);

    assertThat(store().claim(DEFINITION, DUE, "a", late).orElseThrow().continuation().claimedAt())
        .isEqualTo(late);
    assertThat(store().claim(DEFINITION, DUE.plusSeconds(3_600), "b", late))
        .contains(state(DUE.plusSeconds(3_600), SeriesState.OPEN));
  }

  @Test
  public void marksAnUnchangedSeriesAsContinuedOnceAndKeepsItsToken() {
    store().put(DEFINITION, DUE);
    SeriesState unclaimed = state(Instant.EPOCH, SeriesState.OPEN);
    assertThat(store().markContinued(unclaimed, DUE)).isTrue();
    assertThat(store().markContinued(unclaimed, DUE)).isFalse();

    SeriesState first = store().claim(DEFINITION, DUE, "a").orElseThrow();
    assertThat(first.continuation().keptTokens()).isEmpty();
    assertThat(store().markContinued(first, DUE.plusSeconds(1))).isTrue();
    SeriesState stale =
        store().state(SeriesStore.entryAt(KEY, DEFINITION.position())).orElseThrow();
    SeriesState second = store().claim(DEFINITION, DUE.plusSeconds(3_600), "b").orElseThrow();
    assertThat(store().markContinued(stale, DUE.plusSeconds(2))).isFalse();
    assertThat(store().markContinued(second, DUE.plusSeconds(3))).isTrue();

    SeriesState ended = store().end(DEFINITION, DUE, DUE).orElseThrow();
    assertThat(ended.continuation())
        .isEqualTo(
            new SeriesContinuation(false, Instant.EPOCH, DUE.plusSeconds(3), List.of("b", "a")));
    assertThat(store().markContinued(ended, DUE.plusSeconds(4))).isTrue();
    SeriesState seen = store().state(DEFINITION).orElseThrow();
    store().end(DEFINITION, DUE.minusSeconds(1), DUE);
    assertThat(store().markContinued(seen, DUE.plusSeconds(5))).isFalse();
  }

  @Test
  public void refusesAnOccurrenceThatTheSweepHasSentAndALateClaimHasSkipped() {
    store().put(DEFINITION, DUE);
    Instant next = DUE.plusSeconds(3_600);
    Instant late = next.plusSeconds(90);
    store().markContinued(store().claim(DEFINITION, DUE, "a").orElseThrow(), late);

    store().claim(DEFINITION, DUE, "a", late);
    assertThat(store().claim(DEFINITION, next, "b", late)).isEmpty();

    store().claim(DEFINITION, DUE, "a", late.plusSeconds(7_200));
    assertThat(store().claim(DEFINITION, next, "b", late)).as("after a wrong clock").isPresent();
  }

  @Test
  public void aLateDuplicateDoesNotSkipTheSuccessorThatItHasSent() {
    store().put(DEFINITION, DUE);
    Instant next = DUE.plusSeconds(3_600);
    store().claim(DEFINITION, DUE, "a", next.plusSeconds(90));

    assertThat(store().claim(DEFINITION, next, "b", next.plusSeconds(90))).isPresent();
  }

  @Test
  public void aStopKeepsASeriesListedOnlyWhileAnEarlierOccurrenceIsUnclaimed() {
    store().put(DEFINITION, DUE);
    store().putDefinition(occurrence(new byte[1]));
    Instant endsAt = DUE.plusSeconds(20);

    assertThat(store().stop(DEFINITION, endsAt, endsAt).map(SeriesState::endsAt)).contains(endsAt);
    assertThat(store().list(Optional.empty(), Optional.empty(), 9)).containsExactly(DEFINITION);
    assertThat(store().definition(DEFINITION)).isPresent();

    store().claim(DEFINITION, DUE, "a");
    assertThat(store().stop(DEFINITION, endsAt, endsAt).map(SeriesState::claimed)).contains(DUE);
    assertThat(store().list(Optional.empty(), Optional.empty(), 9)).isEmpty();
    assertThat(store().definition(DEFINITION)).isEmpty();
  }

  @Test
  public void listsEachRunningSeriesInOneShard() {
    List<IndexEntry> all = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      all.add(definition("orders", "id" + i, i));
      store().put(all.getLast(), DUE);
    }
    store().end(all.removeLast(), DUE, DUE);

    List<IndexEntry> found = new ArrayList<>();
    for (int shard = 0; shard < SeriesStore.LIST_SHARDS; shard++) {
      List<IndexEntry> page = store().listShard(shard, Optional.empty(), 1);
      while (!page.isEmpty()) {
        assertThat(page).hasSize(1);
        found.addAll(page);
        page = store().listShard(shard, Optional.of(page.getLast()), 1);
      }
    }
    assertThat(found).containsExactlyInAnyOrderElementsOf(all);
  }
}
