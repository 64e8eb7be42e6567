package io.delayline.ops.query.find;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.delayline.adapter.kafka.admin.ConsumerGroupMembers;
import io.delayline.model.MessageId;
import io.delayline.ops.source.Replicas;
import java.io.IOException;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The result of querying {@code /api/held} on every replica.
 *
 * @param holder {@code host:port} of a replica that holds the message in memory
 * @param warnings reasons why the result may be incomplete
 */
public record ReplicaQueryResult(Optional<String> holder, List<String> warnings) {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final JsonMapper JSON = new JsonMapper();

  /**
   * One replica's response.
   *
   * @param error empty if the request succeeded
   */
  private record ReplicaResponse(String address, boolean holds, String error) {}

  /** Queries all replicas concurrently, with a two-second timeout each. */
  static ReplicaQueryResult query(
      Replicas replicas, ConsumerGroupMembers members, String target, MessageId id) {
    String path =
        "/api/held?topic=%s&id=%s&due=%d"
            .formatted(encoded(target), encoded(id.delayId()), id.due().toEpochMilli());
    var pending =
        members.addresses().stream()
            .map(at -> replicas.get(at, path, TIMEOUT).thenApply(response -> parse(at, response)))
            .toList();
    return of(pending.stream().map(CompletableFuture::join).toList(), members.isStable());
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8);
  }

  private static ReplicaResponse parse(String address, Optional<Replicas.Response> reply) {
    Replicas.Response response = reply.orElse(null);
    if (response == null) {
      return new ReplicaResponse(address, false, "no response");
    }
    try {
      return response.status() == 200
          ? new ReplicaResponse(
              address, JSON.readTree(response.body()).path("held").asBoolean(), "")
          : new ReplicaResponse(address, false, "HTTP " + response.status());
    } catch (IOException e) {
      return new ReplicaResponse(address, false, "the response is not JSON");
    }
  }

  private static ReplicaQueryResult of(List<ReplicaResponse> replies, boolean isStable) {
    List<String> warnings = new ArrayList<>();
    for (ReplicaResponse reply : replies) {
      if (!reply.error().isEmpty()) {
        warnings.add(
            "GET /api/held on replica %s failed: %s. The message may be on that replica; check that its HTTP port is reachable from here."
                .formatted(reply.address(), reply.error()));
      }
    }
    if (replies.isEmpty()) {
      warnings.add("No replica is running: the consumer group has no members. Start one.");
    }
    if (!isStable) {
      warnings.add(
          "The consumer group is rebalancing; some replicas may not have been checked. Retry in a"
              + " few seconds.");
    }
    return new ReplicaQueryResult(
        replies.stream().filter(ReplicaResponse::holds).map(ReplicaResponse::address).findFirst(),
        warnings);
  }
}
