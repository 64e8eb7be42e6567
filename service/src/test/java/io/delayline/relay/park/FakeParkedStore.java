package io.delayline.relay.park;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.model.RowPartitionKey;
import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.relay.queue.FaultScript;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An in-memory {@link ParkedStore}. A call that violates DynamoDB's limits fails the test ({@link
 * DynamoLimitAssertions}). Expired rows stay readable until {@link #deleteExpired}, because
 * DynamoDB also deletes them lazily.
 */
public final class FakeParkedStore implements ParkedStore {
  /** The calls that can be made to fail and are counted. */
  public enum ParkedStoreCall {
    PUT,
    DELETE,
    ROLL_BACK,
    READ
  }

  /** DynamoDB's page size limit. */
  private static final int PAGE_BYTES = 1024 * 1024;

  /** DynamoDB sorts text by its bytes. */
  private static final Comparator<String> BYTE_ORDER =
      Comparator.comparing(text -> text.getBytes(UTF_8), Arrays::compareUnsigned);

  private record FakeRowItem(StoredItem stored, int bytes, Instant expiresAt, long stamp) {}

  private final InstantSource clock;
  private final Map<RowPartitionKey, NavigableMap<String, FakeRowItem>> items = new HashMap<>();
  private final FaultScript<ParkedStoreCall> script = new FaultScript<>();
  private int pageRows = Integer.MAX_VALUE;
  private int rowsRead;

  public FakeParkedStore(InstantSource clock) {
    this.clock = clock;
  }

  /** Appends faults to the script. Each fails one call of this kind. */
  public synchronized void fail(ParkedStoreCall call, CallFault... faults) {
    script.fail(call, faults);
  }

  /** Runs an action during each later call of this kind. */
  public synchronized void during(ParkedStoreCall call, Runnable action) {
    script.during(call, action);
  }

  /** Discards the remaining scripted faults. */
  public synchronized void heal() {
    script.clearFaults();
  }

  /** How many calls of this kind have been made, the failed ones included. */
  public synchronized int calls(ParkedStoreCall call) {
    return script.calls(call);
  }

  /** Limits the rows per page. A page that reaches the limit always has a next key. */
  public synchronized void pageRows(int limit) {
    pageRows = limit;
  }

  /** The number of rows, including expired ones. */
  public synchronized int size() {
    return items.values().stream().mapToInt(Map::size).sum();
  }

  /** The rows of a key in the order of their sort keys. */
  public synchronized List<StoredItem> rows(RowPartitionKey key) {
    return partition(key).values().stream().map(FakeRowItem::stored).toList();
  }

  /** All keys that have rows. */
  public synchronized List<RowPartitionKey> keys() {
    return items.entrySet().stream()
        .filter(each -> !each.getValue().isEmpty())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Inserts a malformed item. */
  public synchronized void insertMalformed(RowPartitionKey key, MalformedItem garbage) {
    FakeRowItem item = new FakeRowItem(garbage, garbage.content().length, Instant.MAX, 0);
    partition(key).put(garbage.sortKey(), item);
  }

  /** Deletes expired rows, as DynamoDB TTL does, and returns their number. */
  public int deleteExpired() {
    return deleteExpired(clock.instant());
  }

  /** Like {@link #deleteExpired()}, at another time. */
  public synchronized int deleteExpired(Instant now) {
    int before = size();
    items.values().forEach(rows -> rows.values().removeIf(item -> item.expiresAt().isBefore(now)));
    return before - size();
  }

  @Override
  public synchronized List<SendOutcome> put(List<ParkedRow> rows) {
    DynamoLimitAssertions.checkPut(rows);
    return script.batch(
        ParkedStoreCall.PUT,
        rows,
        row -> {
          partition(row.key()).put(row.sortKey(), item(row));
          return SendOutcome.ACKNOWLEDGED;
        });
  }

  private static FakeRowItem item(ParkedRow row) {
    return new FakeRowItem(
        new StoredRow(row.sortKey(), row.bundle()),
        DynamoLimitAssertions.itemBytes(row),
        Instant.ofEpochSecond(row.expiresAt().getEpochSecond()),
        row.stamp());
  }

  @Override
  public synchronized List<SendOutcome> delete(List<RowKey> rows) {
    DynamoLimitAssertions.checkBatch(rows);
    return script.batch(
        ParkedStoreCall.DELETE,
        rows,
        row -> {
          partition(row.key()).remove(row.sortKey());
          return SendOutcome.ACKNOWLEDGED;
        });
  }

  @Override
  public synchronized SendOutcome rollBack(ParkedRow row) {
    DynamoLimitAssertions.checkKey(row.rowKey());
    return script
        .batch(
            ParkedStoreCall.ROLL_BACK,
            List.of(row),
            own -> {
              FakeRowItem item = partition(own.key()).get(own.sortKey());
              if (item != null && item.stamp() == own.stamp()) {
                partition(own.key()).remove(own.sortKey());
              }
              return SendOutcome.ACKNOWLEDGED;
            })
        .getFirst();
  }

  @Override
  public synchronized RowPage read(RowPartitionKey key, Optional<String> after) {
    return script.call(ParkedStoreCall.READ, () -> counted(page(key, after, pageRows)));
  }

  @Override
  public synchronized RowPage readFirst(RowPartitionKey key) {
    return script.call(ParkedStoreCall.READ, () -> counted(page(key, Optional.empty(), 1)));
  }

  /** The number of rows read, including repeated reads. */
  public synchronized int rowsRead() {
    return rowsRead;
  }

  private RowPage counted(RowPage page) {
    rowsRead += page.rows().size();
    return page;
  }

  private RowPage page(RowPartitionKey key, Optional<String> after, int limit) {
    NavigableMap<String, FakeRowItem> rest =
        after.map(sortKey -> partition(key).tailMap(sortKey, false)).orElse(partition(key));
    List<StoredItem> rows = new ArrayList<>();
    int bytes = 0;
    for (FakeRowItem item : rest.values()) {
      if (!rows.isEmpty() && bytes + item.bytes() > PAGE_BYTES) {
        return new RowPage(rows, Optional.of(rows.getLast().sortKey()));
      }
      rows.add(item.stored());
      bytes += item.bytes();
      if (rows.size() == limit) {
        return new RowPage(rows, Optional.of(item.stored().sortKey()));
      }
    }
    return new RowPage(rows, Optional.empty());
  }

  private NavigableMap<String, FakeRowItem> partition(RowPartitionKey key) {
    return items.computeIfAbsent(key, absent -> new TreeMap<>(BYTE_ORDER));
  }
}
