package io.delayline.adapter.aws.dynamodb;

import io.delayline.adapter.aws.AwsAction;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexRange;
import io.delayline.feature.requests.series.SeriesContinuation;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.resilience.CallRetrier;
import io.delayline.runtime.CallPurpose;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import software.amazon.awssdk.enhanced.dynamodb.DynamoDbTable;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.QueryRequest;
import software.amazon.awssdk.services.dynamodb.model.QueryResponse;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemRequest;

/** Stores the id index in DynamoDB. Thread-safe. */
class DynamoIdIndexStore implements SeriesStore {
  private static final AwsAction PUT = DynamoAction.PUT.withPurpose(CallPurpose.INDEX);
  private static final AwsAction PUT_ALL = DynamoAction.BATCH_WRITE.withPurpose(CallPurpose.INDEX);
  private static final AwsAction GET = DynamoAction.GET.withPurpose(CallPurpose.INDEX);
  private static final AwsAction UPDATE = DynamoAction.UPDATE.withPurpose(CallPurpose.INDEX);
  private static final AwsAction DELETE = DynamoAction.DELETE.withPurpose(CallPurpose.INDEX);
  private static final AwsAction QUERY = DynamoAction.QUERY.withPurpose(CallPurpose.INDEX);

  private final DynamoDbTable<IdIndexItem> items;
  private final DynamoDbTable<DefinitionItem> definitions;
  private final DynamoCaller calls;
  private final MultiPartitionReader partitions;
  private volatile boolean markedInUse;

  DynamoIdIndexStore(DynamoCaller calls) {
    this.items = calls.bind(IdIndexItem.SCHEMA);
    this.definitions = calls.bind(DefinitionItem.SCHEMA);
    this.calls = calls;
    this.partitions = new MultiPartitionReader(calls, calls.host().nanos());
  }

  @Override
  public void put(IndexEntry entry, Instant expiresAt) {
    IdIndexItem item = IdIndexItem.of(entry, expiresAt);
    if (!entry.isSeries()) {
      calls.put(PUT, items, item, /* condition= */ null);
      return;
    }
    calls.put(PUT, items, IdIndexItem.listing(entry), /* condition= */ null);
    if (!calls.put(PUT, items, item, WriteConditions.ABSENT)
        && state(entry).filter(state -> state.needsSweep(state.endsAt())).isEmpty()) {
      calls.delete(DELETE, SeriesList.key(entry));
    }
  }

  @Override
  public List<SendOutcome> putAll(List<ExpiringEntry> entries) {
    return calls.putAll(
        PUT_ALL,
        entries.stream()
            .map(each -> IdIndexItem.of(each.entry(), each.expiresAt()))
            .map(item -> IdIndexItem.SCHEMA.itemToMap(item, /* ignoreNulls= */ true))
            .toList());
  }

  @Override
  public List<IndexEntry> entriesOf(IndexKey key, int limit) {
    var query = DynamoCaller.partitionQuery(IdIndexItem.partitionKey(key)).scanIndexForward(false);
    return read(query, limit, item -> item.toEntry(key));
  }

  @Override
  public Optional<List<IndexEntry>> entriesOfAll(List<IndexKey> keys, int limit) {
    Map<String, IndexKey> ids = new HashMap<>();
    keys.forEach(key -> ids.put(IdIndexItem.partitionKey(key), key));
    return partitions.read(
        ids.keySet(),
        limit,
        attributes -> {
          IdIndexItem item = AbstractKeyedItem.read(IdIndexItem.SCHEMA, attributes);
          return Optional.ofNullable(ids.get(item.partitionKey)).flatMap(item::toEntry);
        });
  }

  @Override
  public Optional<IndexEntry> earliest(IndexRange range) {
    return entries(range, 1, /* ascending= */ true).stream().findFirst();
  }

  @Override
  public List<IndexEntry> latest(IndexRange range, int limit) {
    return entries(range, limit, /* ascending= */ false);
  }

  @Override
  public Optional<SeriesState> claim(
      IndexEntry definition, Instant due, String token, Instant now) {
    return update(definition, ClaimUpdate.of(due, token, now));
  }

  @Override
  public Optional<SeriesState> end(IndexEntry definition, Instant endsAt, Instant expiresAt) {
    Optional<SeriesState> ended = lowerEnd(definition, endsAt, expiresAt);
    unlist(definition);
    return ended;
  }

  @Override
  public Optional<SeriesState> stop(IndexEntry definition, Instant endsAt, Instant expiresAt) {
    Optional<SeriesState> stopped = lowerEnd(definition, endsAt, expiresAt);
    if (stopped.filter(state -> state.needsSweep(endsAt)).isEmpty()) {
      unlist(definition);
    }
    return stopped;
  }

  private Optional<SeriesState> lowerEnd(IndexEntry definition, Instant endsAt, Instant expiresAt) {
    return update(
            definition,
            UpdateItemRequest.builder()
                .updateExpression("SET #ends = :ends, #expires = :expires")
                .conditionExpression("#ends > :ends")
                .expressionAttributeNames(
                    Map.of(
                        "#ends", TableAttributes.ENDS_AT, "#expires", TableAttributes.EXPIRES_AT))
                .expressionAttributeValues(
                    Map.of(
                        ":ends",
                        millis(endsAt),
                        ":expires",
                        TableAttributes.number(expiresAt.getEpochSecond()))))
        .or(() -> state(definition));
  }

  /** Deletes the list item last, so that the sweep repeats both deletes after a failure. */
  private void unlist(IndexEntry definition) {
    calls.delete(DELETE, DefinitionItem.key(definition));
    calls.delete(DELETE, SeriesList.key(definition));
  }

  @Override
  public void startAfter(IndexEntry definition, Instant due) {
    calls.update(
        UPDATE,
        UpdateItemRequest.builder()
            .key(IdIndexItem.key(definition))
            .updateExpression("SET #start = :due")
            .conditionExpression("attribute_exists(#ends)")
            .expressionAttributeNames(
                Map.of("#start", TableAttributes.STARTS_AFTER, "#ends", TableAttributes.ENDS_AT))
            .expressionAttributeValues(Map.of(":due", millis(due))));
  }

  @Override
  public List<SeriesState> states(IndexRange range, int limit) {
    return read(query(range, /* ascending= */ false), limit, Optional::of).stream()
        .flatMap(item -> item.toState(range.key()).stream())
        .toList();
  }

  /**
   * Retries each shard's query separately, so that one throttled query does not discard the results
   * of the earlier shards.
   */
  @Override
  public List<IndexEntry> list(Optional<String> topic, Optional<IndexEntry> after, int limit) {
    return SeriesList.PARTITION_KEYS.stream()
        .flatMap(shard ->
            new CallRetrier(calls.host(), CallRetrier.Policy.EXTENDED)
                    .get(() -> read(listQuery(shard, topic, after), limit, IdIndexItem::toListed))
                    .stream())
        .sorted(SeriesList.ORDER)
        .limit(limit)
        .toList();
  }

  @Override
  public List<IndexEntry> listShard(int shard, Optional<IndexEntry> after, int limit) {
    var query = listQuery(SeriesList.PARTITION_KEYS.get(shard), Optional.empty(), after);
    return read(query.consistentRead(false), limit, IdIndexItem::toListed);
  }

  private static QueryRequest.Builder listQuery(
      String shard, Optional<String> topic, Optional<IndexEntry> after) {
    QueryRequest.Builder query =
        topic
            .map(name -> DynamoCaller.prefixQuery(shard, name + "#"))
            .orElseGet(() -> DynamoCaller.partitionQuery(shard));
    after.ifPresent(
        last -> query.exclusiveStartKey(TableAttributes.key(shard, SeriesList.sortKey(last))));
    return query;
  }

  /** Writes the item and then the entry. {@link #end} does the reverse, so one of them deletes. */
  @Override
  public Optional<SeriesState> putDefinition(DelayedMessage occurrence) {
    if (!markedInUse) {
      calls.put(
          PUT,
          definitions,
          AbstractKeyedItem.read(DefinitionItem.SCHEMA, DefinitionItem.IN_USE),
          /* condition= */ null);
      markedInUse = true;
    }
    IndexEntry definition = SeriesStore.entryOf(occurrence);
    calls.put(PUT, definitions, DefinitionItem.of(occurrence), /* condition= */ null);
    UpdateItemRequest.Builder markStored =
        UpdateItemRequest.builder()
            .key(IdIndexItem.key(definition))
            .updateExpression("SET #stored = :one")
            .conditionExpression("#ends = :open")
            .expressionAttributeNames(
                Map.of("#stored", TableAttributes.STORED, "#ends", TableAttributes.ENDS_AT))
            .expressionAttributeValues(
                Map.of(":one", TableAttributes.number(1), ":open", millis(SeriesState.OPEN)));
    Optional<Map<String, AttributeValue>> updated = calls.updateAndGet(UPDATE, markStored);
    if (updated.isEmpty()) {
      calls.delete(DELETE, DefinitionItem.key(definition));
    }
    return updated.flatMap(item -> toState(definition, item));
  }

  @Override
  public Optional<DelayedMessage> definition(IndexEntry definition) {
    Map<String, AttributeValue> item = calls.get(GET, DefinitionItem.key(definition)).item();
    return AbstractKeyedItem.read(DefinitionItem.SCHEMA, item).toOccurrence();
  }

  @Override
  public boolean hasStoredDefinitions() {
    return !calls.get(GET, DefinitionItem.IN_USE).item().isEmpty();
  }

  /** The token cannot change while the claimed time stays, so the condition covers it. */
  @Override
  public boolean markContinued(SeriesState seen, Instant now) {
    Map<String, AttributeValue> key = IdIndexItem.key(seen.definition());
    Map<String, AttributeValue> item = calls.get(GET, key).item();
    if (toState(seen.definition(), item).filter(seen::equals).isEmpty()) {
      return false;
    }
    SeriesContinuation next =
        seen.continuation()
            .continued(
                now, Optional.ofNullable(item.get(TableAttributes.TOKEN)).map(AttributeValue::s));
    return calls.update(
        UPDATE,
        UpdateItemRequest.builder()
            .key(key)
            .updateExpression("SET #at = :now, #kept = :kept")
            .conditionExpression(
                "#claimed = :claimed AND #ends = :ends AND (attribute_not_exists(#at) OR #at ="
                    + " :seen)")
            .expressionAttributeNames(
                Map.of(
                    "#at",
                    TableAttributes.CONTINUED_AT,
                    "#kept",
                    TableAttributes.KEPT,
                    "#claimed",
                    TableAttributes.CLAIMED,
                    "#ends",
                    TableAttributes.ENDS_AT))
            .expressionAttributeValues(
                Map.of(
                    ":now", millis(now),
                    ":kept", TableAttributes.text(String.join(" ", next.keptTokens())),
                    ":claimed", millis(seen.claimed()),
                    ":ends", millis(seen.endsAt()),
                    ":seen", millis(seen.continuation().continuedAt()))));
  }

  /** Mistaking a truncated response for a failed condition would end the series. */
  private Optional<SeriesState> update(IndexEntry definition, UpdateItemRequest.Builder request) {
    return calls
        .updateAndGet(UPDATE, request.key(IdIndexItem.key(definition)))
        .map(item ->
            toState(definition, item)
                .orElseThrow(() ->
                    new ServiceUnavailableException(
                        "UpdateItem returned an incomplete index entry of a series. The call is"
                            + " retried.")));
  }

  @Override
  public Optional<String> token(IndexEntry definition) {
    return Optional.ofNullable(
            calls.get(GET, IdIndexItem.key(definition)).item().get(TableAttributes.TOKEN))
        .map(AttributeValue::s);
  }

  @Override
  public Optional<SeriesState> state(IndexEntry definition) {
    return toState(definition, calls.get(GET, IdIndexItem.key(definition)).item());
  }

  private static Optional<SeriesState> toState(
      IndexEntry definition, Map<String, AttributeValue> item) {
    return AbstractKeyedItem.read(IdIndexItem.SCHEMA, item).toState(definition.key());
  }

  private static AttributeValue millis(Instant time) {
    return TableAttributes.number(time.toEpochMilli());
  }

  private List<IndexEntry> entries(IndexRange range, int limit, boolean ascending) {
    return read(query(range, ascending), limit, item -> item.toEntry(range.key()));
  }

  private static QueryRequest.Builder query(IndexRange range, boolean ascending) {
    return QueryRequest.builder()
        .consistentRead(true)
        .scanIndexForward(ascending)
        .keyConditionExpression("#pk = :pk AND #sk BETWEEN :lowest AND :highest")
        .expressionAttributeNames(Map.of("#pk", TableAttributes.PK, "#sk", TableAttributes.SK))
        .expressionAttributeValues(
            Map.of(
                ":pk", TableAttributes.text(IdIndexItem.partitionKey(range.key())),
                ":lowest", TableAttributes.text(IdIndexItem.lowestSortKey(range)),
                ":highest", TableAttributes.text(IdIndexItem.highestSortKey(range))));
  }

  /** Skips malformed items, for which the mapper returns empty. */
  private <T> List<T> read(
      QueryRequest.Builder query, int limit, Function<IdIndexItem, Optional<T>> mapper) {
    List<T> found = new ArrayList<>();
    Map<String, AttributeValue> after = Map.of();
    do {
      query.limit(limit - found.size());
      QueryResponse page = calls.retryUnlessFirstPage(after, () -> calls.page(QUERY, query));
      page.items()
          .forEach(item ->
              mapper.apply(AbstractKeyedItem.read(IdIndexItem.SCHEMA, item)).ifPresent(found::add));
      after = page.lastEvaluatedKey();
      query.exclusiveStartKey(after);
    } while (!after.isEmpty() && found.size() < limit);
    return found;
  }
}
