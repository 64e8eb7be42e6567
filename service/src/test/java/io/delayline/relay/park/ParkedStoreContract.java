package io.delayline.relay.park;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.SampleMessages;
import io.delayline.model.Bundle;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SendOutcome;
import io.delayline.relay.park.ParkedStore.RowPage;
import io.delayline.relay.park.ParkedStore.StoredItem;
import io.delayline.relay.park.ParkedStore.StoredRow;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The contract of {@link ParkedStore}, run on the table in memory and on an emulator. */
public abstract class ParkedStoreContract {
  protected static final RowPartitionKey KEY =
      new RowPartitionKey(SampleMessages.NOON.getEpochSecond(), 3);

  /** A bundle size that fills a third of a page. */
  private static final int LARGE = 340_000;

  /** An empty table, the same one throughout a test. */
  protected abstract ParkedStore store();

  /** Inserts an item without a bundle, bypassing the store. */
  protected abstract void insertMalformed(RowPartitionKey key, String sortKey);

  @Test
  protected void emptyTableReturnsEmptyPage() {
    assertThat(store().read(KEY, Optional.empty())).isEqualTo(end());
    assertThat(store().read(KEY, Optional.of("a"))).isEqualTo(end());
  }

  private static RowPage end() {
    return new RowPage(List.of(), Optional.empty());
  }

  @Test
  protected void acceptsEmptyBatches() {
    assertThat(store().put(List.of())).isEmpty();
    assertThat(store().delete(List.of())).isEmpty();
  }

  @Test
  protected void returnsRowsInSortKeyOrder() {
    List<ParkedRow> rows = List.of(row(KEY, "b-10"), row(KEY, "c"), row(KEY, "b-1"), row(KEY, "B"));
    assertThat(store().put(rows)).hasSize(4).containsOnly(SendOutcome.ACKNOWLEDGED);
    List<StoredItem> read = readAll(KEY);
    assertThat(read).extracting(StoredItem::sortKey).containsExactly("B", "b-1", "b-10", "c");
    assertThat(((StoredRow) read.get(1)).bundle().bytes()).isEqualTo(rows.get(2).bundle().bytes());
  }

  @Test
  protected void resumesAfterSortKeyEvenIfDeleted() {
    store().put(List.of(row(KEY, "a"), row(KEY, "b"), row(KEY, "c")));
    assertThat(sortKeys(store().read(KEY, Optional.of("a")))).containsExactly("b", "c");
    store().delete(List.of(new RowKey(KEY, "b")));
    assertThat(sortKeys(store().read(KEY, Optional.of("b")))).containsExactly("c");
    assertThat(store().read(KEY, Optional.of("c"))).isEqualTo(end());
  }

  @Test
  protected void readFirstReturnsAtMostOneRow() {
    assertThat(store().readFirst(KEY)).isEqualTo(end());
    store().put(List.of(row(KEY, "b"), row(KEY, "a")));
    assertThat(sortKeys(store().readFirst(KEY))).containsExactly("a");
    assertThat(store().readFirst(KEY).next()).contains("a");
  }

  @Test
  protected void writesFullBatchAndReadsItInPages() {
    List<ParkedRow> rows =
        IntStream.range(0, ParkedStore.MAX_BATCH)
            .mapToObj(i -> row(KEY, "row-%02d".formatted(i), LARGE))
            .toList();
    assertThat(putWithRetries(rows))
        .hasSize(ParkedStore.MAX_BATCH)
        .containsOnly(SendOutcome.ACKNOWLEDGED);
    assertThat(store().read(KEY, Optional.empty()).rows()).hasSizeLessThan(5);
    assertThat(readAll(KEY))
        .extracting(StoredItem::sortKey)
        .isEqualTo(rows.stream().map(ParkedRow::sortKey).toList());
  }

  /** A put of several megabytes can time out on a busy machine, and is safe to retry. */
  private List<SendOutcome> putWithRetries(List<ParkedRow> rows) {
    List<SendOutcome> outcomes = store().put(rows);
    for (int again = 0;
        again < 5 && !outcomes.stream().allMatch(SendOutcome.ACKNOWLEDGED::equals);
        again++) {
      outcomes = store().put(rows);
    }
    return outcomes;
  }

  /** These partition and sort keys would be equal if concatenated. */
  @Test
  protected void distinguishesRowsByBothKeys() {
    RowPartitionKey one = new RowPartitionKey(KEY.second(), 1);
    RowPartitionKey twelve = new RowPartitionKey(KEY.second(), 12);
    assertThat(store().put(List.of(row(one, "23"), row(twelve, "3"), row(one, "3"))))
        .containsExactly(
            SendOutcome.ACKNOWLEDGED, SendOutcome.ACKNOWLEDGED, SendOutcome.ACKNOWLEDGED);
    assertThat(readAll(one)).extracting(StoredItem::sortKey).containsExactly("23", "3");
    assertThat(readAll(twelve)).extracting(StoredItem::sortKey).containsExactly("3");
    assertThat(store().delete(List.of(new RowKey(one, "23"))))
        .containsExactly(SendOutcome.ACKNOWLEDGED);
    assertThat(readAll(one)).extracting(StoredItem::sortKey).containsExactly("3");
    assertThat(readAll(twelve)).hasSize(1);
  }

  @Test
  protected void overwritesRowWithSameKey() {
    ParkedRow second = row(KEY, "a", 20, 2);
    store().put(List.of(row(KEY, "a", 10, 1)));
    assertThat(store().put(List.of(second))).containsExactly(SendOutcome.ACKNOWLEDGED);
    assertThat(readAll(KEY))
        .singleElement()
        .isInstanceOfSatisfying(
            StoredRow.class,
            row -> assertThat(row.bundle().bytes()).isEqualTo(second.bundle().bytes()));
  }

  @Test
  protected void deletingMissingRowSucceeds() {
    store().put(List.of(row(KEY, "a")));
    List<RowKey> keys = List.of(new RowKey(KEY, "a"), new RowKey(KEY, "nowhere"));
    assertThat(store().delete(keys))
        .containsExactly(SendOutcome.ACKNOWLEDGED, SendOutcome.ACKNOWLEDGED);
    assertThat(store().delete(keys))
        .containsExactly(SendOutcome.ACKNOWLEDGED, SendOutcome.ACKNOWLEDGED);
    assertThat(readAll(KEY)).isEmpty();
  }

  @Test
  protected void rollsBackOnlyItsOwnWrite() {
    ParkedRow first = row(KEY, "a", 10, 1);
    ParkedRow again = row(KEY, "a", 10, 2);
    store().put(List.of(first));
    store().put(List.of(again));
    assertThat(store().rollBack(first)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(readAll(KEY)).hasSize(1);
    assertThat(store().rollBack(again)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(readAll(KEY)).isEmpty();
    assertThat(store().rollBack(again)).isEqualTo(SendOutcome.ACKNOWLEDGED);
  }

  @Test
  protected void returnsItemWithoutBundleAsMalformed() {
    store().put(List.of(row(KEY, "a"), row(KEY, "c")));
    insertMalformed(KEY, "b");
    List<StoredItem> read = readAll(KEY);
    assertThat(read).extracting(StoredItem::sortKey).containsExactly("a", "b", "c");
    assertThat(read.get(1))
        .isInstanceOfSatisfying(
            ParkedStore.MalformedItem.class,
            garbage -> {
              assertThat(garbage.reason()).isNotBlank();
              assertThat(garbage.content()).isNotEmpty();
            });
    assertThat(store().delete(List.of(new RowKey(KEY, "b"))))
        .containsExactly(SendOutcome.ACKNOWLEDGED);
  }

  /** An expired row stays readable until TTL deletes it. */
  @Test
  protected void readsExpiredRows() {
    RowPartitionKey past = new RowPartitionKey(1, 0);
    assertThat(store().put(List.of(row(past, "a")))).containsExactly(SendOutcome.ACKNOWLEDGED);
    assertThat(readAll(past)).hasSize(1);
  }

  /** All rows of a key, page by page. */
  protected final List<StoredItem> readAll(RowPartitionKey key) {
    List<StoredItem> rows = new ArrayList<>();
    Optional<String> after = Optional.empty();
    do {
      RowPage page = store().read(key, after);
      rows.addAll(page.rows());
      after = page.next();
    } while (after.isPresent());
    return rows;
  }

  private static List<String> sortKeys(RowPage page) {
    return page.rows().stream().map(StoredItem::sortKey).toList();
  }

  /** A row of a small bundle. */
  protected static ParkedRow row(RowPartitionKey key, String sortKey) {
    return row(key, sortKey, 10);
  }

  /** A row with one record whose value has the given size. */
  protected static ParkedRow row(RowPartitionKey key, String sortKey, int size) {
    return row(key, sortKey, size, 1);
  }

  private static ParkedRow row(RowPartitionKey key, String sortKey, int size, long stamp) {
    Bundle bundle = SampleMessages.bundle(SampleMessages.message(size, SampleMessages.NOON, size));
    Instant due = Instant.ofEpochSecond(key.second());
    return new ParkedRow(key, sortKey, due, 1, bundle, due.plus(Duration.ofDays(7)), stamp);
  }
}
