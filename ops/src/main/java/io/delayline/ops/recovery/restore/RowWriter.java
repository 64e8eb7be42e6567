package io.delayline.ops.recovery.restore;

import io.delayline.codec.BatchSplitter;
import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.config.Config;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RowPartitionKey;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.recovery.survey.MissingMessages;
import io.delayline.ops.recovery.survey.TableInventory;
import io.delayline.ops.source.table.BulkCaller;
import io.delayline.ops.source.table.Table;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.checkpoint.ShardCountCache;
import io.delayline.relay.park.ParkedRow;
import io.delayline.relay.park.ParkedRowFactory;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.park.RowPacker;
import io.delayline.relay.payload.ChunkStore;
import io.delayline.relay.payload.PayloadChunker;
import io.delayline.relay.payload.PayloadMetrics;
import io.delayline.relay.payload.PayloadWriter;
import io.delayline.runtime.ConfigurationException;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Stores messages in rows that promotion will read, with slices of the S3 tier where those are
 * cheaper. Nothing goes to the delay queue, so a repeated recovery finds what this one has stored.
 * Replicas may run, so a row is stored again if the frontier has passed it meanwhile. Thread-safe.
 */
public final class RowWriter {

  /** Enough for scattered due times to share rows and slices. */
  private static final long BUFFER_BYTES = 8 << 20;

  /**
   * The time allowed for a write. Rows avoid a tick that is this close, because a row that is
   * written just as a tick promotes its second is duplicated.
   */
  private static final Duration WRITE_TIME = Duration.ofSeconds(3);

  /** The size limit of a queue that was created again can be this low, whatever it was before. */
  private static final int MAX_BUNDLE_BYTES = 256 << 10;

  private final RecoveryContext context;
  private final ParkedStore store;
  private final CheckpointStore checkpoints;
  private final TableInventory inventory;
  private final PayloadWriter payloads;
  private final BurstSpreader bursts;
  private final RowPacker sharded;

  /**
   * Packs rows for seconds below the frontier. Those rows are stored under another key, so no
   * lookup depends on their shard.
   */
  private final RowPacker unsharded;

  private List<DelayedMessage> buffer = new ArrayList<>();
  private long bufferBytes;

  public RowWriter(RecoveryContext context, Table table, TableInventory inventory) {
    this.checkpoints = table.stores().checkpoints();
    Duration ttlGrace = context.config().parking().ttlGrace();
    int bundleBytes = Math.min(context.config().shortDelay().bundleBytes(), MAX_BUNDLE_BYTES);
    ChunkStore chunks = table.stores().chunkStore();
    var codec = new BundleCodec();
    var packer = new BundlePacker(codec, bundleBytes);
    var shards = new ShardCountCache();
    shards.update(frontier());
    var tier = context.tier(shards);
    this.context = context;
    this.store = table.stores().parkedStore();

    this.inventory = inventory;
    this.bursts = new BurstSpreader(context.config(), context.host().wall());
    // Every queue accepts the size of a bundle, so a larger message is stored in chunks.
    int inlineBytes = (int) Math.min(bundleBytes, BundleBase64.size(chunks.chunkBytes()));
    this.payloads =
        new PayloadWriter(
            chunks,
            new PayloadChunker(codec, chunks.chunkBytes(), tier.payloads()),
            packer,
            new PayloadWriter.PayloadLimits(inlineBytes, ttlGrace),
            context.host().wall(),
            new PayloadMetrics(new SimpleMeterRegistry()));
    RandomGenerator random = context.host().random();
    this.sharded = tier.regrouper(ParkedRowFactory.forTable(bundleBytes, shards, ttlGrace, random));
    this.unsharded =
        tier.regrouper(
            ParkedRowFactory.forTable(bundleBytes, new ShardCountCache(), ttlGrace, random));
  }

  /** Stores the messages that a search has found missing. */
  public static void restore(RecoveryContext context, Table table, MissingMessages search) {
    var rows = new RowWriter(context, table, search.inventory());
    search.readAgain(table, rows::add);
    rows.flush();
  }

  /** Blocks while a full buffer is written. */
  void add(DelayedMessage message) {
    inventory.backlog().add(message);
    boolean fits =
        Occurrence.is(message)
            || message.chunks().isPresent()
            || payloads.fitsByUpperBound(message);
    write(takeIfFull(fits ? message : storePayload(message)));
  }

  private DelayedMessage storePayload(DelayedMessage message) {
    PayloadWriter.PayloadWriteResult result = payloads.store(message);
    BulkCaller.requireSuccess(result.outcome());
    return result.message();
  }

  private synchronized List<DelayedMessage> takeIfFull(DelayedMessage added) {
    buffer.add(added);
    bufferBytes += added.source().footprint();
    return bufferBytes < BUFFER_BYTES ? List.of() : take();
  }

  private synchronized List<DelayedMessage> take() {
    List<DelayedMessage> taken = buffer;
    buffer = new ArrayList<>();
    bufferBytes = 0;
    return taken;
  }

  public void flush() {
    write(take());
  }

  private void write(List<DelayedMessage> messages) {
    if (messages.isEmpty()) {
      return;
    }
    Frontier frontier = frontier();
    List<ParkedRow> rows =
        messages.stream()
            .collect(
                Collectors.groupingBy(
                    message -> message.dueSecond() < frontier.second() ? unsharded : sharded,
                    LinkedHashMap::new,
                    Collectors.toList()))
            .entrySet()
            .stream()
            .flatMap(group -> group.getKey().of(group.getValue()).stream())
            .map(packed -> withOwnSortKey(packed.row()))
            .toList();
    batches(bursts.spread(rows, frontier.shards()), row -> row.bundle().size()).forEach(this::put);
  }

  /**
   * Gives a row a sort key that no replica writes. The delay queue can still hold a row of the same
   * messages whose chunks or object are lost, and a replica would park it over the restored row.
   */
  private static ParkedRow withOwnSortKey(ParkedRow row) {
    return row.withKey(row.key(), row.sortKey() + " restored");
  }

  private void put(List<ParkedRow> batch) {
    List<ParkedRow> remaining = batch;
    Frontier frontier = frontier();
    while (!remaining.isEmpty()) {
      long first = firstSafeSecond(frontier);
      int shards = frontier.shards();
      List<ParkedRow> rows = remaining.stream().map(row -> promotable(row, first, shards)).toList();
      store.put(rows);
      Frontier after = frontier();
      remaining = rows.stream().filter(row -> after.hasPassed(row.key())).toList();
      frontier = after;
    }
  }

  private Frontier frontier() {
    return checkpoints
        .frontier()
        .orElseThrow(() -> new ConfigurationException("The table has lost its frontier again."));
  }

  private long firstSafeSecond(Frontier frontier) {
    Config config = context.config();
    long period = config.parking().tickPeriod().toSeconds();
    long soon = context.host().wall().instant().plus(WRITE_TIME).getEpochSecond();
    long raisedTo = soon - soon % period + config.shortDelay().shortDelayMax().toSeconds();
    boolean ticksRun = frontier.second() >= raisedTo - WRITE_TIME.toSeconds() - period;
    return ticksRun ? Math.max(frontier.second(), raisedTo) : frontier.second();
  }

  /**
   * Moves a row whose second is too early for promotion to one of the seconds that the next tick
   * promotes. The row's TTL counts at least from the start of the recovery, because the row may be
   * long overdue.
   */
  private ParkedRow promotable(ParkedRow row, long first, int shards) {
    long period = context.config().parking().tickPeriod().toSeconds();
    RowPartitionKey key =
        row.key().second() < first
            ? new RowPartitionKey(
                first + row.key().second() % period,
                Math.floorMod(row.sortKey().hashCode(), shards))
            : row.key();
    Instant earliestExpiry = context.startedAt().plus(context.config().parking().ttlGrace());
    Instant expiresAt = Collections.max(List.of(row.expiresAt(), earliestExpiry));
    return new ParkedRow(
        key, row.sortKey(), row.due(), row.count(), row.bundle(), expiresAt, row.stamp());
  }

  /** Deletes the rows of lost slices, which would only become dead letters. */
  public void deleteLostRows() {
    batches(List.copyOf(inventory.lostRows), _ -> 0).forEach(store::delete);
  }

  private static <T> List<List<T>> batches(List<T> entries, ToLongFunction<T> bytes) {
    return BatchSplitter.split(entries, bytes, ParkedStore.MAX_BATCH, ParkedStore.MAX_BATCH_BYTES);
  }
}
