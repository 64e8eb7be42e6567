package io.delayline.local.drill;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.delayline.local.drill.Fault.Reply;
import java.util.Map;

/** Builds responses in the JSON protocol of SQS and DynamoDB. */
public final class AwsReplies {
  private AwsReplies() {}

  public static Reply success(ObjectNode body) {
    return AwsBatchRequest.EMPTY_RESPONSE.with(AwsBatchRequest.bytes(body));
  }

  /** Builds an AWS error response. The code and message must not need JSON escaping. */
  public static Reply error(int status, String code, String message) {
    String body = "{\"__type\":\"" + code + "\",\"message\":\"" + message + "\"}";
    return new Reply(
        status, Map.of("content-type", "application/x-amz-json-1.0"), body.getBytes(UTF_8));
  }
}
