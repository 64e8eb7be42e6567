package io.delayline.ops.recovery.survey;

import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SourceRecord;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.recovery.context.SourceReader;
import io.delayline.order.RecordPosition;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.runtime.ConfigurationException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * Finds the records of the delay topics that the replicas may have read with other settings than a
 * recovery knows. Thread-safe.
 */
final class SettingsCheck {
  /** The codes that depend on the allow-lists, the horizon or the retry policies. */
  private static final Set<RejectReason> DEPENDING_ON_SETTINGS =
      EnumSet.of(
          RejectReason.TARGET_NOT_ALLOWED,
          RejectReason.TOO_FAR,
          RejectReason.RETRY_UNKNOWN,
          RejectReason.RETRIES_EXHAUSTED);

  /**
   * The headers that need a setting. A replica without the setting rejects them with a code that is
   * not among the ones above.
   */
  private static final List<String> NEEDING_SETTINGS =
      List.of(
          HeaderNames.CANCEL,
          HeaderNames.REPLACES,
          HeaderNames.LEVEL,
          HeaderNames.EVERY,
          HeaderNames.CRON);

  private final RecoveryContext context;
  private final TableInventory inventory;
  private final PastResults results;
  private final Map<RejectReason, Long> invalid = new ConcurrentSkipListMap<>();
  private final AtomicLong uncertain = new AtomicLong();

  SettingsCheck(RecoveryContext context, TableInventory inventory, PastResults results) {
    this.context = context;
    this.inventory = inventory;
    this.results = results;
  }

  /** Throws a {@link ConfigurationException} if the record shows that the settings are wrong. */
  void onRecord(SourceReader.TopicRecord record, boolean isMissing) {
    SourceRecord source = record.source();
    if (!record.settled() || inventory.messages.contains(RecordPosition.of(source))) {
      return;
    }
    if (record.decoded() instanceof DecodedRecord.Rejected(Rejection rejection)) {
      invalid.merge(rejection.reason(), 1L, Long::sum);
      if (dependsOnSettings(source, rejection) && wasAccepted(source)) {
        throw new ConfigurationException(
            "The replicas have accepted the record %s, which has no dead letter. These settings reject it: %s Run the command with the settings that the replicas had at %s.%s"
                .formatted(
                    source.origin(), rejection.detail(), source.timestamp(), adviceOnCopy()));
      }
    } else if (isDueTimeUncertain(record, isMissing)) {
      uncertain.incrementAndGet();
    }
  }

  /**
   * Returns whether the record's due time is uncertain in a way that affects the recovery. The due
   * time does not matter if the message is known to be finished.
   */
  private boolean isDueTimeUncertain(SourceReader.TopicRecord record, boolean isMissing) {
    if (context.settings().areKnownAt(record.source().timestamp())) {
      return isMissing && !record.earlier().isEmpty();
    }
    return SourceReader.takesDelayFromSettings(record.source())
        && (isMissing
            || record.decoded().messageToDeliver().filter(context::isAfterCutoff).isEmpty());
  }

  private String adviceOnCopy() {
    return context.copy().isPresent() || context.tableIsCopy()
        ? ""
        : " If the table is lost, a copy that is restored to %s may have them; pass it as --restored-table."
            .formatted(context.restoreTo());
  }

  private static boolean dependsOnSettings(SourceRecord record, Rejection rejection) {
    return DEPENDING_ON_SETTINGS.contains(rejection.reason())
        || NEEDING_SETTINGS.stream()
            .anyMatch(name -> HeaderNormalizer.contains(record.headers(), name));
  }

  /**
   * Returns whether a replica with unknown settings has accepted the record. If the offsets have
   * expired, a record written just before the damage may never have been read.
   */
  private boolean wasAccepted(SourceRecord record) {
    return !context.settings().areKnownAt(record.timestamp())
        && (!context.offsets().haveExpired() || record.timestamp().isBefore(context.cutoff()))
        && results.wasNeverDeadLetter(record);
  }

  List<String> describe() {
    List<String> limits = new ArrayList<>();
    if (uncertain.get() > 0) {
      limits.add(
          "%d records have delay-retry or delay-level, and the table does not show which settings the replicas applied to them. Each gets the latest due time that this shell's or the recorded settings give, and counts as delivered if that time has long passed. If a delay was longer then, set DELAYLINE_LEVELS or the retry policy to that value, and run the command again."
              .formatted(uncertain.get()));
    }
    if (!invalid.isEmpty()) {
      limits.add(
          "These invalid records are skipped: %s. Check that 'delayline dead-letters' lists them. If it does not, use the settings that the replicas had then."
              .formatted(
                  invalid.entrySet().stream()
                      .map(each -> each.getValue() + " " + each.getKey())
                      .collect(Collectors.joining(", "))));
    }
    return limits;
  }
}
