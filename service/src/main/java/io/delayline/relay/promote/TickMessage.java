package io.delayline.relay.promote;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.Optional;

/** A message in the tick queue: {@code {"tick": <ms>}} or {@code {"tick": <ms>, "shard": <k>}}. */
public sealed interface TickMessage {
  /** The start of the message's tick period. */
  Instant tick();

  /** Makes its receiver this period's scheduler. */
  record Tick(Instant tick) implements TickMessage {}

  /** Makes its receiver the promoter of a shard. */
  record Assignment(Instant tick, int shard) implements TickMessage {}

  ObjectMapper JSON = new ObjectMapper();
  String TICK = "tick";
  String SHARD = "shard";

  /** Encodes the message. Equal messages have equal deduplication ids, so SQS keeps only one. */
  default TickQueue.OutgoingTick encode() {
    String millis = Long.toString(tick().toEpochMilli());
    ObjectNode body = JSON.createObjectNode().put(TICK, tick().toEpochMilli());
    return switch (this) {
      case Tick any -> new TickQueue.OutgoingTick("tick", millis, body.toString());
      case Assignment(Instant any, int shard) ->
          new TickQueue.OutgoingTick(
              "shard-" + shard, shard + "-" + millis, body.put(SHARD, shard).toString());
    };
  }

  /** Returns empty if the body is neither a tick nor an assignment. */
  static Optional<TickMessage> parse(String body) {
    try {
      JsonNode json = JSON.readTree(body);
      JsonNode millis = json.path(TICK);
      JsonNode shard = json.path(SHARD);
      if (!millis.isIntegralNumber() || !millis.canConvertToLong()) {
        return Optional.empty();
      }
      Instant tick = Instant.ofEpochMilli(millis.longValue());
      if (shard.isMissingNode()) {
        return Optional.of(new Tick(tick));
      }
      return shard.isIntegralNumber() && shard.canConvertToInt() && shard.intValue() >= 0
          ? Optional.of(new Assignment(tick, shard.intValue()))
          : Optional.empty();
    } catch (JacksonException e) {
      return Optional.empty();
    }
  }
}
