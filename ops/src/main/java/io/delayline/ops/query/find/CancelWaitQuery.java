package io.delayline.ops.query.find;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.TopicPatterns;
import io.delayline.ops.base.QueryJson;
import io.delayline.ops.source.Replicas;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Asks the replicas whether the messages of a target wait for unread cancels. */
final class CancelWaitQuery {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private enum Reply {
    WAITS,
    DOES_NOT_WAIT,
    FAILED
  }

  private CancelWaitQuery() {}

  /**
   * Queries all replicas concurrently.
   *
   * @throws ServiceUnavailableException if none reports a wait of this target, but one may have it
   */
  static boolean anyWaits(Replicas replicas, List<String> addresses, String target) {
    var pending = addresses.stream().map(address -> query(replicas, address, target)).toList();
    List<Reply> replies = pending.stream().map(CompletableFuture::join).toList();
    if (replies.contains(Reply.WAITS)) {
      return true;
    } else if (replies.contains(Reply.FAILED)) {
      throw new ServiceUnavailableException(
          "GET /api/status on replica %s failed. 'delayline backlog' shows the consumer lag."
              .formatted(addresses.get(replies.indexOf(Reply.FAILED))));
    }
    return false;
  }

  private static CompletableFuture<Reply> query(Replicas replicas, String address, String target) {
    return replicas
        .get(address, "/api/status", TIMEOUT)
        .thenApply(response -> response.map(each -> parse(each, target)).orElse(Reply.FAILED))
        .exceptionally(_ -> Reply.FAILED);
  }

  private static Reply parse(Replicas.Response response, String target) {
    if (response.status() != 200) {
      return Reply.FAILED;
    }
    try {
      return replyOf(QueryJson.MAPPER.readTree(response.body()), target);
    } catch (JsonProcessingException _) {
      return Reply.FAILED;
    }
  }

  private static Reply replyOf(JsonNode status, String target) {
    if (status.path("cancelWaitSeconds").asDouble() <= 0) {
      return Reply.DOES_NOT_WAIT;
    }
    List<String> globs =
        status.required("cancelWaitTargets").valueStream().map(JsonNode::asText).toList();
    return new TopicPatterns(globs).matches(target) ? Reply.WAITS : Reply.DOES_NOT_WAIT;
  }
}
