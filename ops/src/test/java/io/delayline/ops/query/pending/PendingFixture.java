package io.delayline.ops.query.pending;

import static io.delayline.codec.SampleMessages.NOON;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.adapter.aws.dynamodb.RawTable;
import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.adapter.kafka.admin.ConsumerGroupMembers;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.config.Config;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.TierFixture;
import io.delayline.ops.fact.settings.CommandSettings;
import io.delayline.ops.source.GroupCommit;
import io.delayline.ops.source.InMemoryCluster;
import io.delayline.ops.source.table.BulkRetrier;
import io.delayline.ops.source.table.DynamoTableMaintenance;
import io.delayline.ops.source.table.InMemoryTable;
import io.delayline.ops.source.table.TableMaintenance;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.ops.wiring.TestInstallation;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.intake.PartitionOffsets;
import io.delayline.runtime.Host;
import io.delayline.runtime.ManualClock;
import io.delayline.testkit.table.InMemoryDynamoDb;
import io.delayline.testkit.table.TableBehavior;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An installation at noon: a table of two shards, a bucket, and Kafka topics in memory. */
final class PendingFixture {

  static final SourcePartition DELAY = new SourcePartition("delay", 0);
  static final long FIRST_OFFSET = 1_000_000;
  static final long FRONTIER = NOON.plusSeconds(900).getEpochSecond();

  final ManualClock clock = new ManualClock(NOON);
  final TestTable table = new TestTable();
  final TierFixture tier = new TierFixture(table.rows());
  final InMemoryCluster kafka =
      new InMemoryCluster(clock).withTopics("delay", "orders", "delay.dlt");
  final Map<String, String> settings =
      new HashMap<>(
          Map.of(
              "DELAYLINE_CANCEL",
              "on",
              "DELAYLINE_ID_INDEX",
              "on",
              "DELAYLINE_RETRY_SLOW",
              "1h,2h"));
  final Config config = CommandSettings.of(settings).config();

  final AtomicInteger scans = new AtomicInteger();
  long tableBytes;
  long heapBytes = 1 << 28;

  /** The replicas commit every record, unless a test stops them at an offset. */
  long committed = Long.MAX_VALUE;

  Instant regularSince = Instant.EPOCH;
  private long offset = FIRST_OFFSET;

  PendingFixture() {
    table.editor().put(new Frontier(FRONTIER, 2));
    table.editor().put(0, Cursor.at(FRONTIER));
    table.editor().put(1, Cursor.at(FRONTIER));
  }

  void setReplicas(String... addresses) {
    kafka.setMembers(new ConsumerGroupMembers(List.of(addresses), true));
  }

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
    kafka.put(record);
    return decode(record).messageToDeliver().orElseThrow();
  }

  DecodedRecord decode(SourceRecord record) {
    return config.recordDecoder().decode(record, record.timestamp());
  }

  /** Parks a message whose record Kafka no longer has. */
  DelayedMessage parked(String id, Instant due) {
    DelayedMessage message =
        send(NOON.minusSeconds(86_400), "delay-id=" + id, "delay-until=" + due);
    kafka.remove(message.source().origin());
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
    kafka.append(
        new SourcePartition(topic, 0),
        new SourceRecord(new RecordOrigin(topic, 0, 0), at, null, null, headers));
  }

  PendingQuery query() {
    return new PendingQuery(this::sources, heapBytes);
  }

  PendingSources sources() {
    InstallationPorts ports = ports();
    return PendingSources.read(ports.table().outlastingOutages(), kafka, ports.own(), ports.host());
  }

  InstallationPorts ports() {
    var offsets = PartitionOffsets.at(Math.min(committed, offset));
    kafka.setCommit(DELAY, Optional.of(new GroupCommit(offsets, 0, Optional.of(regularSince))));
    var stores = new InMemoryTable(table.stores(), maintenance(), tier.bucket);
    return TestInstallation.of(settings, kafka, stores, TestInstallation.IDLE_REPLICAS, clock);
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
}
