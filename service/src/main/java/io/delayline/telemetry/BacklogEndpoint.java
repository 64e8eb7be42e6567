package io.delayline.telemetry;

import io.delayline.feature.backlog.BacklogSummary;
import io.delayline.feature.backlog.BacklogSummary.BucketTotal;
import io.delayline.runtime.MeterNames;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the {@code /api/backlog} response from the backlog gauges. */
public record BacklogEndpoint(MeterRegistry registry) {

  /**
   * The response body.
   *
   * @param asOf when the counts were read; null before the first read, when all counts are 0
   * @param lastDue the minute in which the last record is due; null if the backlog is empty
   * @param exactness describes the accuracy of the counts
   */
  record BacklogResponse(
      @Nullable String asOf,
      List<BucketTotal> waiting,
      @Nullable String lastDue,
      String exactness) {}

  /** Returns the most recently read backlog. */
  public String json() {
    return StatusEndpoint.toJson(
        new BacklogResponse(
            time(MeterNames.BACKLOG_AS_OF),
            BacklogSummary.LABELS.stream().map(this::due).toList(),
            time(MeterNames.BACKLOG_LAST),
            BacklogSummary.ACCURACY_NOTE));
  }

  private BucketTotal due(String bound) {
    return new BucketTotal(
        bound,
        value(MeterNames.BACKLOG_RECORDS, "due", bound),
        value(MeterNames.BACKLOG_BYTES, "due", bound),
        value(MeterNames.BACKLOG_CANCELLED, "due", bound));
  }

  private @Nullable String time(String name) {
    long second = value(name);
    return second == 0 ? null : Instant.ofEpochSecond(second).toString();
  }

  private long value(String name, String... tags) {
    Gauge gauge = registry.find(name).tags(tags).gauge();
    return gauge == null ? 0 : Math.round(gauge.value());
  }
}
