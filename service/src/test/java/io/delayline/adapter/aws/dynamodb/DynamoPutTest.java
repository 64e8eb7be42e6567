package io.delayline.adapter.aws.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.SampleMessages;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SendOutcome;
import io.delayline.relay.park.ParkedRow;
import io.delayline.runtime.MeterNames;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BatchWriteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.ReturnConsumedCapacity;
import software.amazon.awssdk.services.dynamodb.model.WriteRequest;

class DynamoPutTest extends DynamoBatchContract {
  @Override
  protected List<SendOutcome> call(int entries) {
    List<ParkedRow> rows =
        IntStream.range(0, entries).mapToObj(i -> row(KEY, Integer.toString(i))).toList();
    assertThat(rows).as("entries of a batch").hasSizeLessThanOrEqualTo(25);
    return store.put(rows);
  }

  private static ParkedRow row(RowPartitionKey key, String sortKey) {
    return new ParkedRow(
        key,
        sortKey,
        Instant.ofEpochMilli(1_780_315_200_250L),
        7,
        SampleMessages.bundle(SampleMessages.message(1, SampleMessages.NOON, 20)),
        Instant.ofEpochMilli(1_780_920_000_999L),
        -42);
  }

  @Override
  String sortKey(WriteRequest request) {
    return ParkedRowItemMapper.sortKey(request.putRequest().item());
  }

  @Test
  void writesRowWithSevenAttributes() {
    ParkedRow row = row(KEY, "delay-3-17#ab");
    store.put(List.of(row));
    BatchWriteItemRequest request = dynamo.last(BatchWriteItemRequest.class);
    assertThat(request.requestItems()).containsOnlyKeys("parked");
    assertThat(request.returnConsumedCapacity()).isEqualTo(ReturnConsumedCapacity.TOTAL);
    assertThat(TableCall.entriesOf(request).getFirst().putRequest().item())
        .containsOnly(
            Map.entry("pk", AttributeValue.fromS("1780315200#3")),
            Map.entry("sk", AttributeValue.fromS("delay-3-17#ab")),
            Map.entry("due", AttributeValue.fromN("1780315200250")),
            Map.entry("count", AttributeValue.fromN("7")),
            Map.entry("bundle", AttributeValue.fromB(SdkBytes.fromByteArray(row.bundle().bytes()))),
            Map.entry("expiresAt", AttributeValue.fromN("1780920000")),
            Map.entry("stamp", AttributeValue.fromN("-42")));
  }

  /** The keys of the first two rows would be equal if concatenated. */
  @Test
  void matchesUnprocessedItemsByBothKeys() {
    List<ParkedRow> rows =
        List.of(
            row(new RowPartitionKey(KEY.second(), 1), "23"),
            row(new RowPartitionKey(KEY.second(), 12), "3"),
            row(new RowPartitionKey(KEY.second(), 1), "3"));
    failNextEntries(1);
    assertThat(store.put(rows))
        .satisfiesExactly(
            first -> assertThat(first).isEqualTo(SendOutcome.ACKNOWLEDGED),
            second -> assertThat(second).isInstanceOf(SendOutcome.Retriable.class),
            third -> assertThat(third).isEqualTo(SendOutcome.ACKNOWLEDGED));
  }

  /** DynamoDB rejects a whole batch that repeats a key. */
  @Test
  void writesDuplicateKeysOneByOne() {
    assertThat(store.put(List.of(row(KEY, "1"), row(KEY, "1"))))
        .containsExactly(SendOutcome.ACKNOWLEDGED, SendOutcome.ACKNOWLEDGED);
    assertThat(requestedEntries()).containsExactly(List.of(1, 1), List.of(1), List.of(1));
  }

  @Test
  void countsUnitsAndThrottles() {
    call(12);
    assertThat(sum(MeterNames.DYNAMODB_CALLS)).isEqualTo(1);
    assertThat(sum(MeterNames.DYNAMODB_WRITE_UNITS)).isEqualTo(12);
    assertThat(sum(MeterNames.DYNAMODB_THROTTLES)).isZero();
    failNextEntries(0, 1);
    call(3);
    assertThat(sum(MeterNames.DYNAMODB_THROTTLES)).isEqualTo(2);
    failNext(error(400, "ProvisionedThroughputExceededException"));
    call(3);
    assertThat(sum(MeterNames.DYNAMODB_THROTTLES)).isEqualTo(3);
    failNext(error(500, "InternalServerError"));
    call(3);
    assertThat(sum(MeterNames.DYNAMODB_THROTTLES)).isEqualTo(3);
    assertThat(sum(MeterNames.DYNAMODB_CALLS)).isEqualTo(4);
    assertThat(sum(MeterNames.DYNAMODB_FAILURES)).isEqualTo(4);
  }
}
