package io.delayline.local.drill;

import com.fasterxml.jackson.databind.JsonNode;
import io.delayline.local.drill.Fault.Call;
import io.delayline.local.drill.Fault.Reply;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Records the requests that broke an AWS limit. */
final class LimitViolationLog {
  private static final int BAD_REQUEST = 400;

  /**
   * A limit broken by a request or batch entry.
   *
   * @param code the AWS error code
   * @param reason a human-readable description
   */
  record LimitViolation(String code, String reason) {}

  private final List<String> all = new ArrayList<>();

  /** One description per violation, oldest first. */
  synchronized List<String> all() {
    return List.copyOf(all);
  }

  synchronized void add(Call call, LimitViolation violation) {
    all.add("%s to %s: %s".formatted(call.action(), resource(call), violation.reason()));
  }

  /** The queue's URL, or the table's name. */
  private static String resource(Call call) {
    JsonNode request = AwsBatchRequest.json(call.body());
    Iterator<String> tables = request.path("RequestItems").fieldNames();
    return tables.hasNext()
        ? tables.next()
        : request.path("QueueUrl").asText(request.path("TableName").asText());
  }

  /** Records a violation by a whole request and returns the AWS error response. */
  Reply reject(Call call, LimitViolation violation) {
    add(call, violation);
    return AwsReplies.error(BAD_REQUEST, violation.code(), violation.reason());
  }
}
