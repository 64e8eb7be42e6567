package io.delayline.adapter.aws.dynamodb;

import static io.delayline.adapter.aws.dynamodb.TableAttributes.number;
import static io.delayline.adapter.aws.dynamodb.TableAttributes.text;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.purge.PurgeRules;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.series.SeriesContinuation;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.model.DelayedMessage;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.park.ParkedRow;
import io.delayline.relay.payload.ChunkStore.Chunk;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemRequest;

/** The sizes of the items that the adapters write, in bytes, by DynamoDB's rules for billing. */
public final class ItemSizes {
  /** A list or a map takes these bytes, and one more for each element. */
  private static final int CONTAINER_BYTES = 3;

  /** Stands in for a TTL. Its digits take as much room as those of any other. */
  private static final Instant EXPIRY = Instant.ofEpochSecond(1_999_999_999);

  private static final DynamoMetrics METRICS = new DynamoMetrics(new SimpleMeterRegistry());

  private ItemSizes() {}

  public static int row(ParkedRow row) {
    return of(ParkedRowItemMapper.item(row));
  }

  public static int chunk(Chunk chunk) {
    return of(ChunkItem.SCHEMA.itemToMap(ChunkItem.of(chunk), /* ignoreNulls= */ true));
  }

  public static int cursor(int shard, Cursor cursor) {
    var item = CheckpointItemMapper.item(shard, cursor);
    return of(CheckpointItemMapper.SCHEMA.itemToMap(item, /* ignoreNulls= */ true));
  }

  /** An entry of the id index, as it is first written. */
  public static int entry(IndexEntry entry) {
    return of(attributes(IdIndexItem.of(entry, EXPIRY)));
  }

  /** The entry of a series, with the attributes that updates have added. */
  public static int series(SeriesState state, Optional<String> token) {
    var item = new HashMap<>(attributes(IdIndexItem.of(state.definition(), EXPIRY)));
    SeriesContinuation continuation = state.continuation();
    Map.of(
            TableAttributes.CLAIMED, state.claimed(),
            TableAttributes.STARTS_AFTER, state.startsAfter(),
            TableAttributes.ENDS_AT, state.endsAt(),
            TableAttributes.CLAIMED_AT, continuation.claimedAt(),
            TableAttributes.CONTINUED_AT, continuation.continuedAt())
        .forEach((name, time) -> {
          if (!time.equals(Instant.EPOCH)) {
            item.put(name, number(time.toEpochMilli()));
          }
        });
    token.ifPresent(value -> item.put(TableAttributes.TOKEN, text(value)));
    if (state.hasEnded()) {
      item.put(TableAttributes.EXPIRES_AT, number(EXPIRY.getEpochSecond()));
    }
    if (continuation.definitionStored()) {
      item.put(TableAttributes.STORED, number(1));
    }
    if (!continuation.keptTokens().isEmpty()) {
      item.put(TableAttributes.KEPT, text(String.join(" ", continuation.keptTokens())));
    }
    return of(item);
  }

  /** The item of a series in the list of series. */
  public static int listing(IndexEntry definition) {
    return of(attributes(IdIndexItem.listing(definition)));
  }

  /** The stored definition of a series. */
  public static int definition(DelayedMessage occurrence) {
    var item = DefinitionItem.of(occurrence);
    return of(DefinitionItem.SCHEMA.itemToMap(item, /* ignoreNulls= */ true));
  }

  /**
   * The backlog counts of one hour.
   *
   * @param listsSeconds whether the item still has its list of due seconds
   */
  public static int backlog(List<BacklogMinute> minutes, boolean listsSeconds) {
    long hour = BacklogMinute.hour(minutes.getFirst().start());
    var item = new HashMap<>(TableAttributes.key(TableAttributes.BACKLOG, Long.toString(hour)));
    item.put(TableAttributes.EXPIRES_AT, number(EXPIRY.getEpochSecond()));
    for (BacklogMinute minute : minutes) {
      int index = (int) (minute.start() - hour) / 60;
      item.put(TableAttributes.records(index), number(minute.records()));
      item.put(TableAttributes.bytes(index), number(minute.bytes()));
      if (minute.cancelled() > 0) {
        item.put(TableAttributes.cancelled(index), number(minute.cancelled()));
      }
    }
    if (listsSeconds) {
      item.put(
          BacklogItem.LISTED, number(minutes.stream().mapToLong(BacklogMinute::records).sum()));
      item.put(
          BacklogItem.DUE_SECONDS,
          AttributeValue.fromNs(
              minutes.stream()
                  .flatMapToLong(BacklogMinute::dueSeconds)
                  .mapToObj(second -> Long.toString(second - hour))
                  .toList()));
    }
    return of(item);
  }

  /** The purge rules have no mapper, so this takes their attributes from the adapter's update. */
  public static int purges(PurgeRules rules) {
    var dynamo = new StubDynamo();
    var _ = new DynamoPurgeStore(new DynamoCaller(dynamo, "table", METRICS)).replace(rules);
    var values = dynamo.last(UpdateItemRequest.class).expressionAttributeValues();
    var item = new HashMap<>(DynamoPurgeStore.KEY);
    item.put("version", values.get(":version"));
    item.put("revision", values.get(":next"));
    item.put("rules", values.get(":rules"));
    return of(item);
  }

  private static Map<String, AttributeValue> attributes(IdIndexItem item) {
    return IdIndexItem.SCHEMA.itemToMap(item, /* ignoreNulls= */ true);
  }

  /** The size of any item: its attribute names and values. */
  static int of(Map<String, AttributeValue> item) {
    int bytes = 0;
    for (var attribute : item.entrySet()) {
      bytes += attribute.getKey().getBytes(UTF_8).length + of(attribute.getValue());
    }
    return bytes;
  }

  private static int of(AttributeValue value) {
    return switch (value.type()) {
      case S -> value.s().getBytes(UTF_8).length;
      case N -> ofNumber(value.n());
      case B -> value.b().asByteArrayUnsafe().length;
      case NS -> value.ns().stream().mapToInt(ItemSizes::ofNumber).sum();
      case L -> CONTAINER_BYTES + value.l().stream().mapToInt(each -> 1 + of(each)).sum();
      case M -> CONTAINER_BYTES + value.m().size() + of(value.m());
      default -> throw new AssertionError("no adapter writes " + value);
    };
  }

  /** An integer takes one byte, and one for every two digits that are not trailing zeros. */
  private static int ofNumber(String number) {
    int digits = number.length();
    while (digits > 1 && number.charAt(digits - 1) == '0') {
      digits--;
    }
    return 1 + Math.ceilDiv(digits, 2);
  }
}
