package io.delayline.testkit.table;

import java.util.Map;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** A parsed condition expression. A missing item has no attributes. */
interface ItemCondition {
  boolean holds(Map<String, AttributeValue> item);

  /** NOT binds more tightly than AND, and AND more tightly than OR. */
  static ItemCondition parse(ExpressionReader in) {
    ItemCondition left = conjunction(in);
    if (!in.accept("OR")) {
      return left;
    }
    ItemCondition right = parse(in);
    return item -> left.holds(item) || right.holds(item);
  }

  private static ItemCondition conjunction(ExpressionReader in) {
    ItemCondition left = term(in);
    if (!in.accept("AND")) {
      return left;
    }
    ItemCondition right = conjunction(in);
    return item -> left.holds(item) && right.holds(item);
  }

  private static ItemCondition term(ExpressionReader in) {
    if (in.accept("NOT")) {
      ItemCondition negated = term(in);
      return item -> !negated.holds(item);
    }
    if (in.accept("(")) {
      ItemCondition inner = parse(in);
      in.expect(")");
      return inner;
    }
    boolean exists = in.accept("attribute_exists");
    if (exists || in.accept("attribute_not_exists")) {
      String name = in.nameArgument();
      return item -> item.containsKey(name) == exists;
    }
    return comparison(in);
  }

  private static ItemCondition comparison(ExpressionReader in) {
    boolean ofSize = in.accept("size");
    String name = ofSize ? in.nameArgument() : in.name();
    IntPredicate matches =
        switch (in.next()) {
          case "=" -> order -> order == 0;
          case "<" -> order -> order < 0;
          case "<=" -> order -> order <= 0;
          case ">" -> order -> order > 0;
          case ">=" -> order -> order >= 0;
          default -> throw in.unsupported();
        };
    AttributeValue value = in.value();
    return item -> {
      AttributeValue stored = item.get(name);
      OptionalInt order = AttributeValues.compare(ofSize ? size(stored) : stored, value);
      return order.isPresent() && matches.test(order.getAsInt());
    };
  }

  private static @Nullable AttributeValue size(@Nullable AttributeValue set) {
    if (set != null && !set.hasNs()) {
      throw TableErrors.unsupported("the size of the type " + set.type());
    }
    return set == null ? null : AttributeValue.fromN(Integer.toString(set.ns().size()));
  }
}
