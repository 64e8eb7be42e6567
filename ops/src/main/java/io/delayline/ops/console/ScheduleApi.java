package io.delayline.ops.console;

import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.backlog.BurstForecast;
import io.delayline.model.PrintableText;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.query.backlog.BacklogQuery;
import io.delayline.ops.query.backlog.DueHistogram;
import io.delayline.ops.query.overview.InstallationMonitor;
import io.delayline.ops.query.pending.OverdueMessages;
import io.delayline.ops.query.pending.PendingFilter;
import io.delayline.ops.query.pending.PendingPage;
import io.delayline.ops.query.pending.PendingQuery;
import io.delayline.ops.source.TopicAdmin;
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
    var query = new BacklogQuery(client);
    String topic = request.optional("topic").orElse(null);
    if (topic == null) {
      return query.histogram(request.time("from"), request.time("to"), step);
    }
    DueHistogram counts = query.histogram(request.time("from"), request.time("to"), step, topic);
    // Messages can wait for a topic that is yet to be created.
    if (counts.buckets().stream().allMatch(bucket -> bucket.records() == 0)) {
      requireTopic(topic);
    }
    return counts;
  }

  private void requireTopic(String topic) {
    if (topic.chars().anyMatch(Character::isWhitespace)) {
      throw new IllegalArgumentException(
          "The topic %s has a space. Remove it.".formatted(PrintableText.quoted(topic)));
    }
    try (TopicAdmin admin = client.topics()) {
      if (admin.partitionCount(topic).isEmpty()) {
        throw new IllegalArgumentException(
            "The topic %s does not exist, and no message for it is due in this range. Check its spelling."
                .formatted(PrintableText.quoted(topic)));
      }
    } catch (ServiceUnavailableException _) {
      // An operator may have no permission for a target.
    }
  }

  OverdueMessages overdue(ApiRequest request) {
    return monitor.overdue(request.optional("topic").orElse(null));
  }

  PendingPage messages(ApiRequest request) {
    // A search of the past is slow, so it begins only where overdue messages are known to be.
    Instant future = Collections.max(List.of(request.time("from"), Instant.now()));
    Instant from = request.optionalTime("overdueSince").orElse(future);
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
