package io.delayline.ops.find;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.delayline.cli.RelayHttpClient;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.client.QueryJson;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Asks the replicas whether messages wait for unread cancels. */
final class CancelWaitQuery {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private enum Reply {
    WAITS,
    DOES_NOT_WAIT,
    UNKNOWN
  }

  private CancelWaitQuery() {}

  /**
   * Queries all replicas concurrently.
   *
   * @throws ServiceUnavailableException if none reports a wait, but one could not be asked
   */
  static boolean anyWaits(List<String> addresses) {
    try (var http = new RelayHttpClient()) {
      var pending = addresses.stream().map(address -> query(http, address)).toList();
      List<Reply> replies = pending.stream().map(CompletableFuture::join).toList();
      if (!replies.contains(Reply.WAITS) && replies.contains(Reply.UNKNOWN)) {
        throw new ServiceUnavailableException(
            "GET /api/status on replica %s failed. 'delayline backlog' shows the consumer lag."
                .formatted(addresses.get(replies.indexOf(Reply.UNKNOWN))));
      }
      return replies.contains(Reply.WAITS);
    }
  }

  private static CompletableFuture<Reply> query(RelayHttpClient http, String address) {
    return http.get(URI.create("http://" + address + "/api/status"), TIMEOUT)
        .thenApply(CancelWaitQuery::parse)
        .exceptionally(_ -> Reply.UNKNOWN);
  }

  /**
   * Parses a replica's status. Replicas up to 0.6.0 never wait, and their status has no field for
   * it.
   */
  private static Reply parse(HttpResponse<String> response) {
    if (response.statusCode() != 200) {
      return Reply.UNKNOWN;
    }
    try {
      return QueryJson.MAPPER.readTree(response.body()).path("cancelWaitSeconds").asDouble() > 0
          ? Reply.WAITS
          : Reply.DOES_NOT_WAIT;
    } catch (JsonProcessingException _) {
      return Reply.UNKNOWN;
    }
  }
}
