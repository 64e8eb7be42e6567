package io.delayline.ops.query.pending;

import io.delayline.feature.journal.IrregularRecords;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.requests.decide.CancelRequest;
import io.delayline.feature.requests.headers.CancelRecord;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.fact.topic.PartitionSizes;
import io.delayline.ops.fact.topic.TopicRetention;
import io.delayline.ops.source.PartitionRange;
import io.delayline.ops.source.Scan;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.headers.DeferrableRecords;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Offers the messages of the delay topics that need not have a row: the unread ones, and those that
 * intake has sent straight to SQS.
 */
record TopicSearch(
    PendingSources sources,
    IntakeState intake,
    PendingFilter filter,
    SearchRange range,
    CandidateCheck check,
    Consumer<String> notes) {

  static final Duration INTERACTIVE_TIME = Duration.ofSeconds(2);

  /** Healthy replicas have committed a record by then. A listing may miss a younger request. */
  static final Duration INTAKE_TIME = Duration.ofSeconds(10);

  static final String UNFINISHED =
      "Short delays and unread records can be missing. 'delayline pending' lists all.";

  void run(PendingReader.Effort effort, Consumer<String> progress) {
    Instant readSince = range.overflowSince().orElse(range.from().minus(sources.queueRange()));
    Instant regularSince = readSince.minus(IrregularRecords.MAX_AGE);
    Instant writtenSince =
        sources.stores().journal().read(JournalEntry.Lag.class, readSince).stream()
            .map(JournalEntry.Lag::oldest)
            .reduce(regularSince, SearchRange::min);
    var sizes = new PartitionSizes();
    var records = new AtomicLong();
    var unreadRequests = new AtomicLong();
    boolean isComplete =
        sources
            .cluster()
            .forEach(
                scanSince(writtenSince)
                    .within(effort.isInteractive() ? INTERACTIVE_TIME : Deadline.UNLIMITED),
                record -> {
                  if (records.incrementAndGet() % 1_000 == 0) {
                    progress.accept(
                        "%,d records of the delay topics read".formatted(records.get()));
                  }
                  sizes.add(record);
                  if (offer(record)) {
                    unreadRequests.incrementAndGet();
                  }
                });
    check.flush();
    if (!isComplete) {
      notes.accept(UNFINISHED);
    }
    if (unreadRequests.get() > 0) {
      notes.accept(
          "The replicas have not read %,d cancels, replacements or series definitions, which are not applied. Try again when 'delayline backlog' shows no consumer lag."
              .formatted(unreadRequests.get()));
    }
    if (readSince.isBefore(range.now())) {
      new TopicRetention(sources.cluster(), sources.wall())
          .mayHaveDeletedSince(intake.offsets().ranges().values(), regularSince, sizes)
          .forEach(topic ->
              notes.accept(
                  "Messages in SQS can be missing, because the topic %s may have deleted records since %s. Raise its retention, and grant DescribeConfigs on it."
                      .formatted(topic, regularSince)));
    }
  }

  /** Selects the unread records, and those since a time. */
  private Scan scanSince(Instant time) {
    Map<SourcePartition, Long> starts = intake.offsets().offsetsAt(sources.cluster(), time);
    starts.replaceAll((each, offset) -> Math.min(offset, intake.offsets().unreadFrom(each)));
    return Scan.of(sources.config().topics().delayTopics()).from(starts);
  }

  /** Returns whether the record is a request that the replicas should have read. */
  private boolean offer(SourceRecord record) {
    boolean isUnread = intake.offsets().isUnread(record.origin());
    Instant end =
        isUnread || range.mayHaveOverflowed()
            ? range.to()
            : SearchRange.min(range.to(), range.now().plus(sources.queueRange()));
    if (!isUnread && DeferrableRecords.earliestTime(record).filter(end::isBefore).isPresent()) {
      return false;
    }
    DecodedRecord decoded = sources.settings().decode(record);
    decoded
        .messageToDeliver()
        .filter(each -> each.due().isBefore(end))
        .ifPresent(message -> check.offerRecord(message, isUnread));
    PartitionRange atStart = intake.offsets().ranges().get(SourcePartition.of(record.origin()));
    return isUnread
        && (atStart == null || record.origin().offset() < atStart.stableEnd())
        && record.timestamp().isBefore(range.now().minus(INTAKE_TIME))
        && requestTarget(decoded).filter(filter::hasTopic).isPresent();
  }

  static Optional<String> requestTarget(DecodedRecord decoded) {
    return switch (decoded) {
      case CancelRecord(CancelRequest cancel, _) -> Optional.of(cancel.subject().topic());
      case IndexedRecord(IndexEntry entry, _)
          when entry.kind() == IndexEntry.EntryKind.REQUEST || entry.movedFrom().isPresent() ->
          Optional.of(entry.key().topic());
      default -> Optional.empty();
    };
  }
}
