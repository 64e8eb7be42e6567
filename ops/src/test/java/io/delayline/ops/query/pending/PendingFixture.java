package io.delayline.ops.query.pending;

import static io.delayline.codec.SampleMessages.NOON;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.adapter.aws.dynamodb.RawTable;
import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.config.Config;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.feature.tier.FakeObjectStore;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.ops.TierFixture;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.fact.stored.PromotionProgress;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.ops.source.table.BulkRetrier;
import io.delayline.ops.source.table.DynamoTableMaintenance;
import io.delayline.ops.source.table.InMemoryTable;
import io.delayline.ops.source.table.TableMaintenance;
import io.delayline.relay.checkpoint.CheckpointSnapshot;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.runtime.Host;
import io.delayline.runtime.ManualClock;
import io.delayline.testkit.table.InMemoryDynamoDb;
import io.delayline.testkit.table.TableBehavior;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An installation at noon: a table of two shards, a bucket, and Kafka topics in memory. */
final class PendingFixture implements PendingKafka {

  static final long FRONTIER = NOON.plusSeconds(900).getEpochSecond();

  final ManualClock clock = new ManualClock(NOON);
  final TestTable table = new TestTable();
  final TierFixture tier = new TierFixture(table.rows());
  final Config config =
      DeploymentClient.readConfig(
          Map.of(
              "DELAYLINE_CANCEL",
              "on",
              "DELAYLINE_ID_INDEX",
              "on",
              "DELAYLINE_RETRY_SLOW",
              "1h,2h"));
  final Map<String, List<SourceRecord>> topics =
      new HashMap<>(Map.of("orders", new ArrayList<>(), "delay.dlt", new ArrayList<>()));
  private final List<SourceRecord> delay = new ArrayList<>();
  final AtomicInteger scans = new AtomicInteger();
  boolean hasSlices;
  boolean hasReplicas = true;
  boolean isReachable = true;
  long committed = Long.MAX_VALUE;
  long tableBytes;
  long heapBytes = 1 << 28;
  Instant retainedSince = Instant.MIN;
  Instant regularSince = Instant.EPOCH;
  boolean hasOpenTransaction;
  final Set<String> compacted = new HashSet<>();
  private long offset = 1_000_000;

  /** Writes a record for the target {@code orders} to the delay topic, and returns its message. */
  DelayedMessage send(Instant written, String... headers) {
    List<Header> all = new ArrayList<>(List.of(Header.of("delay-topic", "orders")));
    for (String header : headers) {
      String[] parts = header.split("=", 2);
      all.add(Header.of(parts[0], parts[1]));
    }
    return send(written, ("key-" + offset % 2).getBytes(UTF_8), new byte[] {1}, all);
  }

  DelayedMessage send(
      Instant written, byte @Nullable [] key, byte @Nullable [] value, List<Header> headers) {
    var record =
        new SourceRecord(new RecordOrigin("delay", 0, offset++), written, key, value, headers);
    delay.add(record);
    return decode(record).messageToDeliver().orElseThrow();
  }

  DecodedRecord decode(SourceRecord record) {
    return config.recordDecoder().decode(record, record.timestamp());
  }

  /** Parks a message whose record Kafka no longer has. */
  DelayedMessage parked(String id, Instant due) {
    DelayedMessage message =
        send(NOON.minusSeconds(86_400), "delay-id=" + id, "delay-until=" + due);
    delay.removeLast();
    park(0, id, List.of(message));
    return message;
  }

  void park(int shard, String sortKey, List<DelayedMessage> messages) {
    Bundle bundle = new BundlePacker(new BundleCodec(), 61_440).pack(messages).getFirst().bundle();
    table
        .editor()
        .putRow(
            new RowPartitionKey(messages.getFirst().dueSecond(), shard), sortKey, bundle.bytes());
  }

  /** Stores a series as intake does, and returns its first occurrence. */
  DelayedMessage define(Instant written, String... headers) {
    DelayedMessage first = send(written, headers);
    table.idIndex().put(((IndexedRecord) decode(first.source())).entry(), SeriesState.OPEN);
    table.idIndex().putDefinition(first);
    return first;
  }

  void output(String topic, DelayedMessage message) {
    List<Header> headers =
        List.of(
            Header.of("delayed-origin", message.source().origin().toString()),
            Header.of("delayed-created", "" + message.source().timestamp().toEpochMilli()),
            Header.of("delayed-until", "" + message.due().toEpochMilli()));
    Instant at = SearchRange.max(message.due(), message.source().timestamp());
    topics
        .computeIfAbsent(topic, _ -> new ArrayList<>())
        .add(new SourceRecord(new RecordOrigin(topic, 0, 0), at, null, null, headers));
  }

  PendingQuery query() {
    return new PendingQuery(this::sources, heapBytes);
  }

  PendingSources sources() {
    var snapshot =
        new CheckpointSnapshot(
            new Frontier(FRONTIER, 2),
            Map.of(0, Cursor.at(FRONTIER), 1, Cursor.at(FRONTIER)),
            List.of());
    return new PendingSources(
        config,
        table.stores(),
        maintenance(),
        tier.locator.rows().bundles(),
        hasSlices,
        Optional.of(new PromotionProgress(snapshot, FRONTIER, Duration.ofMinutes(1))),
        Withdrawals.forListing(
            new InMemoryTable(table.stores(), maintenance(), new FakeObjectStore()),
            clock,
            config.parking().tickPeriod()),
        this::decode,
        this::connect,
        clock);
  }

  private PendingKafka connect() {
    if (!isReachable) {
      throw new ServiceUnavailableException("No broker answered.");
    }
    return this;
  }

  private TableMaintenance maintenance() {
    var raw =
        new RawTable(
            new InMemoryDynamoDb(table.items(), new TableBehavior() {}),
            TestTable.NAME,
            new SimpleMeterRegistry());
    var real = new DynamoTableMaintenance(raw, Host.real(), BulkRetrier.SHARED);
    return new TableMaintenance() {
      @Override
      public void scan(int segment, Consumer<ScannedItem> visitor) {
        scans.addAndGet(segment == 0 ? 1 : 0);
        real.scan(segment, visitor);
      }

      @Override
      public long bytes() {
        return tableBytes;
      }

      @Override
      public void deleteCheckpoint() {
        throw new AssertionError("A listing changes nothing.");
      }

      @Override
      public void deletePurgeRules() {
        deleteCheckpoint();
      }
    };
  }

  @Override
  public boolean hasReplicas() {
    return hasReplicas;
  }

  @Override
  public Optional<Instant> unreadSince(Instant before) {
    return delay.stream()
        .filter(record -> isUnread(record.origin()))
        .map(SourceRecord::timestamp)
        .findFirst()
        .filter(before::isAfter);
  }

  @Override
  public boolean isUnread(RecordOrigin origin) {
    return origin.offset() >= committed;
  }

  @Override
  public boolean readDelayTopics(Instant since, Duration limit, Consumer<SourceRecord> visitor) {
    delay.stream()
        .dropWhile(record -> record.timestamp().isBefore(since) && !isUnread(record.origin()))
        .forEach(visitor);
    return true;
  }

  @Override
  public List<String> topicsDeletedSince(Instant time) {
    return time.isBefore(retainedSince) ? List.of("delay") : List.of();
  }

  @Override
  public Instant regularSince() {
    return regularSince;
  }

  @Override
  public List<String> topicsBehindTransactions() {
    return hasOpenTransaction ? List.of("delay") : List.of();
  }

  @Override
  public boolean keepsAllSince(String topic, Instant time) {
    return !compacted.contains(topic);
  }

  @Override
  public boolean isMissing(String topic) {
    return !topics.containsKey(topic);
  }

  @Override
  public void read(String topic, Instant since, Consumer<SourceRecord> visitor) {
    topics.getOrDefault(topic, List.of()).stream()
        .dropWhile(record -> record.timestamp().isBefore(since))
        .forEach(visitor);
  }

  @Override
  public void close() {}
}
