package io.delayline.testkit.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BatchWriteItemResponse;
import software.amazon.awssdk.services.dynamodb.model.DeleteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.DeleteItemResponse;
import software.amazon.awssdk.services.dynamodb.model.PutItemRequest;
import software.amazon.awssdk.services.dynamodb.model.PutItemResponse;
import software.amazon.awssdk.services.dynamodb.model.ReturnValue;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemRequest;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemResponse;
import software.amazon.awssdk.services.dynamodb.model.WriteRequest;

/** Answers the requests that write items. The caller holds the lock of the items. */
record TableWrites(TableItems items, TableBehavior behavior) {
  private static final int UNIT_BYTES = 1_024;

  /** At 400 KB an item, a batch cannot reach its limit of 16 MB. */
  private static final int MAX_BATCH_ITEMS = 25;

  /** A put, or a delete if the item is null. */
  private record Write(ItemKey key, @Nullable TableItem item) {
    static Write put(Map<String, AttributeValue> attributes) {
      TableItem item = TableItem.of(attributes);
      return new Write(item.key(), item);
    }

    static Write delete(Map<String, AttributeValue> key) {
      return new Write(ItemKey.exactly(key), null);
    }

    static Write of(WriteRequest entry) {
      return entry.putRequest() == null
          ? delete(entry.deleteRequest().key())
          : put(entry.putRequest().item());
    }
  }

  PutItemResponse put(PutItemRequest request) {
    checkReturnValues(request.returnValues(), ReturnValue.NONE);
    var reader =
        new ExpressionReader(
            request.expressionAttributeNames(), request.expressionAttributeValues());
    Write write = Write.put(request.item());
    admit(write.key(), reader, request.conditionExpression());
    return PutItemResponse.builder().consumedCapacity(TableReads.capacity(apply(write))).build();
  }

  DeleteItemResponse delete(DeleteItemRequest request) {
    checkReturnValues(request.returnValues(), ReturnValue.ALL_OLD);
    var reader =
        new ExpressionReader(
            request.expressionAttributeNames(), request.expressionAttributeValues());
    Write write = Write.delete(request.key());
    admit(write.key(), reader, request.conditionExpression());
    var old = items.get(write.key()).map(TableItem::attributes).orElse(null);
    return DeleteItemResponse.builder()
        .consumedCapacity(TableReads.capacity(apply(write)))
        .attributes(request.returnValues() == null ? null : old)
        .build();
  }

  UpdateItemResponse update(UpdateItemRequest request) {
    checkReturnValues(request.returnValues(), ReturnValue.ALL_NEW);
    var reader =
        new ExpressionReader(
            request.expressionAttributeNames(), request.expressionAttributeValues());
    ItemUpdate update = reader.parse(request.updateExpression(), ItemUpdate::parse);
    ItemKey key = ItemKey.exactly(request.key());
    admit(key, reader, request.conditionExpression());
    var updated = update.applyTo(items.get(key).map(TableItem::attributes).orElse(request.key()));
    return UpdateItemResponse.builder()
        .consumedCapacity(TableReads.capacity(apply(Write.put(updated))))
        .attributes(request.returnValues() == null ? null : updated)
        .build();
  }

  private static void checkReturnValues(@Nullable ReturnValue requested, ReturnValue supported) {
    if (requested != null && requested != supported) {
      throw TableErrors.unsupported("ReturnValues " + requested);
    }
  }

  /** One invalid entry fails the whole batch. A batch is throttled only if all entries are. */
  BatchWriteItemResponse writeAll(List<WriteRequest> entries) {
    List<Write> writes = entries.stream().map(Write::of).toList();
    if (writes.isEmpty() || writes.size() > MAX_BATCH_ITEMS) {
      throw TableErrors.invalid("a batch must have 1 to 25 entries");
    }
    if (writes.stream().map(Write::key).distinct().count() < writes.size()) {
      throw TableErrors.invalid(TableErrors.REPEATED_KEY);
    }
    List<WriteRequest> unprocessed = new ArrayList<>();
    double units = 0;
    for (int i = 0; i < writes.size(); i++) {
      if (behavior.admitsWrite(writes.get(i).key().partition())) {
        units += apply(writes.get(i));
      } else {
        unprocessed.add(entries.get(i));
      }
    }
    if (unprocessed.size() == entries.size()) {
      throw TableErrors.throttled();
    }
    return BatchWriteItemResponse.builder()
        .unprocessedItems(
            unprocessed.isEmpty() ? Map.of() : Map.of(items.name(), unprocessed.reversed()))
        .consumedCapacity(TableReads.capacity(units))
        .build();
  }

  /** Throws unless the write is valid, has capacity, and meets its condition. */
  private void admit(ItemKey key, ExpressionReader reader, @Nullable String expression) {
    ItemCondition condition =
        expression == null ? _ -> true : reader.parse(expression, ItemCondition::parse);
    reader.checkAllPlaceholdersUsed();
    if (!behavior.admitsWrite(key.partition())) {
      throw TableErrors.throttled();
    }
    if (!condition.holds(items.get(key).map(TableItem::attributes).orElse(Map.of()))) {
      charge(key, 0);
      throw TableErrors.conditionFailed();
    }
  }

  /** Returns the write units. */
  private double apply(Write write) {
    TableItem item = write.item();
    double units = charge(write.key(), item == null ? 0 : item.bytes());
    if (item == null) {
      items.remove(write.key());
    } else {
      items.put(item);
    }
    return units;
  }

  /** A write is charged for the larger of the item's sizes before and after it. */
  private double charge(ItemKey key, int newBytes) {
    int bytes = Math.max(newBytes, items.get(key).map(TableItem::bytes).orElse(0));
    double units = Math.max(1, Math.ceilDiv(bytes, UNIT_BYTES));
    behavior.chargeWrite(key.partition(), units);
    return units;
  }
}
