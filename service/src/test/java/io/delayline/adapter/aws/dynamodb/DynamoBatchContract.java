package io.delayline.adapter.aws.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.BatchCallContract;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SendOutcome;
import io.delayline.relay.park.RowKey;
import io.delayline.runtime.MeterNames;
import io.micrometer.core.instrument.Counter;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.dynamodb.model.BatchWriteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.BatchWriteItemResponse;
import software.amazon.awssdk.services.dynamodb.model.WriteRequest;

/** The behaviour common to DynamoDB batch puts and deletes. */
abstract class DynamoBatchContract extends BatchCallContract {
  static final RowPartitionKey KEY = new RowPartitionKey(1_780_315_200L, 3);

  final StubDynamo dynamo = new StubDynamo();
  final DynamoParkedStore store = new DynamoParkedStore(dynamo.caller());

  abstract String sortKey(WriteRequest request);

  @Override
  protected void failNext(RuntimeException failure) {
    dynamo.fail(failure);
  }

  @Override
  protected void failNextEntries(int... indexes) {
    dynamo.then(request -> {
      List<WriteRequest> entries = TableCall.entriesOf((BatchWriteItemRequest) request);
      List<WriteRequest> left = Arrays.stream(indexes).mapToObj(entries::get).toList();
      return BatchWriteItemResponse.builder()
          .unprocessedItems(left.isEmpty() ? Map.of() : Map.of("parked", left))
          .build();
    });
  }

  @Test
  protected void ignoresUnprocessedItemsThatWereNotRequested() {
    WriteRequest unknown =
        WriteRequest.builder()
            .deleteRequest(
                delete -> delete.key(ParkedRowItemMapper.key(new RowKey(KEY, "unknown"))))
            .build();
    dynamo.then(
        BatchWriteItemResponse.builder()
            .unprocessedItems(Map.of("parked", List.of(unknown), "another", List.of(unknown)))
            .build());
    assertThat(call(2)).containsExactly(SendOutcome.ACKNOWLEDGED, SendOutcome.ACKNOWLEDGED);
    assertThat(requestedEntries()).hasSize(1);
  }

  /** A complete response has UnprocessedItems even when it is empty. */
  @Test
  protected void truncatedResponseHasUnknownOutcome() {
    dynamo.then(BatchWriteItemResponse.builder().build());
    assertThat(call(2)).hasSize(2).allSatisfy(outcome -> assertRetriable(outcome, true));
    assertThat(requestedEntries()).hasSize(1);
  }

  @Override
  protected List<List<Integer>> requestedEntries() {
    return dynamo.requests.stream()
        .map(request ->
            TableCall.entriesOf((BatchWriteItemRequest) request).stream()
                .map(this::sortKey)
                .map(Integer::valueOf)
                .toList())
        .toList();
  }

  @Override
  protected RuntimeException error(int status, String code) {
    return StubDynamo.error(status, code);
  }

  @Override
  protected String permanentErrorCode() {
    return "ValidationException";
  }

  @Override
  protected double failures() {
    return sum(MeterNames.DYNAMODB_FAILURES);
  }

  double sum(String meter) {
    return dynamo.registry.find(meter).tag("action", "BatchWriteItem").counters().stream()
        .mapToDouble(Counter::count)
        .sum();
  }
}
