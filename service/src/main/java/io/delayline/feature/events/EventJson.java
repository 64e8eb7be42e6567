package io.delayline.feature.events;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** Serializes lifecycle events as single-line JSON objects. */
public final class EventJson {
  private static final ObjectMapper JSON = new ObjectMapper();

  private EventJson() {}

  public static String of(LifecycleEvent event) {
    ObjectNode json = JSON.createObjectNode().put("event", event.kind().label());
    event.properties().forEach(json::putPOJO);
    return json.toString();
  }
}
