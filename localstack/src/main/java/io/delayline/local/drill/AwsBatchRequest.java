package io.delayline.local.drill;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.delayline.local.drill.Fault.Call;
import io.delayline.local.drill.Fault.Reply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Set;

/** A parsed SQS or DynamoDB batch request whose entries can be failed individually. */
public final class AwsBatchRequest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int OK = 200;
  static final Reply EMPTY_RESPONSE =
      new Reply(
          OK, Map.of("content-type", "application/x-amz-json-1.0"), bytes(JSON.createObjectNode()));

  private static final Set<String> ACTIONS =
      Set.of(
          "SendMessageBatch",
          "DeleteMessageBatch",
          "ChangeMessageVisibilityBatch",
          "BatchWriteItem");

  private final Call call;
  private final ObjectNode request;
  private final String table;
  private final ArrayNode entries;
  private final ArrayNode failed = JSON.createArrayNode();

  /** The call must satisfy {@link #isBatch}. */
  public AwsBatchRequest(Call call) {
    this.call = call;
    this.request = json(call.body());
    this.table = call.isToSqs() ? "" : request.path("RequestItems").fieldNames().next();
    this.entries =
        call.isToSqs()
            ? request.withArray("/Entries")
            : request.withArray("/RequestItems/" + table.replace("/", "~1"));
  }

  public static boolean isBatch(Call call) {
    return ACTIONS.contains(call.action());
  }

  /** The entries that have not been failed. */
  public JsonNode entries() {
    return entries;
  }

  int size() {
    return entries.size();
  }

  /** Whether this is a DynamoDB batch of put requests. */
  boolean isPuts() {
    return !call.isToSqs() && entries.path(0).has("PutRequest");
  }

  /** Removes the entry from the request and reports it as a retriable failure. */
  void failRetriably(int index) {
    JsonNode entry = entries.remove(index);
    failed.add(call.isToSqs() ? failure(entry, "InternalError", false) : entry);
  }

  /** Removes the SQS entry from the request and reports it as a sender fault with this code. */
  void failPermanently(int index, String code) {
    failed.add(failure(entries.remove(index), code, true));
  }

  private static ObjectNode failure(JsonNode entry, String code, boolean isSenderFault) {
    return JSON.createObjectNode()
        .put("Id", entry.path("Id").asText())
        .put("Code", code)
        .put("SenderFault", isSenderFault);
  }

  /** Forwards the remaining entries, if any, and adds the failures to the response. */
  Reply forward(Fault.Api api) throws InterruptedException {
    if (failed.isEmpty()) {
      return api.answer(call);
    }
    Reply reply = entries.isEmpty() ? EMPTY_RESPONSE : api.answer(call.with(bytes(request)));
    if (reply.status() != OK) {
      return reply;
    }
    ObjectNode body = json(reply.body());
    if (call.isToSqs()) {
      body.withArray("/Failed").addAll(failed);
    } else {
      body.putObject("UnprocessedItems").set(table, failed);
    }
    return reply.with(bytes(body));
  }

  public static ObjectNode json(byte[] body) {
    try {
      return (ObjectNode) JSON.readTree(body);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static byte[] bytes(ObjectNode json) {
    return json.toString().getBytes(UTF_8);
  }
}
