package io.delayline.testkit.table;

import java.util.Map;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** The primary key of an item. */
public record ItemKey(String partition, String sort) {
  static final String PARTITION = "pk";
  static final String SORT = "sk";

  private static final int MAX_PARTITION_BYTES = 2_048;
  private static final int MAX_SORT_BYTES = 1_024;

  /** Reads the key of an item, and rejects an invalid one as DynamoDB does. */
  public static ItemKey of(Map<String, AttributeValue> item) {
    return new ItemKey(
        part(item, PARTITION, MAX_PARTITION_BYTES), part(item, SORT, MAX_SORT_BYTES));
  }

  /** Like {@link #of}, for a parameter that must hold nothing but the key. */
  static ItemKey exactly(Map<String, AttributeValue> key) {
    if (key.size() != 2) {
      throw TableErrors.invalid("the key does not match the schema: " + key.keySet());
    }
    return of(key);
  }

  private static String part(Map<String, AttributeValue> item, String name, int maxBytes) {
    AttributeValue value = item.get(name);
    String text = value == null ? null : value.s();
    if (text == null || text.isEmpty() || AttributeValues.utf8Length(text) > maxBytes) {
      throw TableErrors.invalid(name + " must be a string of 1 to " + maxBytes + " bytes");
    }
    return text;
  }

  public Map<String, AttributeValue> attributes() {
    return Map.of(PARTITION, AttributeValue.fromS(partition), SORT, AttributeValue.fromS(sort));
  }
}
