package io.delayline.adapter.aws.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.delayline.adapter.aws.AwsErrors;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.payload.ChunkStore;
import io.delayline.relay.payload.ChunkStore.Chunk;
import io.delayline.relay.payload.ChunkStore.ChunkKey;
import io.delayline.runtime.MeterNames;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ConsumedCapacity;
import software.amazon.awssdk.services.dynamodb.model.DeleteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.PutItemRequest;
import software.amazon.awssdk.services.dynamodb.model.PutItemResponse;
import software.amazon.awssdk.services.dynamodb.model.QueryRequest;
import software.amazon.awssdk.services.dynamodb.model.QueryResponse;

class DynamoChunkStoreTest {
  private static final ChunkKey KEY = new ChunkKey("ab", 2);
  private static final AttributeValue PK = AttributeValue.fromS("chunk#ab#2");
  private static final AttributeValue SK = AttributeValue.fromS("chunk");
  private static final AttributeValue BYTES =
      AttributeValue.fromB(SdkBytes.fromByteArray(new byte[] {1, 2}));
  private static final Chunk CHUNK =
      new Chunk(KEY, new byte[] {1, 2}, Instant.ofEpochSecond(1_780_315_200L));

  private final StubDynamo dynamo = new StubDynamo();
  private final DynamoChunkStore store = new DynamoChunkStore(dynamo.caller());
  private final ChunkStore retrying = dynamo.storesWithRetries().chunkStore();

  @Test
  void writesChunkWithOwnPartitionKeyAndTtl() {
    dynamo.then(
        PutItemResponse.builder()
            .consumedCapacity(ConsumedCapacity.builder().capacityUnits(3.0).build())
            .build());
    assertThat(store.put(CHUNK)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(dynamo.last(PutItemRequest.class).item())
        .isEqualTo(
            Map.of(
                "pk",
                PK,
                "sk",
                SK,
                "chunk",
                BYTES,
                "expiresAt",
                AttributeValue.fromN("1780315200")));
    assertThat(dynamo.registry.get(MeterNames.DYNAMODB_WRITE_UNITS).counter().count()).isEqualTo(3);
  }

  @Test
  void retriesPutsAndDeletesUpToTheLimit() {
    dynamo.fail(AwsErrors.timedOut()).fail(StubDynamo.error(400, "ThrottlingException"));
    assertThat(retrying.put(CHUNK)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    Collections.nCopies(12, AwsErrors.timedOut()).forEach(dynamo::fail);
    assertThat(retrying.delete(KEY)).isInstanceOf(SendOutcome.Retriable.class);
    assertThat(dynamo.requests).hasSize(3 + 12);
    assertThat(dynamo.last(DeleteItemRequest.class).key()).isEqualTo(Map.of("pk", PK, "sk", SK));
  }

  @Test
  void readsConsistently() {
    dynamo.thenItems(List.of(Map.of("chunk", BYTES)));
    assertThat(store.read(KEY)).hasValue(new byte[] {1, 2});
    QueryRequest request = dynamo.last(QueryRequest.class);
    assertThat(request.consistentRead()).isTrue();
    assertThat(request.expressionAttributeValues()).isEqualTo(Map.of(":pk", PK));
    assertThat(store.read(KEY)).as("an empty page").isEmpty();
  }

  /** Mistaking a truncated response for a deleted chunk would lose the record. */
  @Test
  void doesNotMistakeFailedReadForMissingChunk() {
    dynamo.then(QueryResponse.builder().build());
    assertThatExceptionOfType(ServiceUnavailableException.class).isThrownBy(() -> store.read(KEY));
    dynamo.fail(AwsErrors.timedOut());
    assertThatExceptionOfType(ServiceUnavailableException.class).isThrownBy(() -> store.read(KEY));
  }

  @Test
  void doesNotMistakeMalformedItemForMissingChunk() {
    dynamo.thenItems(List.of(Map.of("pk", PK)));
    assertThat(store.read(KEY)).hasValue(new byte[0]);
  }
}
