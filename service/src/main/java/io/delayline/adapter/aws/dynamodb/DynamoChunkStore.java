package io.delayline.adapter.aws.dynamodb;

import io.delayline.adapter.aws.AwsAction;
import io.delayline.model.SendOutcome;
import io.delayline.relay.payload.ChunkStore;
import io.delayline.runtime.CallPurpose;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.enhanced.dynamodb.DynamoDbTable;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ReturnConsumedCapacity;

/**
 * Stores payload chunks in DynamoDB. Each chunk has its own partition key, to spread the load, and
 * its own call, because a batch of several megabytes could exceed the call timeout. Thread-safe.
 */
final class DynamoChunkStore implements ChunkStore {
  private static final AwsAction PUT = DynamoAction.PUT.withPurpose(CallPurpose.DRAIN);
  private static final AwsAction DELETE = DynamoAction.DELETE.withPurpose(CallPurpose.DRAIN);

  private final DynamoDbTable<ChunkItem> chunks;
  private final DynamoCaller calls;

  DynamoChunkStore(DynamoCaller calls) {
    this.chunks = calls.bind(ChunkItem.SCHEMA);
    this.calls = calls;
  }

  @Override
  public SendOutcome put(Chunk chunk) {
    ChunkItem item = ChunkItem.of(chunk);
    return calls.tryWrite(
        PUT,
        () ->
            chunks
                .putItemWithResponse(request ->
                    request.item(item).returnConsumedCapacity(ReturnConsumedCapacity.TOTAL))
                .consumedCapacity());
  }

  /** Uses Query, because a truncated GetItem response would look like a missing chunk. */
  @Override
  public Optional<byte[]> read(ChunkKey key) {
    var query = DynamoCaller.partitionQuery(ChunkItem.partitionKey(key));
    List<Map<String, AttributeValue>> items = new ArrayList<>();
    calls.forEachItem(CallPurpose.DRAIN, query, items::add);
    return items.stream()
        .findFirst()
        .map(item -> AbstractKeyedItem.read(ChunkItem.SCHEMA, item).bytes());
  }

  @Override
  public SendOutcome delete(ChunkKey key) {
    return calls.tryWrite(
        DELETE,
        () ->
            chunks
                .deleteItemWithResponse(request ->
                    request
                        .key(ChunkItem.key(key))
                        .returnConsumedCapacity(ReturnConsumedCapacity.TOTAL))
                .consumedCapacity());
  }
}
