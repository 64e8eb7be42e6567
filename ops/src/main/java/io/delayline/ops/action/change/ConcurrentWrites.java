package io.delayline.ops.action.change;

import io.delayline.model.ApplicationId;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.ops.fact.id.IdRecords;
import io.delayline.ops.fact.topic.GroupOffsets;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the ids of the messages that the replicas may have indexed while a list was looked up. One
 * scan of the delay topics thus saves a second read of the index for all other ids.
 */
final class ConcurrentWrites {
  private static final Duration SCAN_TIME = Duration.ofSeconds(5);
  private static final int MAX_IDS = 100_000;

  private final IdRecords records;
  private final Optional<GroupOffsets> start;
  private final Set<ApplicationId> ids = new HashSet<>();
  private volatile boolean isComplete;

  /** Notes the committed offsets, so call it before the first lookup. */
  ConcurrentWrites(IdRecords records) {
    this.records = records;
    this.start = offsets(records);
  }

  private static Optional<GroupOffsets> offsets(IdRecords records) {
    try {
      return Optional.of(GroupOffsets.read(records.cluster(), records.all().topics()));
    } catch (ServiceUnavailableException _) {
      return Optional.empty();
    }
  }

  /** Reads the records since the noted offsets, so call it after the last request is written. */
  void scan() {
    try {
      isComplete =
          start.isPresent()
              && records.scan(
                  _ -> true,
                  records.all().from(start.get().unreadFrom()).within(SCAN_TIME),
                  this::note);
    } catch (ConfigurationException | ServiceUnavailableException _) {
      isComplete = false;
    }
  }

  private boolean note(SourceRecord record) {
    if (!HeaderNormalizer.contains(
        HeaderNormalizer.effective(record.headers()), HeaderNames.CANCEL)) {
      ApplicationId.of(record).ifPresent(ids::add);
    }
    return record.skipped() == null && ids.size() < MAX_IDS;
  }

  /** Returns true for every id unless the scan was complete. */
  boolean mayInclude(ApplicationId id) {
    return !isComplete || ids.contains(id);
  }
}
