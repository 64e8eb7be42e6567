package io.delayline.ops.recovery.survey;

import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.model.DelayedMessage;
import io.delayline.ops.base.PositionSet;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.recovery.context.SourceReader;
import io.delayline.ops.source.table.Table;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import io.delayline.relay.checkpoint.CheckpointSnapshot;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The read-only half of a {@code FullComparison}. It reads the table, the delay topics and the copy
 * of the table, in that order, and passes each item and record to the collectors that need it.
 */
public final class SourceComparison {
  private static final String SEARCHING = "Looking for missing messages";

  private final RecoveryContext context;
  private final Optional<Table> table;
  private final PromotionStart start;
  private final PurgeRecovery purges;
  private final PastResults results;
  private final WriteOrder order;

  // These collectors find what must be restored.
  private final MessageTally tally;
  private final MissingMessages messages;
  private final RequestSurvey requests;
  private final SeriesSurvey series;

  // These find the missing messages that are cancelled, and count the possible duplicates.
  private final ScannedMarkerMatcher scannedMarkers = new ScannedMarkerMatcher();
  private final ReplayedCancelForecast replayedCancels;
  private final RepeatedDeliveries repeats;

  private Duration readingTime = Duration.ZERO;
  private Optional<String> doubtAboutOffsets = Optional.empty();

  private SourceComparison(
      RecoveryContext context,
      Optional<Table> table,
      PromotionStart start,
      PurgeRecovery purges,
      PastResults results,
      ReportedCancelResults reported) {
    this.context = context;
    this.table = table;
    this.start = start;
    this.purges = purges;
    this.results = results;
    this.repeats = new RepeatedDeliveries(context);

    this.tally =
        new MessageTally(context, purges.known(purges.isComplete()), scannedMarkers::onMessage);
    this.messages =
        new MissingMessages(
            context, table, new SearchScope.Stopped(start), results, tally, repeats::onSeen);
    this.order = new WriteOrder(context.topicLogs(table));
    this.series = new SeriesSurvey(context, order);
    this.requests =
        new RequestSurvey(context, messages.inventory(), start, results, reported, order);
    this.replayedCancels = new ReplayedCancelForecast(context, messages.inventory(), reported);
  }

  /** Reads the table and the delay topics. The findings are complete after {@link #readCopy}. */
  public static SourceComparison read(
      RecoveryContext context, Optional<Table> table, PromotionStart start, PurgeRecovery purges) {
    PastResults results = PastResults.read(context, Optional.empty());
    ReportedCancelResults reported = ReportedCancelResults.read(context, results);
    var comparison = new SourceComparison(context, table, start, purges, results, reported);
    comparison.readTable();
    comparison.readTopics();
    return comparison;
  }

  private void readTable() {
    table.ifPresent(
        own -> context.reader().scan("Listing the messages", own, item -> onTableItem(item, own)));
    messages.endTable();
    requests.endScan();
  }

  private void readTopics() {
    if (context.offsets().haveExpired()) {
      doubtAboutOffsets = new ExpiredOffsets(context, messages.inventory(), results).settle();
    }
    context.reader().readTopics(SEARCHING, Optional.empty(), this::onRecord);
    readingTime = Duration.between(context.startedAt(), context.now());
  }

  /** Scans the copy of the table, if there is one, and completes the findings. Call it once. */
  public void readCopy() {
    readCopy(SEARCHING, _ -> {});
  }

  /** Completes the findings with a scan of the copy that first shows each item to a visitor. */
  public void readCopy(String task, Consumer<ScannedItem> visitor) {
    Instant began = context.now();
    if (context.copy().isPresent()) {
      Table copy = context.copy().get();
      context.reader().scan(task, copy, visitor.andThen(item -> onCopyItem(item, copy)));
    }
    leaveOutCancelled();
    requests.endScan();
    readingTime = readingTime.plus(Duration.between(began, context.now()));
  }

  private void onTableItem(ScannedItem item, Table own) {
    requests.onTableItem(item);
    messages.onTableItem(item).forEach(series::onMessage);
    onItem(item, own);
  }

  private void onCopyItem(ScannedItem item, Table copy) {
    messages.onCopyItem(item).forEach(series::onMessage);
    onItem(item, copy);
  }

  private void onItem(ScannedItem item, Table source) {
    if (item instanceof ScannedItem.Marker(var marker, var state)
        && marker.shard().second() >= context.cutoff().getEpochSecond()) {
      scannedMarkers.onMarker(marker, state);
      replayedCancels.onMarker(marker, state);
    }
    requests.onItem(item);
    series.onItem(item, source);
  }

  private void onRecord(SourceReader.TopicRecord record) {
    messages.onRecord(record);
    repeats.onRecord(record);
    if (!results.wasRejected(record.source())) {
      requests.onRecord(record);
      replayedCancels.onRecord(record, tally.contains(RecordPosition.of(record.source())));
      series.onRecord(record);
    }
  }

  private void leaveOutCancelled() {
    var cancelled = new PositionSet();
    scannedMarkers.cancelled(order).forEach(cancelled::add);
    tally.remove(cancelled);
    replayedCancels.cancelled(order).forEach(tally::markNotArriving);
  }

  /** Throws a {@link ConfigurationException} if the operator has yet to pass --unverified. */
  public void requireChoice() {
    if (doubtAboutOffsets.isPresent() && context.options().unverified().isEmpty()) {
      throw new ConfigurationException(
          "The recovery cannot continue until you pass --unverified. " + doubtAboutOffsets.get());
    }
    messages.requireChoice();
  }

  public MissingMessages messages() {
    return messages;
  }

  public RequestSurvey requests() {
    return requests;
  }

  public PastResults results() {
    return results;
  }

  /** Returns one occurrence of each series that was found. */
  public Stream<DelayedMessage> occurrences() {
    return series.occurrences().stream();
  }

  public DeliveredOccurrences deliveredOccurrences() {
    return requests.delivered();
  }

  public RecoverySurvey findings() {
    // If the table is a restored copy, it does not show what replicas did on the damaged table.
    int newCheckpoints =
        (start.isNew() && table.isPresent() ? 1 : 0)
            + (start.wasRecreated() || context.tableIsCopy() ? 1 : 0);
    return new RecoverySurvey(
        new RecoverySurvey.Full(
            copyTime(),
            table.isEmpty() || context.tableIsCopy(),
            context.offsets().haveExpired(),
            doubtAboutOffsets,
            repeats.count(newCheckpoints),
            requests.lacking(),
            readingTime),
        context.sources(table),
        start,
        purges,
        messages.findings(),
        series.running().size(),
        series.withoutContent(messages.inventory()).stream().toList(),
        requests.delivered().warning(),
        topicSince());
  }

  /**
   * Returns the time before which the delay topics may lack records; empty if they are complete.
   */
  public Optional<Instant> topicSince() {
    return context.oldestAfterDeletion().or(messages::completeSince);
  }

  /**
   * Returns when the copy was taken. The copy's frontier shows the time of its last tick, unless a
   * recovery has replaced the frontier and noted that time in the journal.
   */
  public Optional<Instant> copyTime() {
    Optional<Instant> noted =
        table
            .filter(_ -> context.tableIsCopy())
            .flatMap(copy ->
                copy
                    .stores()
                    .journal()
                    .read(JournalEntry.CopyAdopted.class, context.damagedAt())
                    .stream()
                    .findFirst())
            .map(JournalEntry.CopyAdopted::copiedAt);
    if (noted.isPresent()) {
      return noted;
    }
    return (context.tableIsCopy() ? start.stored() : copyCheckpoint())
        .map(checkpoint ->
            Instant.ofEpochSecond(checkpoint.frontier().second())
                .minus(context.config().shortDelay().shortDelayMax()));
  }

  public Optional<CheckpointSnapshot> copyCheckpoint() {
    return context.copy().flatMap(copy -> PromotionStart.read(context, copy));
  }
}
