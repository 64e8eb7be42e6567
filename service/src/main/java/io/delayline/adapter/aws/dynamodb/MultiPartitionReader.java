package io.delayline.adapter.aws.dynamodb;

import io.delayline.adapter.aws.AwsErrorClassifier;
import io.delayline.runtime.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;
import software.amazon.awssdk.services.dynamodb.model.ExecuteStatementRequest;
import software.amazon.awssdk.services.dynamodb.model.ExecuteStatementResponse;
import software.amazon.awssdk.services.dynamodb.model.ReturnConsumedCapacity;

/**
 * Reads the items of several partition keys with one PartiQL statement. The role of an earlier
 * release lacks the permission, and some emulators lack the operation. After such a refusal, this
 * reader returns empty, and tries one call after each pause. The pauses grow, because denied calls
 * fill the audit log. Thread-safe.
 */
final class MultiPartitionReader {
  private static final Logger log = LoggerFactory.getLogger(MultiPartitionReader.class);

  private static final Backoff PAUSES = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));

  private final DynamoCaller calls;
  private final LongSupplier nanos;
  private final AtomicBoolean hasDiscarded = new AtomicBoolean();

  /** The number of pauses since a call last succeeded. */
  private int pauses;

  private long nextTrialNanos;

  MultiPartitionReader(DynamoCaller calls, LongSupplier nanos) {
    this.calls = calls;
    this.nanos = nanos;
  }

  /**
   * Reads up to {@code limit} items with strong consistency, in descending order of their keys.
   *
   * @param partitionKeys at most 50
   * @param mapper returns empty for a malformed item, which is skipped
   */
  <T> Optional<List<T>> read(
      Set<String> partitionKeys,
      int limit,
      Function<Map<String, AttributeValue>, Optional<T>> mapper) {
    ExecuteStatementRequest.Builder request = request(calls.table(), partitionKeys).limit(limit);
    List<Map<String, AttributeValue>> items = new ArrayList<>();
    List<T> found = new ArrayList<>();
    while (mayCall()) {
      ExecuteStatementResponse page =
          calls.call(DynamoAction.SELECT, () -> readPage(request.build())).orElse(null);
      if (page != null) {
        calls.metrics().read(DynamoAction.SELECT, page.consumedCapacity());
        items.addAll(page.items());
        if (!isDescending(items)) {
          return discard("was not in the requested order");
        }
        page.items().forEach(item -> mapper.apply(item).ifPresent(found::add));
        if (found.size() >= limit) {
          return Optional.of(found.subList(0, limit));
        }
        if (page.nextToken() == null) {
          // A last evaluated key means that items can remain, but a request cannot start from it.
          return page.lastEvaluatedKey().isEmpty()
              ? Optional.of(found)
              : discard("was incomplete and had no NextToken");
        }
        request.nextToken(page.nextToken());
      }
    }
    return Optional.empty();
  }

  private synchronized boolean mayCall() {
    if (pauses > 0) {
      if (nanos.getAsLong() - nextTrialNanos < 0) {
        return false;
      }
      pause(); // Only this caller makes the trial.
    }
    return true;
  }

  private void pause() {
    pauses++;
    nextTrialNanos = nanos.getAsLong() + PAUSES.delay(pauses).toNanos();
  }

  /** Returns whether this is the first refusal since a call succeeded. */
  private synchronized boolean noteRefusal() {
    boolean isFirst = pauses == 0;
    if (isFirst) {
      pause();
    }
    return isFirst;
  }

  private synchronized void noteSuccess() {
    if (pauses > 0) {
      log.info("PartiQL statements on the table '{}' work again", calls.table());
    }
    pauses = 0;
  }

  private <T> Optional<List<T>> discard(String reason) {
    if (!hasDiscarded.getAndSet(true)) {
      log.info(
          "The result of a PartiQL statement on the table '{}' {}. Whenever that happens, each"
              + " id is queried separately, which is slower.",
          calls.table(),
          reason);
    }
    return Optional.empty();
  }

  /** A table name cannot contain a quotation mark. */
  static ExecuteStatementRequest.Builder request(String table, Set<String> partitionKeys) {
    String keys = "?" + ", ?".repeat(partitionKeys.size() - 1);
    return ExecuteStatementRequest.builder()
        .statement(
            "SELECT * FROM \"" + table + "\" WHERE pk IN [" + keys + "] ORDER BY pk DESC, sk DESC")
        .parameters(partitionKeys.stream().map(TableAttributes::text).toList())
        .consistentRead(true)
        .returnConsumedCapacity(ReturnConsumedCapacity.TOTAL);
  }

  /** An emulator may accept the statement and ignore its order, as moto does. */
  private static boolean isDescending(List<Map<String, AttributeValue>> items) {
    for (int i = 1; i < items.size(); i++) {
      Map<String, AttributeValue> before = items.get(i - 1);
      Map<String, AttributeValue> after = items.get(i);
      if (text(before, TableAttributes.PK).equals(text(after, TableAttributes.PK))
          && text(before, TableAttributes.SK).compareTo(text(after, TableAttributes.SK)) < 0) {
        return false;
      }
    }
    return true;
  }

  private static String text(Map<String, AttributeValue> item, String key) {
    return Objects.requireNonNull(item.get(key)).s();
  }

  private Optional<ExecuteStatementResponse> readPage(ExecuteStatementRequest request) {
    try {
      ExecuteStatementResponse page = calls.dynamo().executeStatement(request);
      if (!page.hasItems()) {
        throw new IllegalStateException("truncated response: Items is missing");
      }
      noteSuccess();
      return Optional.of(page);
    } catch (DynamoDbException e) {
      boolean isDenied = AwsErrorClassifier.hasCode(e, AwsErrorClassifier.DENIED);
      if (!isDenied && !AwsErrorClassifier.hasCode(e, DynamoErrorCodes.UNKNOWN_OPERATION)) {
        throw e;
      }
      if (noteRefusal() && isDenied) {
        log.warn(
            "The IAM action {} on the table '{}' is not allowed. Each id is queried"
                + " separately, so fewer messages with ids are handled. Grant the action; it is"
                + " used within a minute.",
            DynamoAction.SELECT.permission(),
            calls.table());
      }
      return Optional.empty();
    }
  }
}
