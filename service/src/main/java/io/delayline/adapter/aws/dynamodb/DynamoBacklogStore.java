package io.delayline.adapter.aws.dynamodb;

import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.backlog.BacklogStore;
import io.delayline.runtime.CallPurpose;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentSkipListSet;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.QueryRequest;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemRequest;

/**
 * Stores the backlog counts as one item per hour under a single partition key. With two numbers per
 * minute an item is about 1 KB, so a write costs one unit and reading a week costs 20. Cancels add
 * a third number, with which a write can cost two units. Thread-safe.
 *
 * <p>The item of a sparse hour also lists its due seconds, which saves a reader of rows up to 59 of
 * 60 queries. A dense hour drops the list, because every write is billed for the whole item.
 */
final class DynamoBacklogStore implements BacklogStore {
  private static final int MINUTE = 60;

  /** The TTL of an item, counted from the end of its hour. */
  private static final Duration RETENTION = Duration.ofDays(1);

  /** About 1.2 KB. */
  private static final int MAX_LISTED_SECONDS = 400;

  /** More hours than the default horizon has. */
  private static final int MAX_DENSE_HOURS = 10_000;

  /** Sort keys compare as text, which orders only numbers of equal length. */
  private static final long MIN_SORT_KEY = 1_000_000_000L;

  private static final long MAX_SORT_KEY = 9_999_999_999L;

  private final DynamoCaller calls;

  /** Avoids repeating a failed conditional write, which is billed too. */
  private final NavigableSet<Long> denseHours = new ConcurrentSkipListSet<>();

  DynamoBacklogStore(DynamoCaller calls) {
    this.calls = calls;
  }

  @Override
  public void add(List<BacklogMinute> minutes) {
    long hour = BacklogMinute.hour(minutes.getFirst().start());
    List<String> seconds =
        minutes.stream()
            .flatMapToLong(BacklogMinute::dueSeconds)
            .mapToObj(second -> Long.toString(second - hour))
            .toList();
    boolean sparse =
        !denseHours.contains(hour)
            && seconds.size() <= MAX_LISTED_SECONDS
            && minutes.stream().anyMatch(minute -> minute.secondMask() != BacklogMinute.ANY_SECOND);
    if (sparse && update(hour, minutes, seconds)) {
      return;
    }
    update(hour, minutes, List.of());
    denseHours.add(hour);
    if (denseHours.size() > MAX_DENSE_HOURS) {
      denseHours.pollFirst();
    }
  }

  /**
   * Adds the counts and extends the list of due seconds, or drops the list if {@code seconds} is
   * empty.
   *
   * @return false if nothing was written, because the list is full or was dropped
   */
  private boolean update(long hour, List<BacklogMinute> minutes, List<String> seconds) {
    StringJoiner sums = new StringJoiner(", ", "ADD ", " SET #expiresAt = :expiresAt");
    Map<String, AttributeValue> values = new HashMap<>();
    values.put(
        ":expiresAt",
        TableAttributes.number(hour + Duration.ofHours(1).plus(RETENTION).toSeconds()));
    for (BacklogMinute minute : minutes) {
      int number = (int) (minute.start() - hour) / MINUTE;
      put(TableAttributes.records(number), minute.records(), sums, values);
      put(TableAttributes.bytes(number), minute.bytes(), sums, values);
      if (minute.cancelled() > 0) {
        put(TableAttributes.cancelled(number), minute.cancelled(), sums, values);
      }
    }
    UpdateItemRequest.Builder request =
        UpdateItemRequest.builder()
            .key(TableAttributes.key(TableAttributes.BACKLOG, Long.toString(hour)))
            .expressionAttributeNames(
                Map.of(
                    "#expiresAt", TableAttributes.EXPIRES_AT, "#seconds", BacklogItem.DUE_SECONDS));
    if (seconds.isEmpty()) {
      request.updateExpression(sums + " REMOVE #seconds");
    } else {
      put(
          BacklogItem.LISTED,
          minutes.stream().mapToLong(BacklogMinute::records).sum(),
          sums,
          values);
      values.put(":seconds", AttributeValue.fromNs(seconds));
      values.put(":room", TableAttributes.number(MAX_LISTED_SECONDS - seconds.size()));
      request
          .updateExpression(sums.add("#seconds :seconds").toString())
          .conditionExpression(
              "attribute_not_exists(#expiresAt) OR (attribute_exists(#seconds) AND size(#seconds)"
                  + " <= :room)");
    }
    return calls.update(DynamoAction.UPDATE, request.expressionAttributeValues(values));
  }

  private static void put(
      String name, long number, StringJoiner sums, Map<String, AttributeValue> values) {
    sums.add(name + " :" + name);
    values.put(":" + name, TableAttributes.number(number));
  }

  @Override
  public List<BacklogMinute> read(long from, long to) {
    List<BacklogMinute> minutes = new ArrayList<>();
    calls.forEachItem(
        CallPurpose.TICKS,
        queryBetween(BacklogMinute.hour(from), to),
        item -> minutes.addAll(AbstractKeyedItem.read(BacklogItem.SCHEMA, item).minutes()));
    return minutes;
  }

  private static QueryRequest.Builder queryBetween(long from, long to) {
    return QueryRequest.builder()
        .keyConditionExpression("#pk = :pk AND #sk BETWEEN :from AND :to")
        .expressionAttributeNames(Map.of("#pk", TableAttributes.PK, "#sk", TableAttributes.SK))
        .expressionAttributeValues(
            Map.of(
                ":pk",
                TableAttributes.text(TableAttributes.BACKLOG),
                ":from",
                sortKey(from),
                ":to",
                sortKey(to)));
  }

  private static AttributeValue sortKey(long second) {
    return TableAttributes.text(Long.toString(Math.clamp(second, MIN_SORT_KEY, MAX_SORT_KEY)));
  }
}
