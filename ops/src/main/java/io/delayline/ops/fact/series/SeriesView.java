package io.delayline.ops.fact.series;

import io.delayline.model.RecordOrigin;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A series as queries report it. It has either {@code every} or {@code cron}.
 *
 * @param detail explains the state in sentences
 * @param zoneRules the version of the time zone rules that gave {@code next}; null for an interval
 * @param origin the position of the definition in its delay topic
 * @param claimed the due time of the latest occurrence that a replica has taken for delivery
 * @param endsAt no occurrence is due at or after this time
 * @param notes the reasons why the state may be wrong or unknown, and warnings about the schedule
 */
public record SeriesView(
    String topic,
    String id,
    State state,
    String detail,
    @Nullable String every,
    @Nullable String cron,
    String zone,
    @Nullable String zoneRules,
    @Nullable String spread,
    RecordOrigin origin,
    Instant written,
    @Nullable Instant claimed,
    @Nullable Instant endsAt,
    List<Occurrence> next,
    List<String> notes) {
  public enum State {
    ACTIVE,
    /** No replica has claimed an occurrence long after its due time. */
    OVERDUE,
    /** A cancel or a replacement has ended it. */
    STOPPED,
    /** A purge covers its definition. */
    PURGED,
    /** It has ended without a request, usually at {@code delay-ends}. */
    ENDED,
    /** Nothing has stopped it, but this program cannot read its schedule. */
    UNKNOWN
  }

  /**
   * A future due time.
   *
   * @param local the same time in the zone of the series
   * @param cancelled whether a cancel by due time skips this occurrence
   */
  public record Occurrence(Instant due, String local, boolean cancelled) {}
}
