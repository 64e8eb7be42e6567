package io.delayline.local;

import static io.delayline.compat.FixtureMessages.CREATED;
import static io.delayline.compat.FixtureMessages.DUE;
import static io.delayline.compat.FixtureMessages.EXPIRES_AT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.app.ReplicaFixture;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.compat.BundleDump;
import io.delayline.compat.FixtureMessages;
import io.delayline.compat.Released;
import io.delayline.config.Config;
import io.delayline.config.RecordedSettings;
import io.delayline.config.SettingsResolver;
import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.purge.PurgeRule;
import io.delayline.feature.purge.PurgeRules;
import io.delayline.feature.requests.check.CancelStatusQuery;
import io.delayline.feature.requests.check.CancelVerdict;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexEntry.EntryKind;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexRange;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.FixtureMarkers;
import io.delayline.feature.requests.marker.Lane;
import io.delayline.feature.requests.marker.MarkerPack;
import io.delayline.feature.requests.marker.MarkerRange;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.feature.requests.series.SeriesContinuation;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.model.ApplicationId;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.Header;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SourceRecord;
import io.delayline.model.TopicPatterns;
import io.delayline.order.DelayTopicLog;
import io.delayline.order.RecordPosition;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.checkpoint.ShardCountCache;
import io.delayline.relay.park.ParkedRow;
import io.delayline.relay.park.ParkedRowFactory;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.payload.ChunkStore.Chunk;
import io.delayline.relay.payload.ChunkStore.ChunkKey;
import io.delayline.runtime.Sleeper;
import io.delayline.testkit.DynamoJson;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The stores write the same DynamoDB items as the released versions, and read and update the items
 * that they wrote. The tests use only the stores' ports and the DynamoDB API.
 */
@ResourceLock(value = Resources.SYSTEM_PROPERTIES, mode = ResourceAccessMode.READ)
@Tag("contract")
class ReleasedItemsIT {
  private static final JsonMapper JSON = new JsonMapper();
  private static final long SECOND = DUE.getEpochSecond();
  private static final Frontier FRONTIER = new Frontier(SECOND, 4);

  @RegisterExtension static final DynamoTableFixture TABLE = new DynamoTableFixture();

  @BeforeAll
  static void useExactResponses() {
    TABLE.server.withExactResponses();
  }

  @ParameterizedTest
  @ValueSource(strings = {"rows", "0.2.0/rows"})
  void rowsAreCompatible(String kind) throws Exception {
    List<DelayedMessage> messages = new ArrayList<>(FixtureMessages.compressible());
    messages.addAll(FixtureMessages.edgeCases());
    BundleCodec codec = new BundleCodec();
    List<ParkedRow> rows = new ArrayList<>();
    for (ParkedRowFactory.PackedRow packed : rowFactory().of(messages)) {
      rows.add(
          Released.isRecording(fixture(kind))
              ? packed.row()
              : withReleasedHash(packed.row(), kind));
    }

    assertWrites(kind, table -> table.parkedStore().put(rows));

    DynamoStores released = load(kind);
    List<DelayedMessage> read = new ArrayList<>();
    for (int shard = 0; shard < FRONTIER.shards(); shard++) {
      for (var row :
          released
              .parkedStore()
              .read(new RowPartitionKey(SECOND, shard), Optional.empty())
              .rows()) {
        assertThat(rows).map(ParkedRow::sortKey).contains(row.sortKey());
        read.addAll(codec.decode(((ParkedStore.StoredRow) row).bundle()));
      }
    }
    assertThat(read)
        .usingRecursiveFieldByFieldElementComparator()
        .containsExactlyInAnyOrderElementsOf(messages);
    released.parkedStore().rollBack(rows.getFirst());
    released.parkedStore().delete(rows.stream().skip(1).map(ParkedRow::rowKey).toList());
    assertThat(TABLE.lines()).isEmpty();
  }

  /** {@code delayline recover} appends a word to the sort keys, so that replicas use others. */
  @Test
  void restoredRowsAreReadAndNotOverwritten() throws Exception {
    List<DelayedMessage> messages = List.of(FixtureMessages.incompressible(20));
    ParkedRow row = rowFactory().of(messages).getFirst().row();
    TABLE.stores().parkedStore().put(List.of(row.withKey(row.key(), row.sortKey() + " restored")));
    Released.recordIfRequested(fixture("0.8.0/restored-rows"), TABLE.lines());

    ParkedStore released = load("0.8.0/restored-rows").parkedStore();
    released.put(List.of(row));

    var read = released.read(row.key(), Optional.empty()).rows();
    assertThat(read).hasSize(2).filteredOn(each -> each.sortKey().endsWith(" restored")).hasSize(1);
    for (var each : read) {
      assertThat(new BundleCodec().decode(((ParkedStore.StoredRow) each).bundle()))
          .usingRecursiveFieldByFieldElementComparator()
          .containsExactlyElementsOf(messages);
    }
  }

  private static ParkedRowFactory rowFactory() {
    ShardCountCache shards = new ShardCountCache();
    shards.update(FRONTIER);
    var packer = new BundlePacker(new BundleCodec(), 65_536);
    return new ParkedRowFactory(packer, 65_536, shards, Duration.ofDays(14), new Random(1));
  }

  /**
   * The hash that ends a sort key is opaque. Version 0.1.0 hashed only origins, so distinct rows
   * could collide.
   */
  private static ParkedRow withReleasedHash(ParkedRow row, String kind) throws IOException {
    assertThat(row.sortKey()).matches(".* #[0-9a-f]{32}");
    String prefix = row.sortKey().substring(0, row.sortKey().lastIndexOf('#'));
    for (String line : Released.lines(fixture(kind))) {
      String released = JSON.readTree(line).at("/sk/S").asText();
      if (released.startsWith(prefix)) {
        return new ParkedRow(
            row.key(),
            released,
            row.due(),
            row.count(),
            row.bundle(),
            row.expiresAt(),
            row.stamp());
      }
    }
    throw new AssertionError("No released row starts with " + prefix);
  }

  @Test
  void chunksAreCompatible() throws IOException {
    String hash = "0123456789abcdef".repeat(4);
    List<Chunk> chunks =
        List.of(
            new Chunk(new ChunkKey(hash, 0), new byte[] {1, 0, -1, -128}, EXPIRES_AT),
            new Chunk(new ChunkKey(hash, 10), new byte[] {0}, EXPIRES_AT));

    assertWrites("chunks", table -> chunks.forEach(table.chunkStore()::put));

    DynamoStores released = load("chunks");
    for (Chunk chunk : chunks) {
      assertThat(released.chunkStore().read(chunk.key())).contains(chunk.bytes());
      released.chunkStore().delete(chunk.key());
    }
    assertThat(TABLE.lines()).isEmpty();
  }

  @Test
  void cancelMarkersAreCompatible() throws IOException {
    List<CancelMarker> markers =
        FixtureMessages.edgeCases().stream().map(FixtureMarkers::cancelling).toList();
    CancelMarker undecided = markers.getFirst();
    Map<CancelMarker, MarkerState> states =
        Map.of(
            undecided,
            MarkerState.ASKED,
            markers.get(1),
            MarkerState.TOO_LATE,
            markers.get(2),
            MarkerState.CANCELLED,
            markers.get(3),
            MarkerState.CANCELLED);

    assertWrites(
        "cancel-markers",
        table -> {
          table.markerStore().raiseWatermark(Lane.ALL, SECOND - 60);
          states.forEach((marker, state) -> {
            table.markerStore().createIfAbsent(marker, MarkerState.ASKED, EXPIRES_AT);
            if (state != MarkerState.ASKED) {
              table.markerStore().decide(marker, state);
            }
          });
        });

    var released = load("cancel-markers").markerStore();
    assertThat(released.readWatermarks().ofAll()).isEqualTo(SECOND - 60);
    states.forEach((marker, state) -> {
      assertThat(FixtureMarkers.read(released, MarkerRange.all(marker.shard())))
          .containsEntry(marker, state);
      assertThat(FixtureMarkers.read(released, MarkerRange.ofSubject(marker.subject())))
          .isEqualTo(Map.of(marker, state));
      assertThat(released.createIfAbsent(marker, MarkerState.ASKED, EXPIRES_AT)).isEqualTo(state);
    });
    assertThat(released.decide(undecided, MarkerState.CANCELLED)).isEqualTo(MarkerState.CANCELLED);
  }

  @Test
  void lanesAreCompatible() throws IOException {
    Lane wide = Lane.except(List.of("orders"));
    Lane narrow = Lane.except(List.of("orders", "billing.*"));

    assertWrites(
        "0.8.0/lanes",
        table -> {
          table.markerStore().raiseWatermark(Lane.ALL, SECOND - 60);
          table.markerStore().raiseWatermark(wide, SECOND - 30);
          table.markerStore().raiseWatermark(narrow, SECOND);
        });

    var released = load("0.8.0/lanes").markerStore();
    List<String> targets = List.of("orders", "billing.eu", "emails");
    assertThat(targets)
        .map(released.readWatermarks()::of)
        .containsExactly(SECOND - 60, SECOND - 30, SECOND);
    released.removeLane(narrow, SECOND);
    assertThat(released.readWatermarks().lanes()).containsOnlyKeys(wide);
  }

  @Test
  void skippedPartitionsAreCompatible() throws IOException {
    assertWrites(
        "0.9.0/skipped-partitions",
        table -> {
          table.markerStore().raiseWatermark(Lane.ALL, SECOND - 60);
          table.markerStore().raiseSkipped(SECOND - 30);
        });

    var released = load("0.9.0/skipped-partitions").markerStore();
    assertThat(released.readWatermarks().ofAll()).isEqualTo(SECOND - 60);
    assertThat(released.readWatermarks().skippedBefore()).isEqualTo(SECOND - 30);
    released.raiseSkipped(SECOND);
    assertThat(released.readWatermarks().skippedBefore()).isEqualTo(SECOND);
  }

  @Test
  void frontierAndCursorsAreCompatible() throws IOException {
    Cursor start = Cursor.at(SECOND - 2);
    Cursor withinSecond = new Cursor(SECOND - 2, "delay-3-100 #0123456789abcdef");
    Cursor nextSecond = Cursor.at(SECOND - 1);

    assertWrites(
        "control",
        table -> {
          var control = table.checkpoints();
          control.createFrontier(new Frontier(SECOND - 60, 1));
          control.raiseFrontier(FRONTIER.second());
          control.raiseShards(FRONTIER.shards());
          control.createCursor(0, start);
          control.createCursor(1, start);
          control.moveCursor(1, start, withinSecond);
          control.createCursor(2, withinSecond);
          control.moveCursor(2, withinSecond, nextSecond);
        });

    var released = load("control").checkpoints();
    Map<Integer, Cursor> cursors = Map.of(0, start, 1, withinSecond, 2, nextSecond);
    assertThat(released.frontier()).contains(FRONTIER);
    assertThat(released.cursorItems().valid()).isEqualTo(cursors);
    cursors.forEach((shard, cursor) -> {
      assertThat(released.cursor(shard)).contains(cursor);
      assertThat(released.moveCursor(shard, cursor, Cursor.at(SECOND))).isTrue();
    });
    assertThat(released.raiseFrontier(SECOND + 1)).isTrue();
  }

  @Test
  void backlogCountsAreCompatible() throws IOException {
    long hour = BacklogMinute.hour(SECOND);
    BacklogMinute first = new BacklogMinute(hour, 2, 300);
    BacklogMinute last = new BacklogMinute(hour + 59 * 60, 5_000_000_000L, 7_000_000_000_000L);
    BacklogMinute nextHour = new BacklogMinute(hour + 67 * 60, 1, 0);

    assertWrites(
        "backlog",
        table -> {
          table.backlog().add(List.of(first, last));
          table.backlog().add(List.of(first));
          table.backlog().add(List.of(nextHour));
        });

    assertThat(load("backlog").backlog().read(hour, Long.MAX_VALUE))
        .containsExactly(new BacklogMinute(hour, 4, 600), last, nextHour);
  }

  @Test
  void backlogDueSecondsAreCompatible() throws IOException {
    long hour = BacklogMinute.hour(SECOND);
    BacklogMinute first = new BacklogMinute(hour, 2, 300, 0b1001);
    BacklogMinute last = new BacklogMinute(hour + 59 * 60, 1, 7, 1L << 59);

    assertWrites("0.2.0/backlog", table -> table.backlog().add(List.of(first, last)));

    var released = load("0.2.0/backlog").backlog();
    released.add(List.of(new BacklogMinute(hour, 1, 100, 0b10)));
    assertThat(released.read(hour, Long.MAX_VALUE))
        .containsExactly(new BacklogMinute(hour, 3, 400, 0b1011), last);
  }

  @Test
  void idIndexIsCompatible() throws IOException {
    IndexKey key = new IndexKey("orders", new ApplicationId("größe 😀@#"));
    IndexEntry message = indexEntry(key, EntryKind.MESSAGE, 9, Optional.of(key.delayId()));
    IndexEntry retry = indexEntry(key, EntryKind.MESSAGE, 10, Optional.of(key.delayId() + "#1"));
    IndexEntry cancel = indexEntry(key, EntryKind.REQUEST, 11, Optional.empty());
    IndexEntry replacement = indexEntry(key, EntryKind.REQUEST, 12, Optional.of(key.delayId()));
    CancelMarker marker =
        FixtureMarkers.cancellingOnly(
            new CancelKey(key.topic(), new MessageId(key.delayId(), DUE)), message.position());

    assertWrites(
        "0.2.0/id-index",
        table -> {
          List.of(message, retry, cancel, replacement)
              .forEach(entry -> table.idIndex().put(entry, EXPIRES_AT));
          table.markerStore().createIfAbsent(marker, MarkerState.ASKED, EXPIRES_AT);
        });

    DynamoStores released = load("0.2.0/id-index");
    assertThat(released.idIndex().latest(IndexRange.all(key, EntryKind.MESSAGE), 9))
        .containsExactly(retry, message);
    assertThat(released.idIndex().latest(IndexRange.all(key, EntryKind.REQUEST), 9))
        .containsExactly(replacement, cancel);
    assertThat(FixtureMarkers.read(released.markerStore(), MarkerRange.all(marker.shard())))
        .isEqualTo(Map.of(marker, MarkerState.ASKED));
  }

  @Test
  void skipsAndDueTimesFromSettingsAreCompatible() throws IOException {
    IndexKey key = new IndexKey("orders", new ApplicationId("größe 😀@#"));
    IndexEntry first =
        indexEntry(key, EntryKind.MESSAGE, 9, Optional.of(key.delayId() + "#1"))
            .withDueFromSettings(true);
    IndexEntry readAgain =
        first.withScheduled(Optional.of(new MessageId(key.delayId() + "#1", DUE.plusSeconds(5))));
    IndexEntry skip =
        IndexEntry.skip(
            subject(key.delayId()), new RecordPosition(CREATED, new RecordOrigin("delay", 3, 10)));

    assertWrites(
        "0.9.0/id-index",
        table ->
            List.of(first, readAgain, skip)
                .forEach(entry -> table.idIndex().put(entry, EXPIRES_AT)));

    assertThat(load("0.9.0/id-index").idIndex().entriesOf(key, 9))
        .containsExactlyInAnyOrder(first, readAgain, skip);
  }

  /** The list item states an inherited phase as {@code delay-until}, and the entry does not. */
  @Test
  void keptPhasesAreCompatible() throws IOException {
    IndexEntry entry = definition(20, Map.of("delay-every", "1h"));
    DelayedMessage occurrence = new Occurrence(firstOccurrence(entry)).inPhaseWith(entry).message();

    assertWrites(
        "0.9.0/kept-phase",
        table -> {
          table.idIndex().put(entry, EXPIRES_AT);
          table.idIndex().putDefinition(occurrence);
          table.idIndex().claim(entry, DUE, "0", DUE.plusSeconds(5));
        });

    var released = load("0.9.0/kept-phase").idIndex();
    IndexEntry stored = released.state(entry).orElseThrow().definition();
    IndexEntry listed = released.list(Optional.empty(), Optional.empty(), 9).getFirst();
    assertThat(List.of(stored, listed))
        .map(each -> Occurrence.recurrenceOf(each).orElseThrow().after(DUE).orElseThrow())
        .containsOnly(DUE.plusSeconds(3_600));
    assertThat(released.definition(entry)).get().usingRecursiveComparison().isEqualTo(occurrence);
  }

  /** A later version may write further items, which 0.3.0 never reads. */
  @Test
  void seriesAreCompatible() throws IOException {
    IndexEntry replaced = definition(20, Map.of("delay-every", "1h"));
    IndexEntry running =
        definition(21, Map.of("delay-cron", "0 * * * *", "delay-zone", "Europe/Berlin"));
    Instant replacedAt = running.position().timestamp();
    DynamoStores table = TABLE.stores();
    table.idIndex().put(replaced, EXPIRES_AT);
    table.idIndex().claim(replaced, DUE, "0");
    table.idIndex().put(running, EXPIRES_AT);
    table.idIndex().end(replaced, replacedAt, EXPIRES_AT);
    table.idIndex().startAfter(running, DUE);
    Released.recordIfRequested(fixture("0.3.0/series"), TABLE.lines());
    assertThat(TABLE.lines()).containsAll(Released.lines(fixture("0.3.0/series")));

    var released = load("0.3.0/series").idIndex();
    Instant next = DUE.plusSeconds(3_600);
    assertThat(released.list(Optional.empty(), Optional.empty(), 9)).containsExactly(running);
    assertThat(released.states(IndexRange.all(running.key(), EntryKind.REQUEST), 9))
        .map(state ->
            List.of(state.definition(), state.claimed(), state.startsAfter(), state.endsAt()))
        .containsExactly(
            List.of(running, Instant.EPOCH, DUE, SeriesState.OPEN),
            List.of(replaced, DUE, Instant.EPOCH, replacedAt));
    assertThat(released.claim(replaced, DUE, "0")).isPresent();
    assertThat(released.claim(replaced, next, "a")).isEmpty();
    assertThat(released.claim(running, next, "a")).isPresent();
    assertThat(released.claim(running, next, "b")).isEmpty();
    released.end(running, next, EXPIRES_AT);
    assertThat(released.list(Optional.empty(), Optional.empty(), 9)).isEmpty();
  }

  @Test
  void storedDefinitionsAreCompatible() throws IOException {
    IndexEntry entry = definition(20, Map.of("delay-every", "1h"));
    DelayedMessage occurrence = firstOccurrence(entry);
    Instant claimedAt = DUE.plusSeconds(5);
    Instant continuedAt = DUE.plusSeconds(3_700);

    // The fixture's due time does not follow from its timestamp, so it counts as a kept phase.
    String phase = ",\"delay-until\":{\"S\":\"%d\"}".formatted(DUE.toEpochMilli());
    assertWrites(
        "0.4.0/definitions",
        item -> item.replace(phase, ""),
        table -> {
          var index = table.idIndex();
          index.put(entry, EXPIRES_AT);
          index.putDefinition(occurrence);
          index.markContinued(index.claim(entry, DUE, "0", claimedAt).orElseThrow(), continuedAt);
        });

    var released = load("0.4.0/definitions").idIndex();
    assertThat(released.hasStoredDefinitions()).isTrue();
    assertThat(released.definition(entry)).get().usingRecursiveComparison().isEqualTo(occurrence);
    SeriesState state = released.state(entry).orElseThrow();
    assertThat(state.continuation())
        .isEqualTo(new SeriesContinuation(true, claimedAt, continuedAt, List.of("0")));
    assertThat(released.markContinued(state, continuedAt.plusSeconds(60))).isTrue();
    released.end(entry, continuedAt, EXPIRES_AT);
    assertThat(released.definition(entry)).isEmpty();
  }

  private static DelayedMessage firstOccurrence(IndexEntry definition) {
    var source =
        new SourceRecord(
            definition.position().origin(),
            definition.position().timestamp(),
            new byte[] {7},
            new byte[] {1, 0, -1},
            List.of(Header.of("delay-every", "1h"), Header.of("tenant", "7")));
    var target = new DeliveryTarget(definition.key().topic(), 1);
    return new DelayedMessage(source, target, definition.scheduled().orElseThrow());
  }

  @Test
  void movesAndDefinitionsWithoutAnOccurrenceAreCompatible() throws IOException {
    IndexKey key = new IndexKey("orders", new ApplicationId("größe 😀@#"));
    IndexEntry move =
        indexEntry(key, EntryKind.MESSAGE, 30, Optional.of(key.delayId()))
            .withMovedFrom(Optional.of(DUE.plusSeconds(3_600)));
    IndexEntry ending =
        new IndexEntry(
            key,
            EntryKind.REQUEST,
            new RecordPosition(CREATED, new RecordOrigin("delay", 3, 31)),
            Optional.empty(),
            Optional.empty(),
            Map.of("delay-every", "1h", "delay-ends", Long.toString(CREATED.toEpochMilli())));

    assertWrites(
        "0.4.0/series-changes",
        table -> List.of(move, ending).forEach(entry -> table.idIndex().put(entry, EXPIRES_AT)));

    var released = load("0.4.0/series-changes").idIndex();
    assertThat(released.entriesOf(key, 9)).containsExactly(ending, move);
  }

  @Test
  void taggedMarkersAreCompatible() throws IOException {
    var subject = new CancelKey("orders", new MessageId("größe 😀@#", DUE));
    var position = new RecordPosition(CREATED, new RecordOrigin("delay", 3, 9));
    CancelMarker decided = FixtureMarkers.tagged(subject, position, "5f3a");
    CancelMarker undecided = FixtureMarkers.tagged(subject, position, "c0ffee");

    assertWrites(
        "0.4.0/tagged-markers",
        table -> {
          table.markerStore().putAll(List.of(decided, undecided), Duration.ofDays(14));
          table.markerStore().decide(decided, MarkerState.CANCELLED);
        });

    var released = load("0.4.0/tagged-markers").markerStore();
    assertThat(FixtureMarkers.read(released, MarkerRange.all(decided.shard())))
        .isEqualTo(Map.of(decided, MarkerState.CANCELLED, undecided, MarkerState.ASKED));
    var status = new CancelStatusQuery(released, Sleeper::real);
    var later = new RecordOrigin("delay", 3, 10);
    assertThat(status.isCancelled(subject, new RecordPosition(CREATED, later), false))
        .as("a copy in the same millisecond is cancelled")
        .isTrue();
    assertThat(status.isCancelled(subject, new RecordPosition(CREATED.plusMillis(1), later), false))
        .as("a message of the next millisecond is cancelled")
        .isFalse();
    assertThat(released.decide(undecided, MarkerState.TOO_LATE)).isEqualTo(MarkerState.TOO_LATE);
  }

  @Test
  void markersOfUnknownOrderAreCompatible() throws IOException {
    var position = new RecordPosition(CREATED, new RecordOrigin("delay", 3, 9));
    var single = new CancelMarker(subject("single"), CancelMarker.Scope.UNKNOWN_ORDER, position);
    var packed = new CancelMarker(subject("packed"), CancelMarker.Scope.UNKNOWN_ORDER, position);

    assertWrites(
        "0.9.0/unknown-order",
        table -> {
          var store = table.markerStore();
          store.putAll(List.of(single), Duration.ofDays(14));
          store.decide(single, MarkerState.CANCELLED);
          store.putPacks(List.of(FixtureMarkers.secondPack(List.of(packed))), Duration.ofDays(14));
        });

    var status = new CancelStatusQuery(load("0.9.0/unknown-order").markerStore(), Sleeper::real);
    var other = new RecordPosition(CREATED, new RecordOrigin("delay", 3, 8));
    for (CancelKey subject : List.of(single.subject(), packed.subject())) {
      assertThat(status.verdict(subject, position, false)).isEqualTo(CancelVerdict.ORDER_UNKNOWN);
      assertThat(status.verdict(subject, other, false)).isEqualTo(CancelVerdict.NOT_CANCELLED);
    }
  }

  @Test
  void packsAreCompatible() throws IOException {
    var position = new RecordPosition(CREATED, new RecordOrigin("delay", 3, 12_345_678_901L));
    MarkerPack undecided = FixtureMarkers.logPack(markersOfEachForm("undecided", position), 1);
    MarkerPack tooLate = FixtureMarkers.logPack(markersOfEachForm("too-late", position), 2);
    MarkerPack inLog = FixtureMarkers.logPack(markersOfEachForm("größe 😀@#", position), 3);
    MarkerPack inWindow = FixtureMarkers.windowPack(markersOfEachForm("window", position));
    MarkerPack inSecond = FixtureMarkers.secondPack(markersOfEachForm("second", position));

    assertWrites(
        "0.5.0/packs",
        table -> {
          var store = table.markerStore();
          List.of(undecided, tooLate, inLog).forEach(store::appendPack);
          store.decidePack(tooLate, MarkerState.TOO_LATE);
          store.decidePack(inLog, MarkerState.CANCELLED);
          store.putPacks(List.of(inWindow, inSecond), Duration.ofDays(14));
        });

    var released = load("0.5.0/packs").markerStore();
    List<String> ids = List.of("undecided", "too-late", "größe 😀@#", "window", "second");
    var status = new CancelStatusQuery(released, Sleeper::real);
    assertThat(ids)
        .filteredOn(id -> status.isCancelled(subject(id), position, false))
        .containsExactly("größe 😀@#", "window", "second");
    assertThat(FixtureMarkers.readPacks(released, MarkerRange.all(inSecond.place())))
        .flatMap(MarkerPack::effectiveMarkers)
        .containsExactlyInAnyOrderElementsOf(markersOfEachForm("second", position));
    released.decidePack(undecided, MarkerState.CANCELLED);
    released.decidePack(tooLate, MarkerState.CANCELLED);
    var afterwards = new CancelStatusQuery(released, Sleeper::real);
    assertThat(ids)
        .filteredOn(id -> !afterwards.isCancelled(subject(id), position, false))
        .containsExactly("too-late");
  }

  @Test
  void packsByTargetAreCompatible() throws IOException {
    var position = new RecordPosition(CREATED, new RecordOrigin("delay", 3, 9));
    List<CancelMarker> oneSecond = group("one-second", 1, position);
    List<CancelMarker> twoSeconds = group("two-seconds", 2, position);
    List<CancelMarker> inWindow = group("window", 1, position);
    List<CancelMarker> inSecond = group("second", 1, position);
    List<MarkerPack> inLog =
        List.of(FixtureMarkers.logPack(oneSecond, 1), FixtureMarkers.logPack(twoSeconds, 2));
    List<MarkerPack> copies =
        List.of(FixtureMarkers.windowPack(inWindow), FixtureMarkers.secondPack(inSecond));

    assertWrites(
        "0.6.0/packs-by-target",
        table -> {
          var store = table.markerStore();
          inLog.forEach(store::appendPack);
          inLog.forEach(pack -> store.decidePack(pack, MarkerState.CANCELLED));
          store.putPacks(copies, Duration.ofDays(14));
        });

    var status = new CancelStatusQuery(load("0.6.0/packs-by-target").markerStore(), Sleeper::real);
    assertThat(List.of(oneSecond, twoSeconds, inWindow, inSecond))
        .flatMap(markers -> markers)
        .allMatch(marker -> status.isCancelled(marker.subject(), position, false), "is in effect");
    assertThat(status.isCancelled(subject("other"), position, false)).isFalse();
  }

  /** Returns enough markers for a pack that names its target. They all have the same shard. */
  private static List<CancelMarker> group(String id, int seconds, RecordPosition position) {
    return IntStream.iterate(0, i -> i + 1)
        .mapToObj(i -> new MessageId(id + "-" + i, DUE.plusSeconds(i % seconds)))
        .map(message -> FixtureMarkers.cancelling(new CancelKey("orders", message), position))
        .filter(marker -> marker.shard().shard() == 0)
        .limit(MarkerPack.GROUP_MARKERS)
        .toList();
  }

  private static List<CancelMarker> markersOfEachForm(String id, RecordPosition position) {
    return List.of(
        FixtureMarkers.cancelling(subject(id), position),
        FixtureMarkers.tagged(subject(id), position, ""),
        FixtureMarkers.cancellingOnly(subject(id), position));
  }

  private static CancelKey subject(String id) {
    return new CancelKey("orders", new MessageId(id, DUE));
  }

  @Test
  void delayTopicLogsAreCompatible() throws IOException {
    List<DelayTopicLog> logs =
        List.of(
            new DelayTopicLog("delay", "MkU3OEVBNTcwNTJENDM2Qg/b8tRS7h4TJ2Vt43Dp85v2A", CREATED),
            new DelayTopicLog("delay.eu", "MkU3OEVBNTcwNTJENDM2Qg/Zq0c_1XhQ-u9kLw3nE7aPg", DUE));

    assertWrites("0.5.0/delay-topic-logs", table -> logs.forEach(table.markerStore()::putTopicLog));

    assertThat(load("0.5.0/delay-topic-logs").markerStore().readTopicLogs())
        .containsExactlyInAnyOrderElementsOf(logs);
  }

  @Test
  void journalIsCompatible() throws IOException {
    var settings = Map.of("DELAYLINE_CANCEL", "packed", "DELAYLINE_RETRY_SLOW", "5s,7m");
    List<JournalEntry> entries =
        List.of(
            new JournalEntry.Settings(CREATED, Map.of(), true),
            new JournalEntry.Settings(DUE, settings, false),
            new JournalEntry.Lag(DUE, CREATED),
            new JournalEntry.Overflow(DUE),
            new JournalEntry.Regrouped(DUE, Set.of("0123abcd".repeat(4), "fedc9876".repeat(4))),
            new JournalEntry.PurgesRestored(DUE));

    assertJournalIsCompatible("0.5.0/journal", entries);
  }

  @Test
  void journalOfQueuesAndRecoveriesIsCompatible() throws IOException {
    var attributes = Map.of("KmsMasterKeyId", "alias/delay", "MaximumMessageSize", "1048576");

    assertJournalIsCompatible(
        "0.6.0/journal",
        List.of(
            new JournalEntry.QueueSettings(DUE, "delay", attributes),
            new JournalEntry.CheckpointCreated(DUE),
            new JournalEntry.QueueLost(DUE),
            new JournalEntry.CopyAdopted(DUE, CREATED)));
  }

  @Test
  void journalOfOwnersOffsetsAndRemovalsIsCompatible() throws IOException {
    String log = "MkU3OEVBNTcwNTJENDM2Qg/b8tRS7h4TJ2Vt43Dp85v2A";

    assertJournalIsCompatible(
        "0.9.0/journal",
        List.of(
            new JournalEntry.Owner(CREATED, "MkU3OEVBNTcwNTJENDM2Qg", "delayline", false),
            new JournalEntry.Owner(DUE, "Zq0c_1XhQ-u9kLw3nE7aPg", "delayline.eu", true),
            new JournalEntry.GroupOffsets(CREATED, log, Optional.empty()),
            new JournalEntry.GroupOffsets(DUE, log, Optional.of(CREATED)),
            new JournalEntry.RemovalAccepted(CREATED, "queue:delayline-bursts"),
            new JournalEntry.RemovalAccepted(CREATED.plusSeconds(1), "topic:delay.eu"),
            new JournalEntry.RemovalAccepted(DUE, "bucket:delayline")));
  }

  /** Since 0.9.0, an entry has the effective cancel mode and id index even if they were not set. */
  @Test
  void effectiveSettingsAreCompatible() throws IOException {
    assertWrites(
        "0.9.0/effective-settings",
        table -> {
          var resolver =
              new SettingsResolver(table.journal(), table.checkpoints(), table.markerStore());
          Config first = resolver.resolve(ReplicaFixture.config(Map.of()));
          table.journal().put(new JournalEntry.Settings(CREATED, first.recordedValues(), true));
          Config second =
              resolver.resolve(
                  ReplicaFixture.config(Map.of("CANCEL", "off", "ID_INDEX", "orders,billing.*")));
          table.journal().put(new JournalEntry.Settings(DUE, second.recordedValues(), false));
        });

    var released = load("0.9.0/effective-settings").journal();
    assertThat(released.read(JournalEntry.Settings.class, Instant.EPOCH))
        .map(entry -> RecordedSettings.parse(entry.values()).cancellation())
        .map(settings -> List.of(settings.mode(), settings.idIndex()))
        .containsExactly(
            List.of(Config.CancelMode.ON, TopicPatterns.ALL),
            List.of(Config.CancelMode.OBEY, new TopicPatterns(List.of("orders", "billing.*"))));
  }

  private static void assertJournalIsCompatible(String fixture, List<JournalEntry> entries)
      throws IOException {
    assertWrites(fixture, table -> entries.forEach(table.journal()::put));

    var released = load(fixture).journal();
    assertThat(
            entries.stream()
                .map(JournalEntry::getClass)
                .distinct()
                .<JournalEntry>flatMap(kind -> released.read(kind, Instant.EPOCH).stream()))
        .containsExactlyElementsOf(entries);
  }

  @Test
  void cancelCountsAreCompatible() throws IOException {
    var counts = List.of(new BacklogMinute(SECOND - SECOND % 60, 9, 900, 1 << 3, 7));

    assertWrites("0.6.0/backlog-cancels", table -> table.backlog().add(counts));

    assertThat(load("0.6.0/backlog-cancels").backlog().read(0, Long.MAX_VALUE)).isEqualTo(counts);
  }

  private static IndexEntry definition(long offset, Map<String, String> schedule) {
    IndexKey key = new IndexKey("orders", new ApplicationId("größe 😀@#"));
    return new IndexEntry(
        key,
        EntryKind.REQUEST,
        new RecordPosition(CREATED.plusSeconds(offset), new RecordOrigin("delay", 3, offset)),
        Optional.of(new MessageId(key.delayId(), DUE)),
        Optional.empty(),
        schedule);
  }

  /** {@code ReleasedRelayIT} shows that a replica obeys the first rule. */
  @Test
  void purgeRulesAreCompatible() throws IOException {
    var rules =
        new PurgeRules(
            1,
            List.of(
                new PurgeRule("5f3a9c1e", "released-purged", CREATED, DUE, DUE, EXPIRES_AT),
                new PurgeRule("00c0ffee", "orders.eu", CREATED, CREATED, CREATED, DUE)));
    assertWrites("0.3.0/purges", table -> table.purges().replace(rules));

    var released = load("0.3.0/purges").purges();
    assertThat(released.read()).isEqualTo(rules);
    assertThat(released.replace(new PurgeRules(2, List.of()))).isTrue();
  }

  @Test
  void endedPurgesAreCompatible() throws IOException {
    var rules =
        new PurgeRules(
            1,
            List.of(new PurgeRule("5f3a9c1e", "orders", CREATED, DUE, DUE, EXPIRES_AT)),
            List.of(new PurgeRule("00c0ffee", "orders.eu", CREATED, CREATED, CREATED, DUE)));
    assertWrites("0.8.0/ended-purges", table -> table.purges().replace(rules));

    var released = load("0.8.0/ended-purges").purges();
    assertThat(released.read()).isEqualTo(rules);
    assertThat(released.replace(new PurgeRules(2, List.of()))).isTrue();
    assertThat(released.read().ended()).isEmpty();
  }

  private static IndexEntry indexEntry(
      IndexKey key, EntryKind kind, long offset, Optional<String> delayId) {
    var order = new RecordPosition(CREATED, new RecordOrigin("delay", 3, offset));
    return new IndexEntry(key, kind, order, delayId.map(id -> new MessageId(id, DUE)));
  }

  /** Asserts that the writes leave exactly the released items in an empty table. */
  private static void assertWrites(String kind, Consumer<DynamoStores> writes) throws IOException {
    assertWrites(kind, item -> item, writes);
  }

  private static void assertWrites(
      String kind, UnaryOperator<String> withoutAdditions, Consumer<DynamoStores> writes)
      throws IOException {
    TABLE.reset();
    writes.accept(TABLE.stores());
    List<String> written = TABLE.lines().stream().map(withoutAdditions).toList();
    Released.recordIfRequested(fixture(kind), written);
    assertThat(decompressed(written))
        .containsExactlyInAnyOrderElementsOf(decompressed(Released.lines(fixture(kind))));
  }

  private static List<String> decompressed(List<String> items) throws IOException {
    List<String> result = new ArrayList<>();
    for (String text : items) {
      JsonNode item = JSON.readTree(text);
      if (item.get("bundle") instanceof ObjectNode bundle) {
        bundle.put("B", BundleDump.of(bundle.required("B").asText()));
      }
      result.add(
          item.has("pack")
              ? CancelLogFormatIT.decompressed(DynamoJson.parse(text))
              : item.toString());
    }
    return result;
  }

  /** Switches to a new table that holds the released items. */
  private static DynamoStores load(String kind) throws IOException {
    TABLE.reset();
    TABLE.putAll(Released.lines(fixture(kind)));
    return TABLE.stores();
  }

  /** The kind may start with the directory of a release. */
  private static String fixture(String kind) {
    return kind.replaceFirst("[\\w-]+$", "dynamodb/$0.jsonl");
  }
}
