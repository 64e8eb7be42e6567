package io.delayline.testrelay;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.delayline.ops.action.purge.PurgeEditor;
import io.delayline.ops.base.QueryJson;
import io.delayline.ops.fact.topic.PurgeRange;
import io.delayline.runtime.ConfigurationException;
import java.util.Map;
import java.util.Set;

/** The test relay's routes that add, list and undo purges. Their times are on the test clock. */
final class PurgeRoutes {
  static final String ADD = "/purges/add";
  static final String LIST = "/purges";
  static final String UNDO = "/purges/undo";

  private PurgeRoutes() {}

  static ObjectNode run(String path, String query, PurgeEditor editor) {
    try {
      ObjectNode result =
          QueryJson.MAPPER.valueToTree(
              switch (path) {
                case ADD -> add(query, editor);
                case UNDO -> undo(query, editor);
                default -> editor.list();
              });
      // The test relay applies a purge at once.
      result
          .findParents("effectiveAt")
          .forEach(purge -> ((ObjectNode) purge).set("effectiveAt", purge.get("createdAt")));
      return result;
    } catch (ConfigurationException e) {
      throw new ConfigurationException(
          String.valueOf(e.getMessage()).replace("'delayline purge list'", "GET " + LIST));
    }
  }

  private static Object add(String query, PurgeEditor editor) {
    Map<String, String> values =
        QueryParameters.parse(
            query,
            Set.of("topic", "writtenFrom", "writtenTo"),
            ADD + "?topic=orders&writtenFrom=1h&writtenTo=now");
    PurgeRange range =
        PurgeRange.parse(
            values.getOrDefault("topic", ""),
            values.getOrDefault("writtenFrom", ""),
            values.getOrDefault("writtenTo", ""),
            editor.clock().instant());
    return editor.add(range).purge();
  }

  private static Object undo(String query, PurgeEditor editor) {
    return editor.undo(
        QueryParameters.parse(query, Set.of("id"), UNDO + "?id=5f3a9c1e").getOrDefault("id", ""));
  }
}
