package io.delayline.adapter.kafka.consumer;

import io.delayline.model.TimeZoneRules;
import io.delayline.relay.intake.PartitionOffsets;
import io.delayline.relay.intake.RequestProgress;
import io.delayline.relay.intake.SettledRanges;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/**
 * The read-ahead offset in the metadata of an offset commit.
 *
 * <p>It is not stored on brokers without topic ids or leader epochs. Omitting or ignoring it causes
 * only duplicates.
 *
 * @param offset every record below it is settled unless it is deferrable
 * @param leaderEpoch no record below the offset or in the ranges has a higher one, unless the log
 *     was truncated
 * @param version1Offset below it, the records that only version 2 defers are settled too; else 0
 * @param zoneRules the version of the time zone database that decided which records are deferrable
 * @param settled from a handover, and the deferrable records that the read-ahead has settled
 * @param logId {@code <cluster id>/<topic id>}
 */
public record ReadAheadMetadata(
    long offset,
    int leaderEpoch,
    long version1Offset,
    String zoneRules,
    SettledRanges settled,
    String logId,
    Optional<RequestProgress> requests) {
  static final String ZONE_RULES = TimeZoneRules.VERSION;

  private static final Pattern VERSION_1 =
      Pattern.compile("ahead-v1:(\\d{1,18}):(\\d{1,9}) (\\S+)");
  private static final Pattern VERSION_2 =
      Pattern.compile(
          "ahead-v2:(\\d{1,18}):(\\d{1,18}):(\\d{1,9}):(\\d{1,18}):(\\w+)(?::([\\w-]+))? (\\S+)");

  ReadAheadMetadata(
      long offset,
      int leaderEpoch,
      long version1Offset,
      String zoneRules,
      SettledRanges settled,
      String logId) {
    this(offset, leaderEpoch, version1Offset, zoneRules, settled, logId, Optional.empty());
  }

  /** Returns everything that a commit states. */
  public static PartitionOffsets offsetsOf(OffsetAndMetadata committed) {
    return of(committed)
        .map(stored -> stored.offsets(committed.offset()))
        .orElseGet(() -> PartitionOffsets.at(committed.offset()));
  }

  PartitionOffsets offsets(long committed) {
    return new PartitionOffsets(committed, offset, settled, requests);
  }

  /**
   * Empty for any other metadata, including later versions, and for metadata that was committed
   * with another offset: a tool that moves the offset back wants every record to be read again.
   */
  public static Optional<ReadAheadMetadata> of(OffsetAndMetadata committed) {
    Matcher v1 = VERSION_1.matcher(committed.metadata());
    if (v1.matches()) {
      long offset = Long.parseLong(v1.group(1));
      return Optional.of(
          new ReadAheadMetadata(
              offset,
              Integer.parseInt(v1.group(2)),
              offset,
              ZONE_RULES,
              SettledRanges.NONE,
              v1.group(3)));
    }
    Matcher v2 = VERSION_2.matcher(committed.metadata());
    return v2.matches() && Long.parseLong(v2.group(1)) == committed.offset()
        ? Optional.of(
            new ReadAheadMetadata(
                Long.parseLong(v2.group(2)),
                Integer.parseInt(v2.group(3)),
                Long.parseLong(v2.group(4)),
                v2.group(5),
                SettledRanges.decode(Objects.requireNonNullElse(v2.group(6), "")),
                v2.group(7),
                Optional.ofNullable(v2.group(6)).flatMap(RequestProgressMetadata::parse)))
        : Optional.empty();
  }

  /** Other zone rules may defer other records, so only what holds for every record remains. */
  ReadAheadMetadata forOwnZoneRules() {
    var polled = new SettledRanges(settled.polled(), List.of());
    return zoneRules.equals(ZONE_RULES)
        ? this
        : new ReadAheadMetadata(0, leaderEpoch, 0, ZONE_RULES, polled, logId);
  }

  /** Returns the metadata for a commit of this offset. Releases find the log id after the space. */
  String format(long committed) {
    long version1 = version1Offset > committed ? version1Offset : 0;
    String field =
        requests
            .map(progress -> RequestProgressMetadata.format(settled, progress))
            .orElseGet(() -> settled.end() > 0 ? settled.encode() : "");
    return String.format(
        Locale.ROOT,
        "ahead-v2:%d:%d:%d:%d:%s%s %s",
        committed,
        offset,
        leaderEpoch,
        version1,
        zoneRules,
        field.isEmpty() ? "" : ":" + field,
        logId);
  }

  /**
   * Returns metadata that lets the next owner skip nothing, and so needs no leader epoch or log id.
   */
  static String formatRequestsOnly(PartitionOffsets offsets, String logId) {
    return new ReadAheadMetadata(
            offsets.next(),
            0,
            0,
            ZONE_RULES,
            SettledRanges.NONE,
            logId.isEmpty() ? "-" : logId,
            offsets.requests())
        .format(offsets.next());
  }
}
