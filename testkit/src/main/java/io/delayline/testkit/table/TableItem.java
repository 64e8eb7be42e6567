package io.delayline.testkit.table;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/**
 * A stored item, which is never modified.
 *
 * @param bytes the size by DynamoDB's rules for limits and billing
 */
public record TableItem(ItemKey key, Map<String, AttributeValue> attributes, int bytes) {
  private static final String TTL_ATTRIBUTE = "expiresAt";

  private static final int MAX_BYTES = 400 * 1_024;

  /** Rejects an item that is too large or has an invalid key, as DynamoDB does. */
  public static TableItem of(Map<String, AttributeValue> attributes) {
    int bytes = AttributeValues.bytes(attributes);
    if (bytes > MAX_BYTES) {
      throw TableErrors.invalid("the item has " + bytes + " bytes, which is over the maximum");
    }
    return new TableItem(ItemKey.of(attributes), attributes, bytes);
  }

  /** The time after which DynamoDB may delete the item. It ignores a TTL that is not a number. */
  public Optional<Instant> expiry() {
    return Optional.ofNullable(attributes.get(TTL_ATTRIBUTE))
        .map(AttributeValue::n)
        .map(seconds -> Instant.ofEpochSecond(new BigDecimal(seconds).longValue()));
  }
}
