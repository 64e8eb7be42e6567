package io.delayline.ops.query.find;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.delayline.cli.RelayHttpClient;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.TopicPatterns;
import io.delayline.ops.base.QueryJson;
import java.net.URI;
import java.net.http.HttpResponse;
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
  static boolean anyWaits(List<String> addresses, String target) {
    List<Reply> replies;
    try (var http = new RelayHttpClient()) {
      var pending = addresses.stream().map(address -> query(http, address, target)).toList();
      replies = pending.stream().map(CompletableFuture::join).toList();
    }
    if (replies.contains(Reply.WAITS)) {
      return true;
    } else if (replies.contains(Reply.FAILED)) {
      throw new ServiceUnavailableException(
          "GET /api/status on replica %s failed. 'delayline backlog' shows the consumer lag."
              .formatted(addresses.get(replies.indexOf(Reply.FAILED))));
    }
    return false;
  }

  private static CompletableFuture<Reply> query(
      RelayHttpClient http, String address, String target) {
    return http.get(URI.create("http://" + address + "/api/status"), TIMEOUT)
        .thenApply(response -> parse(response, target))
        .exceptionally(_ -> Reply.FAILED);
  }

  private static Reply parse(HttpResponse<String> response, String target) {
    if (response.statusCode() != 200) {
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
