package io.delayline.ops.console;

import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.backlog.BurstForecast;
import io.delayline.ops.backlog.BacklogQuery;
import io.delayline.ops.backlog.DueHistogram;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.overview.InstallationMonitor;
import io.delayline.ops.pending.PendingFilter;
import io.delayline.ops.pending.PendingPage;
import io.delayline.ops.pending.PendingQuery;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/** The operations of the Schedule view. */
record ScheduleApi(DeploymentClient client, InstallationMonitor monitor, int replicaRate) {
  private static final int MAX_STEP_MINUTES = 24 * 60;
  private static final Duration FORECAST_RANGE = Duration.ofDays(31);

  DueHistogram histogram(ApiRequest request) {
    Duration step = Duration.ofMinutes(request.number("stepMinutes", 60, MAX_STEP_MINUTES));
    return new BacklogQuery(client).histogram(request.time("from"), request.time("to"), step);
  }

  PendingPage messages(ApiRequest request) {
    // A search for overdue messages would not fit into the time of a page.
    Instant from = Collections.max(List.of(request.time("from"), Instant.now()));
    var filter =
        new PendingFilter(from, request.time("to"), request.optional("topic").orElse(null), null);
    return new PendingQuery(client).page(filter, request.cursor(), request.pageSize());
  }

  BurstForecast bursts() {
    Instant now = Instant.now();
    List<BacklogMinute> minutes =
        client
            .table()
            .backlog()
            .read(now.getEpochSecond(), now.plus(FORECAST_RANGE).getEpochSecond());
    return BurstForecast.of(minutes, now, monitor.replicaCount(), replicaRate);
  }
}
