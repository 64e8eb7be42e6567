package io.delayline.model;

import java.time.Instant;
import java.time.ZoneId;
import java.time.zone.ZoneRulesProvider;
import java.util.Optional;

/** Describes the time zone database, which is part of the Java runtime. */
public final class TimeZoneRules {
  /** The IANA version, such as 2026a. */
  public static final String VERSION = ZoneRulesProvider.getVersions("Europe/London").lastKey();

  private TimeZoneRules() {}

  /** Warns about the zone of a series whose name has the opposite sign of its offset. */
  public static Optional<String> signWarning(Recurrence series) {
    if (!(series.rule() instanceof CronSchedule(_, ZoneId zone))
        || !zone.getId().matches("Etc/GMT[+-][1-9]\\d?")) {
      return Optional.empty();
    }
    return Optional.of(
        "%s means UTC%s, because these names have the opposite sign. It also ignores daylight saving time. Prefer a region such as Europe/Berlin."
            .formatted(zone, zone.getRules().getOffset(Instant.EPOCH)));
  }
}
