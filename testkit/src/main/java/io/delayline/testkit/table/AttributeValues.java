package io.delayline.testkit.table;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** DynamoDB's rules for the size and the order of values. */
final class AttributeValues {
  /** A list or a map takes these bytes, and one more for each element. */
  private static final int CONTAINER_BYTES = 3;

  private AttributeValues() {}

  static int bytes(Map<String, AttributeValue> attributes) {
    int bytes = 0;
    for (Map.Entry<String, AttributeValue> attribute : attributes.entrySet()) {
      bytes += utf8Length(attribute.getKey()) + bytes(attribute.getValue());
    }
    return bytes;
  }

  private static int bytes(AttributeValue value) {
    return switch (value.type()) {
      case S -> utf8Length(value.s());
      case N -> numberBytes(value.n());
      case B -> value.b().asByteArrayUnsafe().length;
      case NS -> numbers(value).stream().mapToInt(AttributeValues::numberBytes).sum();
      case L -> CONTAINER_BYTES + value.l().stream().mapToInt(each -> 1 + bytes(each)).sum();
      case M -> CONTAINER_BYTES + value.m().size() + bytes(value.m());
      default -> throw TableErrors.unsupported("the attribute type " + value.type());
    };
  }

  /** Returns the members of a number set, and rejects an empty set or one with duplicates. */
  static List<String> numbers(AttributeValue set) {
    if (set.ns().isEmpty() || new HashSet<>(set.ns()).size() < set.ns().size()) {
      throw TableErrors.invalid("a set must not be empty or have duplicates");
    }
    return set.ns();
  }

  /** An integer takes one byte, and one for every two digits that are not trailing zeros. */
  private static int numberBytes(String number) {
    int digits = number.length();
    while (digits > 1 && number.charAt(digits - 1) == '0') {
      digits--;
    }
    return 1 + Math.ceilDiv(digits, 2);
  }

  static int utf8Length(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  /** Returns empty if an attribute is missing or the types differ, which no comparison matches. */
  static OptionalInt compare(@Nullable AttributeValue left, @Nullable AttributeValue right) {
    if (left == null || right == null || left.type() != right.type()) {
      return OptionalInt.empty();
    }
    return OptionalInt.of(
        switch (left.type()) {
          case S -> compareText(left.s(), right.s());
          case N -> new BigDecimal(left.n()).compareTo(new BigDecimal(right.n()));
          default -> throw TableErrors.unsupported("comparing the type " + left.type());
        });
  }

  /** Orders strings by their UTF-8 bytes, which differs from {@link String#compareTo}. */
  static int compareText(String left, String right) {
    int length = Math.min(left.length(), right.length());
    for (int i = 0; i < length; i++) {
      if (left.charAt(i) != right.charAt(i)) {
        return Integer.compare(left.codePointAt(i), right.codePointAt(i));
      }
    }
    return left.length() - right.length();
  }
}
