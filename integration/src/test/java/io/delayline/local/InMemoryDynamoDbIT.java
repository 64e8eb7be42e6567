package io.delayline.local;

import static io.delayline.codec.SampleMessages.NOON;
import static io.delayline.codec.SampleMessages.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.codec.SampleMessages;
import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.purge.PurgeRule;
import io.delayline.feature.purge.PurgeRules;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexEntry.EntryKind;
import io.delayline.feature.requests.index.IndexRange;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.FixtureMarkers;
import io.delayline.feature.requests.marker.Lane;
import io.delayline.feature.requests.marker.MarkerPack;
import io.delayline.feature.requests.marker.MarkerRange;
import io.delayline.feature.requests.marker.MarkerShard;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.local.emulator.DynamoDbEmulator;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.order.DelayTopicLog;
import io.delayline.order.RecordPosition;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.park.ParkedRow;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.park.RowKey;
import io.delayline.relay.payload.ChunkStore;
import io.delayline.relay.payload.ChunkStore.Chunk;
import io.delayline.relay.payload.ChunkStore.ChunkKey;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.ManualClock;
import io.delayline.testkit.DynamoJson;
import io.delayline.testkit.table.InMemoryDynamoDb;
import io.delayline.testkit.table.RequestExecutor;
import io.delayline.testkit.table.TableBehavior;
import io.delayline.testkit.table.TableItems;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.BatchWriteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.DeleteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbRequest;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbResponse;
import software.amazon.awssdk.services.dynamodb.model.GetItemRequest;
import software.amazon.awssdk.services.dynamodb.model.PutItemRequest;
import software.amazon.awssdk.services.dynamodb.model.QueryRequest;
import software.amazon.awssdk.services.dynamodb.model.QueryResponse;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemRequest;

/**
 * Calls the real stores with random arguments, sends each of their requests to both the in-memory
 * table and dynalite, and compares the results. Dynalite has no PartiQL, and it measures strings in
 * characters instead of UTF-8 bytes, so long keys are in ASCII.
 */
class InMemoryDynamoDbIT {
  private static final int ROUNDS = 25;
  private static final Duration RETENTION = Duration.ofDays(1);

  @TempDir private static Path directory;
  @AutoClose private static DynamoDbEmulator server;
  @AutoClose private static DynamoDbClient emulator;

  private final String table = "t" + System.nanoTime();
  private final Random random = new Random();
  private final DynamoDbClient memory =
      new InMemoryDynamoDb(new TableItems(table), TableBehavior.KIND);
  private final Set<String> errors = new HashSet<>();

  @BeforeAll
  static void start() {
    server = DynamoDbEmulator.start(0, directory.resolve("dynamodb.log"));
    emulator = Tables.client(server);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void answersTheStoresAsTheEmulatorDoes(long seed) {
    random.setSeed(seed);
    new Tables(server.endpoint()).create(table);
    RequestExecutor both = this::compare;
    var stores =
        DynamoStores.of(
            both, table, new FakeHost(new ManualClock(NOON)), new SimpleMeterRegistry());

    for (int i = 0; i < ROUNDS; i++) {
      callRows(stores.parkedStore(), stores.chunkStore());
      callMarkers(stores.markerStore());
      callSeries(stores.idIndex());
      callCheckpoints(stores.checkpoints());
      callOthers(stores);
    }

    assertThat(contents(memory)).isEqualTo(contents(emulator));
    assertThat(errors).containsOnly("ConditionalCheckFailedException", "ValidationException");
  }

  private void callRows(ParkedStore rows, ChunkStore chunks) {
    var chunk = new ChunkKey(oneOf("a", "😀", "x".repeat(2_048)), 0);
    callSome(
        () -> rows.put(some(this::row)),
        () -> rows.delete(some(() -> new RowKey(row().key(), word()))),
        () -> rows.rollBack(row()),
        () -> rows.read(row().key(), maybe(word())),
        () -> rows.readFirst(row().key()),
        () ->
            chunks.put(
                new Chunk(
                    chunk, new byte[oneOf(1, 9, ChunkStore.MAX_CHUNK_BYTES, 400 * 1_024)], time())),
        () -> chunks.read(chunk),
        () -> chunks.delete(chunk));
  }

  private ParkedRow row() {
    var key = new RowPartitionKey(SECOND, random.nextInt(2));
    String sortKey = oneOf(word(), word(), word(), "x".repeat(1_024) + oneOf("", "a"));
    var bundle = new Bundle(new byte[random.nextInt(20) == 0 ? ParkedStore.MAX_ITEM_BYTES : 2]);
    return new ParkedRow(key, sortKey, NOON, 1, bundle, time(), random.nextInt(2));
  }

  private void callMarkers(MarkerStore markers) {
    MarkerShard shard = marker().shard();
    var pack = new MarkerPack(shard, word(), MarkerState.ASKED, new byte[1]);
    var range = new MarkerRange(shard, oneOf("", bound()), maybe(bound()), Optional.empty());
    Lane lane = oneOf(Lane.ALL, Lane.except(List.of("a*")));
    callSome(
        () -> markers.createIfAbsent(marker(), MarkerState.ASKED, time()),
        () -> markers.putAll(some(this::marker), RETENTION),
        () -> markers.decide(marker(), oneOf(MarkerState.CANCELLED, MarkerState.TOO_LATE)),
        () -> markers.putPacks(List.of(pack), RETENTION),
        () -> markers.read(range),
        () -> markers.read(range.continuedAfter(bound())),
        () -> markers.deletePacks(List.of(pack)),
        () -> markers.raiseWatermark(lane, number()),
        () -> markers.removeLane(lane, number()),
        markers::readWatermarks,
        () -> markers.putTopicLog(new DelayTopicLog(word(), word(), time())),
        markers::readTopicLogs);
  }

  private CancelMarker marker() {
    DelayedMessage message = message();
    return FixtureMarkers.inShard(
        new MarkerShard(SECOND, 0), CancelKey.of(message), RecordPosition.of(message.source()));
  }

  private void callSeries(SeriesStore index) {
    DelayedMessage occurrence = message();
    IndexEntry series = definition(occurrence);
    IndexRange range = IndexRange.all(series.key(), EntryKind.REQUEST);
    int limit = random.nextInt(1, 4);
    callSome(
        () -> index.put(series, time()),
        () -> index.putDefinition(occurrence),
        () -> index.startAfter(series, time()),
        () -> index.claim(series, time(), word(), time()),
        () -> index.state(series).ifPresent(seen -> index.markContinued(seen, time())),
        () -> index.claim(series, time(), word(), time()),
        () -> index.definition(series),
        () -> index.listShard(random.nextInt(SeriesStore.LIST_SHARDS), maybe(series), limit),
        () -> index.entriesOf(series.key(), limit),
        () -> index.earliest(range.after(series)),
        () -> index.latest(range, limit),
        () -> index.stop(definition(message()), time().plusSeconds(50), time()));
  }

  private DelayedMessage message() {
    DelayedMessage sample = SampleMessages.message(random.nextInt(3), NOON, 1);
    return new DelayedMessage(sample.source(), sample.target(), new MessageId(word(), NOON));
  }

  static IndexEntry definition(DelayedMessage occurrence) {
    IndexEntry entry = SeriesStore.entryOf(occurrence);
    return new IndexEntry(
        entry.key(),
        entry.kind(),
        entry.position(),
        Optional.of(occurrence.id()),
        Optional.empty(),
        Map.of("delay-cron", "0 * * * *"));
  }

  private void callCheckpoints(CheckpointStore checkpoints) {
    Supplier<Cursor> cursor = () -> new Cursor(random.nextInt(2), oneOf("", "😀"));
    callSome(
        () -> checkpoints.raiseFrontier(number()),
        () -> checkpoints.createFrontier(new Frontier(number(), 1)),
        () -> checkpoints.moveCursor(random.nextInt(2), cursor.get(), cursor.get()),
        () -> checkpoints.createCursor(random.nextInt(2), cursor.get()),
        checkpoints::cursorItems);
  }

  private void callOthers(DynamoStores stores) {
    // The first hour fills its list of due seconds, and the second never has one.
    long hour = SECOND + oneOf(0, 0, 0, 3_600);
    long seconds = BacklogMinute.ANY_SECOND >> (hour == SECOND ? random.nextInt(1, 9) : 0);
    var minute =
        new BacklogMinute(
            hour + 60 * random.nextInt(60), number(), number(), seconds, random.nextInt(2));
    var rules = some(() -> new PurgeRule(word(), "orders", NOON, time(), NOON, time()));
    callSome(
        () -> stores.backlog().add(List.of(minute)),
        () -> stores.backlog().read(hour, SECOND + 3_600),
        () ->
            stores
                .purges()
                .replace(new PurgeRules(random.nextInt(1, 5), rules, oneOf(rules, List.of()))),
        stores.purges()::read,
        () ->
            stores.journal().put(new JournalEntry.Settings(time(), Map.of(word(), word()), false)),
        () -> stores.journal().read(JournalEntry.Settings.class, time()));
  }

  private void callSome(Runnable... calls) {
    for (Runnable call : calls) {
      try {
        if (random.nextInt(3) > 0) {
          call.run();
        }
      } catch (ServiceUnavailableException _) {
        // Both tables rejected the request.
      }
    }
  }

  private DynamoDbResponse compare(DynamoDbRequest request) {
    Object actual = send(memory, request);
    assertThat(describe(actual)).as(request::toString).isEqualTo(describe(send(emulator, request)));
    if (actual instanceof DynamoDbException e) {
      errors.add(describe(e));
      throw e;
    }
    return (DynamoDbResponse) actual;
  }

  /** Returns the response or the exception. */
  private static Object send(DynamoDbClient client, DynamoDbRequest request) {
    try {
      return switch (request) {
        case GetItemRequest get -> client.getItem(get);
        case QueryRequest query -> client.query(query);
        case PutItemRequest put -> client.putItem(put);
        case UpdateItemRequest update -> client.updateItem(update);
        case DeleteItemRequest delete -> client.deleteItem(delete);
        default -> client.batchWriteItem((BatchWriteItemRequest) request);
      };
    } catch (DynamoDbException e) {
      return e;
    }
  }

  private static String describe(Object result) {
    return switch (result) {
      case DynamoDbException e -> e.awsErrorDetails().errorCode();
      case QueryResponse page -> DynamoJson.toJson(List.of(page.items(), page.lastEvaluatedKey()));
      // Dynalite repeats the table's name beside the consumed capacity.
      default -> DynamoJson.toJson(result).replaceAll(",\"TableName\":\"\\w+\"", "");
    };
  }

  private List<String> contents(DynamoDbClient client) {
    var pages = client.scanPaginator(scan -> scan.tableName(table).consistentRead(true).limit(7));
    return pages.items().stream().map(DynamoJson::toJson).sorted().toList();
  }

  /** UTF-8 and UTF-16 order the last two words differently. */
  private String word() {
    return oneOf("a", "ab", "\uFF5E", "😀");
  }

  /** Dynalite sorts items by UTF-8, but validates the bounds of a query by UTF-16. */
  private String bound() {
    return oneOf("a", "ab", "b", "😀");
  }

  /** The numbers differ in length, so that their order as text is wrong. */
  private long number() {
    return oneOf(2, 9, 10, 100);
  }

  private Instant time() {
    return NOON.plusSeconds(number());
  }

  private <T> Optional<T> maybe(T value) {
    return Optional.of(value).filter(_ -> random.nextBoolean());
  }

  private <T> List<T> some(Supplier<T> values) {
    return Stream.generate(values).limit(random.nextInt(1, 5)).toList();
  }

  @SafeVarargs
  private <T> T oneOf(T... values) {
    return values[random.nextInt(values.length)];
  }
}
