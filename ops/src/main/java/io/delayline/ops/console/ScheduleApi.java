package io.delayline.ops.console;

import io.delayline.feature.backlog.BurstForecast;
import io.delayline.model.PrintableText;
import io.delayline.ops.fact.output.Outputs;
import io.delayline.ops.query.overview.InstallationMonitor;
import io.delayline.ops.query.pending.DueHistogram;
import io.delayline.ops.query.pending.OverdueMessages;
import io.delayline.ops.query.pending.PendingFilter;
import io.delayline.ops.query.pending.PendingPage;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.ops.wiring.PendingWiring;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/** The operations of the Schedule view. */
record ScheduleApi(InstallationPorts ports, InstallationMonitor monitor, int replicaRate) {
  private static final int MAX_STEP_MINUTES = 24 * 60;

  DueHistogram histogram(ApiRequest request) {
    Duration step = Duration.ofMinutes(request.number("stepMinutes", 60, MAX_STEP_MINUTES));
    var query = PendingWiring.backlog(ports);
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
    if (new Outputs(ports.cluster(), ports.wall()).isMissing(topic)) {
      throw new IllegalArgumentException(
          "The topic %s does not exist, and no message for it is due in this range. Check its spelling."
              .formatted(PrintableText.quoted(topic)));
    }
  }

  OverdueMessages overdue(ApiRequest request) {
    return monitor.overdue(request.optional("topic").orElse(null));
  }

  PendingPage messages(ApiRequest request) {
    // A search of the past is slow, so it begins only where overdue messages are known to be.
    Instant future = Collections.max(List.of(request.time("from"), ports.wall().instant()));
    Instant from = request.optionalTime("overdueSince").orElse(future);
    var filter =
        new PendingFilter(from, request.time("to"), request.optional("topic").orElse(null), null);
    return PendingWiring.interactiveQuery(ports).page(filter, request.cursor(), request.pageSize());
  }

  BurstForecast bursts() {
    return PendingWiring.backlog(ports).bursts(monitor.replicaCount(), replicaRate);
  }
}
