package io.delayline.testkit.table;

import java.util.Collection;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/** A parsed key condition: a partition key, and the sort keys between two inclusive bounds. */
record KeyRange(String partition, String lowest, String highest) {
  /** No adapter writes a sort key that starts with these characters. */
  private static final String FIRST = " ";

  private static final String LAST = Character.toString(Character.MAX_CODE_POINT);

  static KeyRange all(String partition) {
    return new KeyRange(partition, "", LAST);
  }

  static KeyRange parse(ExpressionReader in) {
    expectName(in, ItemKey.PARTITION);
    in.expect("=");
    String partition = text(in);
    if (!in.accept("AND")) {
      return all(partition);
    }
    if (in.accept("begins_with")) {
      in.expect("(");
      expectName(in, ItemKey.SORT);
      in.expect(",");
      String prefix = text(in);
      in.expect(")");
      return new KeyRange(partition, prefix, prefix + LAST);
    }
    expectName(in, ItemKey.SORT);
    return switch (in.next()) {
      case ">=" -> new KeyRange(partition, text(in), LAST);
      case "<" -> new KeyRange(partition, "", justBelow(text(in)));
      case "BETWEEN" -> between(partition, in);
      default -> throw in.unsupported();
    };
  }

  private static KeyRange between(String partition, ExpressionReader in) {
    String lowest = text(in);
    in.expect("AND");
    String highest = text(in);
    if (AttributeValues.compareText(lowest, highest) > 0) {
      throw TableErrors.invalid("the bounds of BETWEEN are reversed");
    }
    return new KeyRange(partition, lowest, highest);
  }

  private static String justBelow(String bound) {
    int last = bound.length() - 1;
    return bound.substring(0, last) + (char) (bound.charAt(last) - 1) + LAST;
  }

  private static void expectName(ExpressionReader in, String name) {
    if (!in.name().equals(name)) {
      throw in.unsupported();
    }
  }

  private static String text(ExpressionReader in) {
    String text = in.value().s();
    if (text == null || text.isEmpty()) {
      throw TableErrors.invalid("a key condition needs a string that is not empty");
    }
    return text;
  }

  /**
   * Returns the items of the range in the order of reading, after the start key if there is one.
   */
  Collection<TableItem> select(
      NavigableMap<String, TableItem> items, boolean ascending, @Nullable ItemKey start) {
    NavigableMap<String, TableItem> range = items.subMap(lowest, true, highest, true);
    range = ascending ? range : range.descendingMap();
    if (start == null) {
      return range.values();
    }
    if (!start.partition().equals(partition)
        || AttributeValues.compareText(start.sort(), lowest) < 0
        || AttributeValues.compareText(start.sort(), highest) > 0) {
      throw TableErrors.invalid("the start key is outside the key condition");
    }
    return range.tailMap(start.sort(), false).values();
  }

  /** Returns the key at which reading starts. An empty first page can end there. */
  ItemKey origin(boolean ascending) {
    return new ItemKey(partition, !ascending ? highest : lowest.isEmpty() ? FIRST : lowest);
  }
}
