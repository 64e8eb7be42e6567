package io.delayline.relay.park;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundleCounts;
import io.delayline.codec.BundlePacker;
import io.delayline.codec.BundlePacker.PackedBundle;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.Sha256;
import io.delayline.relay.checkpoint.ShardCountCache;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Packs messages into rows, grouped by due second and shard.
 *
 * @param packer must produce bundles that fit a table item
 * @param maxBundleBytes the largest bundle that fits a table item
 * @param ttlGrace how long after its due time a row is kept
 */
public record ParkedRowFactory(
    BundlePacker packer,
    int maxBundleBytes,
    ShardCountCache shards,
    Duration ttlGrace,
    RandomGenerator random)
    implements RowPacker {
  /** The largest bundle that fits a DynamoDB item. */
  public static final int MAX_BUNDLE_BYTES = ParkedStore.MAX_ITEM_BYTES - ParkedRow.OVERHEAD_BYTES;

  private static final int HASH_BYTES = 16;

  /** Creates a factory whose bundles have at most {@code bundleBytes}, and fit a DynamoDB item. */
  public static ParkedRowFactory forTable(
      int bundleBytes, ShardCountCache shards, Duration ttlGrace, RandomGenerator random) {
    int encodedBytes = (int) Math.min(bundleBytes, BundleBase64.size(MAX_BUNDLE_BYTES));
    var packer = new BundlePacker(new BundleCodec(), encodedBytes);
    return new ParkedRowFactory(packer, MAX_BUNDLE_BYTES, shards, ttlGrace, random);
  }

  /**
   * A row and the messages in it.
   *
   * @param messages in order, all of one due second and shard
   */
  public record PackedRow(ParkedRow row, List<DelayedMessage> messages) {
    public PackedRow {
      messages = List.copyOf(messages);
    }
  }

  /** Packs messages into as few rows as their due seconds, shards and sizes allow. */
  @Override
  public List<PackedRow> of(List<DelayedMessage> messages) {
    List<PackedRow> rows = new ArrayList<>();
    byKey(messages)
        .forEach(
            (key, group) -> packer.pack(group).forEach(packed -> rows.add(toRow(key, packed))));
    return rows;
  }

  /** Like {@link #of(List)}, but reuses the messages' existing bundle if it fits a single row. */
  List<PackedRow> of(Bundle bundle, List<DelayedMessage> messages) {
    var byKey = byKey(messages);
    return byKey.size() == 1 && bundle.size() <= maxBundleBytes
        ? List.of(toRow(byKey.keySet().iterator().next(), new PackedBundle(bundle, messages)))
        : of(messages);
  }

  private Map<RowPartitionKey, List<DelayedMessage>> byKey(List<DelayedMessage> messages) {
    int count = shards.orOne();
    Map<RowPartitionKey, List<DelayedMessage>> byKey = new LinkedHashMap<>();
    messages.forEach(message ->
        byKey
            .computeIfAbsent(RowPartitionKey.of(message, count), key -> new ArrayList<>())
            .add(message));
    return byKey;
  }

  private PackedRow toRow(RowPartitionKey key, PackedBundle packed) {
    ParkedRow row =
        new ParkedRow(
            key,
            sortKey(packed.messages()),
            packed.due(),
            packed.messages().size(),
            packed.bundle(),
            packed.due().plus(ttlGrace),
            random.nextLong(),
            BundleCounts.of(packed.messages()));
    return new PackedRow(row, packed.messages());
  }

  /**
   * The first record's origin plus a hash that identifies all records. Parking the same records
   * again overwrites their row. Readers treat the key as opaque.
   */
  private static String sortKey(List<DelayedMessage> messages) {
    MessageDigest hash = Sha256.newDigest();
    messages.forEach(message -> hash.update(identity(message).getBytes(UTF_8)));
    String hex = HexFormat.of().formatHex(hash.digest(), 0, HASH_BYTES);
    return messages.getFirst().source().origin() + " #" + hex;
  }

  /** The origin alone is not enough: a recreated or truncated delay topic reuses offsets. */
  private static String identity(DelayedMessage message) {
    return message.source().origin()
        + " "
        + message.source().timestamp().toEpochMilli()
        + " "
        + message.target().topic()
        + " "
        + message.id()
        + " ";
  }
}
