package io.delayline.local.drill;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.delayline.local.drill.Fault.Call;
import io.delayline.local.drill.Fault.Reply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CountDownLatch;

/** Common AWS failures, for example {@code Faults.throttled().times(3).of("SendMessageBatch")}. */
public final class Faults {
  private static final int BAD_REQUEST = 400;
  private static final int UNAVAILABLE = 503;

  private Faults() {}

  /** Fails the whole request with a throttling error. */
  public static Fault throttled() {
    return (call, api) -> throttled(call);
  }

  static Reply throttled(Call call) {
    return call.isToSqs()
        ? error(BAD_REQUEST, "com.amazonaws.sqs#RequestThrottled")
        : error(
            BAD_REQUEST, "com.amazonaws.dynamodb.v20120810#ProvisionedThroughputExceededException");
  }

  /** Denies requests that need one of these IAM actions. */
  public static Fault denied(Set<String> actions) {
    return (call, api) ->
        actions.contains(permission(call))
            ? error(BAD_REQUEST, "AccessDeniedException")
            : api.answer(call);
  }

  /** SQS batch actions use the IAM permission of the single-message action. */
  private static String permission(Call call) {
    return call.isToSqs()
        ? "sqs:" + call.action().replaceFirst("Batch$", "")
        : "dynamodb:" + call.action().replace(PartiQlSelect.ACTION, "PartiQLSelect");
  }

  /** Fails the request with HTTP 503. */
  public static Fault unavailable() {
    return (call, api) -> error(UNAVAILABLE, "ServiceUnavailable");
  }

  /** Reports every second batch entry as a retriable failure (SQS) or unprocessed (DynamoDB). */
  public static Fault partRefused() {
    return (call, api) -> {
      if (!AwsBatchRequest.isBatch(call)) {
        return api.answer(call);
      }
      AwsBatchRequest batch = new AwsBatchRequest(call);
      for (int i = batch.size() - 1; i > 0; i -= 2) {
        batch.failRetriably(i);
      }
      return batch.forward(api);
    };
  }

  /** Throttles each DynamoDB partition key above 3,000 read or 1,000 write units per second. */
  public static Fault partitionLimits() {
    return new PartitionLimits(System::nanoTime);
  }

  /**
   * Confirms an SQS batch delete without forwarding it. The messages return after their visibility
   * timeout, as they do from an SQS server that missed the delete.
   */
  public static Fault deleteIgnored() {
    Fault ignore =
        (call, api) -> {
          ObjectNode body = JsonNodeFactory.instance.objectNode();
          ArrayNode successful = body.putArray("Successful");
          body.putArray("Failed");
          AwsBatchRequest.json(call.body())
              .path("Entries")
              .forEach(entry -> successful.addObject().set("Id", entry.get("Id")));
          return AwsBatchRequest.EMPTY_RESPONSE.with(AwsBatchRequest.bytes(body));
        };
    return ignore.of("DeleteMessageBatch");
  }

  /** Drops the connection without forwarding the request. */
  public static Fault requestLost() {
    return (call, api) -> {
      throw connectionDropped(call);
    };
  }

  /** Forwards the request, then drops the connection without a response. */
  public static Fault answerLost() {
    return (call, api) -> {
      api.answer(call);
      throw connectionDropped(call);
    };
  }

  /** Forwards the request and delays the response. */
  public static Fault slow(Duration by) {
    return (call, api) -> {
      Reply reply = api.answer(call);
      Thread.sleep(by);
      return reply;
    };
  }

  /** Holds the connection open without forwarding or responding, until the proxy stops. */
  public static Fault blackHole() {
    return (call, api) -> {
      new CountDownLatch(1).await();
      throw connectionDropped(call);
    };
  }

  private static UncheckedIOException connectionDropped(Call call) {
    return new UncheckedIOException(
        new IOException(call.action() + ": connection dropped by the proxy"));
  }

  private static Reply error(int status, String code) {
    return AwsReplies.error(status, code, "Fault injected by the proxy.");
  }
}
