package io.delayline.sim.harness.oracle;

import io.delayline.adapter.aws.dynamodb.ItemKind;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.testkit.table.TableItem;
import java.util.Optional;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/**
 * Finds writes that undo the progress in an item. Such a write rarely harms a message in a given
 * run, but the protocols' arguments assume that there is none.
 */
final class TableRegressions {
  private static final AttributeValue ASKED = AttributeValue.fromS("asked");

  private TableRegressions() {}

  /** Returns what went back, if anything did. */
  static Optional<String> find(TableItem before, TableItem after) {
    return switch (ItemKind.of(after.key().partition())) {
      case CONTROL -> inControlItem(before, after);
      case INDEX ->
          Optional.of("the claim or the end of a series")
              .filter(_ ->
                  compare("claimed", before, after) > 0 || compare("endsAt", before, after) < 0);
      case MARKERS -> {
        AttributeValue state = before.attributes().getOrDefault("state", ASKED);
        yield Optional.of("the decision of a cancel")
            .filter(_ -> !state.equals(ASKED) && !state.equals(after.attributes().get("state")));
      }
      default -> Optional.empty();
    };
  }

  private static Optional<String> inControlItem(TableItem before, TableItem after) {
    boolean wentBack =
        before.attributes().keySet().stream()
                .filter(name -> name.matches("second|shards|except1:.*"))
                .anyMatch(name -> compare(name, before, after) > 0)
            || (compare("second", before, after) == 0
                && position(before).compareTo(position(after)) > 0);
    return Optional.of("the control item " + after.key().sort()).filter(_ -> wentBack);
  }

  /** The position of a cursor within its second. */
  private static Cursor position(TableItem item) {
    return new Cursor(0, item.attributes().getOrDefault("after", AttributeValue.fromS("")).s());
  }

  /** Returns zero unless both items have the number. */
  private static int compare(String name, TableItem before, TableItem after) {
    AttributeValue old = before.attributes().get(name);
    AttributeValue now = after.attributes().get(name);
    return old == null || now == null
        ? 0
        : Long.compare(Long.parseLong(old.n()), Long.parseLong(now.n()));
  }
}
