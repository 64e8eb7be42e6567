package io.delayline.adapter.aws.dynamodb;

import io.delayline.feature.requests.marker.MarkerPack;
import io.delayline.testkit.table.ItemKey;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BatchWriteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.DeleteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbRequest;
import software.amazon.awssdk.services.dynamodb.model.ExecuteStatementRequest;
import software.amazon.awssdk.services.dynamodb.model.GetItemRequest;
import software.amazon.awssdk.services.dynamodb.model.PutItemRequest;
import software.amazon.awssdk.services.dynamodb.model.QueryRequest;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemRequest;
import software.amazon.awssdk.services.dynamodb.model.WriteRequest;

/** The kinds of request that tests count and fail, derived from each request's action and key. */
public enum TableCall {
  PUT_ROWS,
  DELETE_ROWS,
  ROLL_BACK_ROW,
  READ_ROWS,
  PUT_CHUNK,
  READ_CHUNK,
  DELETE_CHUNK,
  READ_FRONTIER,
  CREATE_FRONTIER,
  /** Also raises the number of shards. */
  RAISE_FRONTIER,
  READ_CURSOR,
  READ_CURSORS,
  CREATE_CURSOR,
  MOVE_CURSOR,
  DELETE_CHECKPOINT,
  PUT_MARKER,
  DECIDE_MARKER,
  /** Reads one marker or pack, after a write to it has failed its condition. */
  READ_DECISION,
  /** Reads the markers and packs of a due second. */
  READ_MARKERS,
  READ_LOG,
  READ_WINDOW,
  PUT_PACKS,
  DECIDE_PACK,
  DELETE_PACKS,
  READ_WATERMARK,
  RAISE_WATERMARK,
  READ_TOPIC_LOGS,
  PUT_TOPIC_LOG,
  /** Any write to the id index, the list of series or a definition. */
  PUT_INDEX_ENTRY,
  READ_INDEX,
  /** Reads the list of series or a definition. */
  READ_SERIES,
  ADD_BACKLOG,
  READ_BACKLOG,
  READ_PURGES,
  WRITE_PURGES,
  READ_JOURNAL,
  WRITE_JOURNAL,
  /** Scans or describes the table. */
  READ_TABLE;

  private enum Action {
    GET,
    QUERY,
    PUT,
    UPDATE,
    DELETE,
    BATCH_DELETE;

    boolean reads() {
      return this == GET || this == QUERY;
    }
  }

  public static TableCall of(DynamoDbRequest request) {
    return switch (request) {
      case GetItemRequest get -> of(Action.GET, ItemKey.of(get.key()));
      case QueryRequest query -> of(Action.QUERY, prefixOf(query));
      case PutItemRequest put -> ofPut(put);
      case UpdateItemRequest update -> of(Action.UPDATE, ItemKey.of(update.key()));
      case DeleteItemRequest delete -> of(Action.DELETE, ItemKey.of(delete.key()));
      case BatchWriteItemRequest batch -> ofEntry(entriesOf(batch).getFirst());
      case ExecuteStatementRequest _ -> READ_INDEX;
      default -> READ_TABLE;
    };
  }

  public static List<WriteRequest> entriesOf(BatchWriteItemRequest batch) {
    return batch.requestItems().values().iterator().next();
  }

  /** Returns the partition key of a query, and the prefix of its sort keys if it has one. */
  public static ItemKey prefixOf(QueryRequest query) {
    Map<String, AttributeValue> values = query.expressionAttributeValues();
    return new ItemKey(
        Objects.requireNonNull(values.get(":pk")).s(),
        values.getOrDefault(":sk", TableAttributes.text("")).s());
  }

  private static TableCall ofPut(PutItemRequest put) {
    TableCall call = of(Action.PUT, ItemKey.of(put.item()));
    return call == CREATE_CURSOR && put.hasExpressionAttributeValues() ? MOVE_CURSOR : call;
  }

  private static TableCall ofEntry(WriteRequest entry) {
    return entry.putRequest() == null
        ? of(Action.BATCH_DELETE, ItemKey.of(entry.deleteRequest().key()))
        : of(Action.PUT, ItemKey.of(entry.putRequest().item()));
  }

  private static TableCall of(Action action, ItemKey key) {
    return switch (ItemKind.of(key.partition())) {
      case ROWS -> ofRow(action);
      case CHUNKS -> ofChunk(action);
      case MARKERS -> ofMarker(action, key);
      case CONTROL -> ofControl(action, key.sort());
      case INDEX -> ofIndex(action, key);
      case PURGES -> action.reads() ? READ_PURGES : WRITE_PURGES;
      case BACKLOG -> action.reads() ? READ_BACKLOG : ADD_BACKLOG;
      case JOURNAL -> action.reads() ? READ_JOURNAL : WRITE_JOURNAL;
    };
  }

  private static TableCall ofRow(Action action) {
    return switch (action) {
      case GET, QUERY -> READ_ROWS;
      case PUT, UPDATE -> PUT_ROWS;
      case DELETE -> ROLL_BACK_ROW;
      case BATCH_DELETE -> DELETE_ROWS;
    };
  }

  private static TableCall ofChunk(Action action) {
    return action.reads() ? READ_CHUNK : action == Action.PUT ? PUT_CHUNK : DELETE_CHUNK;
  }

  private static TableCall ofIndex(Action action, ItemKey key) {
    boolean isEntry = key.partition().startsWith(TableAttributes.ID_INDEX);
    return !action.reads() ? PUT_INDEX_ENTRY : isEntry ? READ_INDEX : READ_SERIES;
  }

  private static TableCall ofMarker(Action action, ItemKey key) {
    boolean inSecond = key.partition().startsWith("cancel#");
    boolean isPack = !inSecond || key.sort().startsWith(MarkerPack.SORT_KEY_PREFIX);
    return switch (action) {
      case GET -> READ_DECISION;
      case QUERY ->
          inSecond
              ? READ_MARKERS
              : key.partition().startsWith("cancellog") ? READ_LOG : READ_WINDOW;
      case PUT -> isPack ? PUT_PACKS : PUT_MARKER;
      case UPDATE -> isPack ? DECIDE_PACK : DECIDE_MARKER;
      case DELETE, BATCH_DELETE -> DELETE_PACKS;
    };
  }

  private static TableCall ofControl(Action action, String sortKey) {
    if (sortKey.equals(TableAttributes.CANCEL_WATERMARK)) {
      return action.reads() ? READ_WATERMARK : RAISE_WATERMARK;
    }
    if (sortKey.startsWith(TableAttributes.LOG)) {
      return action.reads() ? READ_TOPIC_LOGS : PUT_TOPIC_LOG;
    }
    boolean isFrontier = sortKey.equals(TableAttributes.FRONTIER);
    return switch (action) {
      case GET -> isFrontier ? READ_FRONTIER : READ_CURSOR;
      case QUERY -> READ_CURSORS;
      case PUT -> isFrontier ? CREATE_FRONTIER : CREATE_CURSOR;
      case UPDATE -> RAISE_FRONTIER;
      case DELETE, BATCH_DELETE -> DELETE_CHECKPOINT;
    };
  }
}
