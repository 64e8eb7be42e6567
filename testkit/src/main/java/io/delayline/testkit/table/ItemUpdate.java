package io.delayline.testkit.table;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/**
 * A parsed update expression.
 *
 * @param actions compute each attribute's new value from its old one; null is a missing attribute
 */
record ItemUpdate(Map<String, Action> actions) {
  interface Action {
    @Nullable AttributeValue apply(@Nullable AttributeValue old);
  }

  static ItemUpdate parse(ExpressionReader in) {
    Map<String, Action> actions = new LinkedHashMap<>();
    Set<String> clauses = new HashSet<>();
    do {
      String clause = in.next();
      if (!clauses.add(clause)) {
        throw TableErrors.invalid("the clause " + clause + " is repeated");
      }
      do {
        String name = in.name();
        boolean isKey = name.equals(ItemKey.PARTITION) || name.equals(ItemKey.SORT);
        if (actions.put(name, action(clause, name, in)) != null || isKey) {
          throw TableErrors.invalid(name + " is part of the key, or is updated twice");
        }
      } while (in.accept(","));
    } while (!in.isAtEnd());
    return new ItemUpdate(actions);
  }

  private static Action action(String clause, String name, ExpressionReader in) {
    return switch (clause) {
      case "SET" -> assignment(name, in);
      case "REMOVE" -> _ -> null;
      case "ADD" -> {
        AttributeValue value = in.value();
        yield old -> add(old, value);
      }
      default -> throw in.unsupported();
    };
  }

  private static Action assignment(String name, ExpressionReader in) {
    in.expect("=");
    if (in.isAtValue()) {
      AttributeValue value = in.value();
      return _ -> value;
    }
    in.expect("if_not_exists");
    in.expect("(");
    if (!in.name().equals(name)) {
      throw in.unsupported();
    }
    in.expect(",");
    AttributeValue fallback = in.value();
    in.expect(")");
    return old -> old == null ? fallback : old;
  }

  private static AttributeValue add(@Nullable AttributeValue old, AttributeValue value) {
    if ((value.n() == null && !value.hasNs()) || (old != null && old.type() != value.type())) {
      throw TableErrors.invalid("an operand of ADD has the wrong type");
    }
    if (old == null) {
      return value;
    }
    return value.hasNs()
        ? AttributeValue.fromNs(
            Stream.concat(old.ns().stream(), AttributeValues.numbers(value).stream())
                .distinct()
                .toList())
        : AttributeValue.fromN(
            new BigDecimal(old.n()).add(new BigDecimal(value.n())).toPlainString());
  }

  Map<String, AttributeValue> applyTo(Map<String, AttributeValue> item) {
    Map<String, AttributeValue> updated = new HashMap<>(item);
    actions.forEach((name, action) -> updated.compute(name, (_, old) -> action.apply(old)));
    return Collections.unmodifiableMap(updated);
  }
}
