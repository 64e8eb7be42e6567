package io.delayline.ops.query.overview;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.delayline.ops.source.Replicas;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Reads the status and the counters of all replicas concurrently. */
record ReplicaScraper(Replicas replicas) {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
          .build();

  /** Returns one sample per address, including those that did not respond in time. */
  List<ReplicaSample> scrape(List<String> addresses) {
    var pending = addresses.stream().distinct().sorted().map(this::scrape).toList();
    return pending.stream().map(CompletableFuture::join).toList();
  }

  private CompletableFuture<ReplicaSample> scrape(String address) {
    return get(address, "/api/status")
        .thenCombine(
            get(address, "/metrics"),
            (status, metrics) ->
                new ReplicaSample(
                    address, parse(address, status), CounterValues.parse(metrics.body())))
        .exceptionally(_ -> unreachable(address));
  }

  private CompletableFuture<Replicas.Response> get(String address, String path) {
    return replicas.get(address, path, TIMEOUT).thenApply(Optional::orElseThrow);
  }

  private static ValueOrError<ReplicaSample.Status> parse(
      String address, Replicas.Response response) {
    try {
      return ValueOrError.of(JSON.readValue(response.body(), ReplicaSample.Status.class));
    } catch (JsonProcessingException e) {
      return ValueOrError.failed(
          "GET http://%s/api/status returned HTTP %d without a replica's status. Check the port."
              .formatted(address, response.status()));
    }
  }

  private static ReplicaSample unreachable(String address) {
    String error =
        "Replica %s does not respond. Check that it runs and that the console can reach its HTTP port."
            .formatted(address);
    return new ReplicaSample(address, ValueOrError.failed(error), CounterValues.ZERO);
  }
}
