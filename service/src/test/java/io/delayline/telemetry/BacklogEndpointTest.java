package io.delayline.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.feature.backlog.BacklogCounter;
import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.backlog.ScalingForecast;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.ReplicaLifecycle;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BacklogEndpointTest {
  private static final String SHAPE =
      """
      {
        "asOf": "2026-06-01T12:00:00Z",
        "waiting": [
          {"due": "1m", "records": 0, "bytes": 0, "cancelled": 0, "remaining": 0},
          {"due": "15m", "records": 0, "bytes": 0, "cancelled": 0, "remaining": 0},
          {"due": "1h", "records": 3, "bytes": 9000000000, "cancelled": 0, "remaining": 3},
          {"due": "1d", "records": 3, "bytes": 9000000000, "cancelled": 0, "remaining": 3},
          {"due": "7d", "records": 3, "bytes": 9000000000, "cancelled": 0, "remaining": 3},
          {"due": "later", "records": 0, "bytes": 0, "cancelled": 0, "remaining": 0}
        ],
        "lastDue": "2026-06-01T12:30:00Z"
      }
      """;

  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final BacklogEndpoint report = new BacklogEndpoint(registry);

  @Test
  void reportsBucketsAndTheirAccuracy() throws Exception {
    ManualClock clock = new ManualClock(Instant.parse("2026-06-01T12:00:00Z"));
    TestTable table = new TestTable();
    table
        .backlog()
        .add(
            List.of(
                new BacklogMinute(clock.instant().getEpochSecond() + 1_800, 3, 9_000_000_000L)));
    BacklogCounter backlog =
        new BacklogCounter(
                table.backlog(),
                new ScalingForecast(Optional.empty(), 10_000, clock, new ReplicaLifecycle()),
                clock,
                clock::nanos)
            .withGauges(registry);
    assertThat(json().path("asOf").isNull()).isTrue();
    backlog.flushAndRefresh();
    JsonNode json = json();
    assertThat(json.path("exactness").asText()).contains("killed replica");
    ((ObjectNode) json).remove("exactness");
    assertThat(json).isEqualTo(new ObjectMapper().readTree(SHAPE));
  }

  private JsonNode json() throws Exception {
    return new ObjectMapper().readTree(report.json());
  }
}
