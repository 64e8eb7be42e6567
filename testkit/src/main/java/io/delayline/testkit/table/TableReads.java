package io.delayline.testkit.table;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ConsumedCapacity;
import software.amazon.awssdk.services.dynamodb.model.ExecuteStatementRequest;
import software.amazon.awssdk.services.dynamodb.model.ExecuteStatementResponse;
import software.amazon.awssdk.services.dynamodb.model.GetItemRequest;
import software.amazon.awssdk.services.dynamodb.model.GetItemResponse;
import software.amazon.awssdk.services.dynamodb.model.QueryRequest;
import software.amazon.awssdk.services.dynamodb.model.QueryResponse;
import software.amazon.awssdk.services.dynamodb.model.ScanRequest;
import software.amazon.awssdk.services.dynamodb.model.ScanResponse;

/** Answers the requests that read items. The caller holds the lock of the items. */
record TableReads(TableItems items, TableBehavior behavior) {
  private static final int PAGE_BYTES = 1 << 20;
  private static final int UNIT_BYTES = 4_096;

  /** The size of a page of a PartiQL statement, for which DynamoDB promises nothing. */
  private static final int STATEMENT_PAGE_ITEMS = 10;

  private static final Pattern STATEMENT =
      Pattern.compile(
          "SELECT \\* FROM \"(.+)\" WHERE pk IN \\[\\?(?:, \\?){0,49}] ORDER BY pk DESC, sk DESC");

  /** Separates the two parts of a key in a NextToken. */
  private static final String TOKEN_SEPARATOR = "\uFFFF";

  /** The items of one response, and the key after which the next page starts. */
  private record Page(List<TableItem> items, @Nullable ItemKey last) {
    List<Map<String, AttributeValue>> attributes() {
      return items.stream().map(TableItem::attributes).toList();
    }

    @Nullable Map<String, AttributeValue> lastEvaluatedKey() {
      return last == null ? null : last.attributes();
    }
  }

  GetItemResponse get(GetItemRequest request) {
    ItemKey key = ItemKey.exactly(request.key());
    TableItem item = admit(key.partition(), request.consistentRead()).get(key.sort());
    List<TableItem> found = item == null ? List.of() : List.of(item);
    return GetItemResponse.builder()
        .item(item == null ? null : item.attributes())
        .consumedCapacity(capacity(charge(key.partition(), found, request.consistentRead())))
        .build();
  }

  QueryResponse query(QueryRequest request) {
    var reader =
        new ExpressionReader(
            request.expressionAttributeNames(), request.expressionAttributeValues());
    KeyRange range = reader.parse(request.keyConditionExpression(), KeyRange::parse);
    reader.checkAllPlaceholdersUsed();
    boolean ascending = !Boolean.FALSE.equals(request.scanIndexForward());
    ItemKey start =
        request.hasExclusiveStartKey() ? ItemKey.exactly(request.exclusiveStartKey()) : null;
    Page page =
        page(
            range.select(admit(range.partition(), request.consistentRead()), ascending, start),
            request.limit(),
            start == null ? range.origin(ascending) : start);
    return QueryResponse.builder()
        .items(page.attributes())
        .lastEvaluatedKey(page.lastEvaluatedKey())
        .consumedCapacity(
            capacity(charge(range.partition(), page.items(), request.consistentRead())))
        .build();
  }

  ScanResponse scan(ScanRequest request) {
    if (!Boolean.TRUE.equals(request.consistentRead())) {
      throw TableErrors.unsupported("an eventually consistent scan");
    }
    int segments = Objects.requireNonNullElse(request.totalSegments(), 1);
    int segment = Objects.requireNonNullElse(request.segment(), 0);
    ItemKey start =
        request.hasExclusiveStartKey() ? ItemKey.exactly(request.exclusiveStartKey()) : null;
    List<TableItem> rest =
        items.select(key -> Math.floorMod(key.hashCode(), segments) == segment).stream()
            .filter(item -> start == null || TableItems.scansAfter(item.key(), start))
            .toList();
    Page page = page(rest, request.limit(), start);
    return ScanResponse.builder()
        .items(page.attributes())
        .lastEvaluatedKey(page.lastEvaluatedKey())
        .build();
  }

  /** A page is charged for each partition key that it passes, and fails if one is throttled. */
  ExecuteStatementResponse select(ExecuteStatementRequest request) {
    ItemKey start = request.nextToken() == null ? null : parseToken(request.nextToken());
    NavigableSet<String> keys = partitionKeys(request);
    keys = start == null ? keys : keys.tailSet(start.partition(), true);
    int limit =
        Math.min(
            STATEMENT_PAGE_ITEMS, Objects.requireNonNullElse(request.limit(), Integer.MAX_VALUE));
    List<TableItem> rest = new ArrayList<>();
    for (Iterator<String> each = keys.iterator(); each.hasNext() && rest.size() < limit; ) {
      String key = each.next();
      ItemKey after = start != null && start.partition().equals(key) ? start : null;
      KeyRange.all(key).select(admit(key, request.consistentRead()), false, after).stream()
          .limit(limit - rest.size())
          .forEach(rest::add);
    }
    Page page = page(rest, limit, start == null ? KeyRange.all(keys.first()).origin(false) : start);
    ItemKey last = page.last();
    double units = 0;
    for (String key : last == null ? keys : keys.headSet(last.partition(), true)) {
      var found = page.items().stream().filter(item -> item.key().partition().equals(key)).toList();
      units += charge(key, found, request.consistentRead());
    }
    return ExecuteStatementResponse.builder()
        .items(page.attributes())
        .nextToken(last == null ? null : last.partition() + TOKEN_SEPARATOR + last.sort())
        .consumedCapacity(capacity(units))
        .build();
  }

  private NavigableSet<String> partitionKeys(ExecuteStatementRequest request) {
    Matcher statement = STATEMENT.matcher(request.statement());
    if (!statement.matches()) {
      throw TableErrors.unsupported("the statement '" + request.statement() + "'");
    }
    if (!statement.group(1).equals(items.name())) {
      throw TableErrors.missingTable(statement.group(1));
    }
    if (request.statement().chars().filter(c -> c == '?').count() != request.parameters().size()) {
      throw TableErrors.invalid("the number of parameters does not match the statement");
    }
    NavigableSet<String> keys = new TreeSet<>(AttributeValues::compareText);
    request.parameters().forEach(key -> keys.add(key.s()));
    return keys.descendingSet();
  }

  private static ItemKey parseToken(String token) {
    int separator = token.lastIndexOf(TOKEN_SEPARATOR);
    return new ItemKey(token.substring(0, separator), token.substring(separator + 1));
  }

  /**
   * A page that reaches its limit has a last evaluated key, even if no item remains.
   *
   * @param start where an empty page ends; null if the page cannot be empty
   */
  private Page page(Collection<TableItem> rest, @Nullable Integer limit, @Nullable ItemKey start) {
    int maxItems = Objects.requireNonNullElse(limit, Integer.MAX_VALUE);
    if (maxItems < 1) {
      throw TableErrors.invalid("the limit must be at least 1");
    }
    List<TableItem> found = new ArrayList<>();
    boolean isFull = false;
    int bytes = 0;
    for (Iterator<TableItem> each = rest.iterator(); each.hasNext() && !isFull; ) {
      TableItem item = each.next();
      bytes += item.bytes();
      if (bytes <= PAGE_BYTES) {
        found.add(item);
      }
      isFull = bytes >= PAGE_BYTES || found.size() == maxItems;
    }
    Page full = new Page(found, isFull ? found.getLast().key() : null);
    OptionalInt size = behavior.shortPage(found.size());
    return size.isEmpty() ? full : shorten(full, size.getAsInt(), start);
  }

  private static Page shorten(Page full, int size, @Nullable ItemKey start) {
    if (size > 0) {
      return new Page(full.items().subList(0, size), full.items().get(size - 1).key());
    }
    boolean wouldSkip = !full.items().isEmpty() && full.items().getFirst().key().equals(start);
    return start == null || wouldSkip ? full : new Page(List.of(), start);
  }

  private NavigableMap<String, TableItem> admit(String partition, @Nullable Boolean consistent) {
    if (!behavior.admitsRead(partition)) {
      throw TableErrors.throttled();
    }
    return items.partition(
        partition, Boolean.TRUE.equals(consistent) ? Duration.ZERO : behavior.staleness());
  }

  private double charge(String partition, List<TableItem> found, @Nullable Boolean consistent) {
    int bytes = 0;
    for (TableItem item : found) {
      bytes += item.bytes();
    }
    double units =
        Math.max(1, Math.ceilDiv(bytes, UNIT_BYTES)) * (Boolean.TRUE.equals(consistent) ? 1 : 0.5);
    behavior.chargeRead(partition, units);
    return units;
  }

  static ConsumedCapacity capacity(double units) {
    return ConsumedCapacity.builder().capacityUnits(units).build();
  }
}
