package io.delayline.adapter.aws.dynamodb;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.series.SeriesStore;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/**
 * The keys of the items that list the running series. Each item is a copy of its definition's index
 * entry, without the state. See docs/maintainer/storage.md.
 */
final class SeriesList {
  /** The order in which DynamoDB returns the items of one partition key. */
  static final Comparator<IndexEntry> ORDER =
      Comparator.comparing(entry -> sortKey(entry).getBytes(UTF_8), Arrays::compareUnsigned);

  static final List<String> PARTITION_KEYS =
      IntStream.range(0, SeriesStore.LIST_SHARDS)
          .mapToObj(shard -> TableAttributes.SERIES_LIST + "#" + shard)
          .toList();

  private SeriesList() {}

  static Map<String, AttributeValue> key(IndexEntry definition) {
    return TableAttributes.key(partitionKey(definition), sortKey(definition));
  }

  static String partitionKey(IndexEntry definition) {
    CRC32C hash = new CRC32C();
    hash.update(subject(definition.key()).getBytes(UTF_8));
    return PARTITION_KEYS.get((int) (hash.getValue() % SeriesStore.LIST_SHARDS));
  }

  /** Returns at most 805 bytes. */
  static String sortKey(IndexEntry definition) {
    return subject(definition.key()) + " " + definition.order();
  }

  static String subject(IndexKey key) {
    return key.topic() + "#" + key.delayId();
  }
}
