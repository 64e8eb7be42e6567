package io.delayline.ops.recovery.survey;

import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.codec.WaitingDeadLetter;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SourceRecord;
import io.delayline.ops.fact.stored.BundleReader;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.recovery.context.SourceReader;
import io.delayline.ops.source.table.Table;
import io.delayline.order.RecordPosition;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.runtime.ConfigurationException;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * One search for missing single messages. Show it the table first, and then the other sources. It
 * keeps only positions, so restoring reads the sources again. Thread-safe.
 */
public final class MissingMessages {
  private static final String RESTORING = "Restoring the missing messages";

  private final TableInventory inventory;
  private final PastResults results;
  private final SourceReader reader;
  private final TopicCoverage coverage;
  private final RecoveryContext context;
  private final SearchScope scope;
  private final MessageTally tally;
  private final RowContents contents;
  private final MessageEvidence evidence;
  private final SettingsCheck settings;
  private final OverdueMessageCheck overdue;
  private final Consumer<DelayedMessage> onSeen;
  private final Set<RowPartitionKey> tablePartitions = ConcurrentHashMap.newKeySet();
  private volatile boolean copyHasMessages;
  private volatile long vanished;

  /**
   * Begins a search.
   *
   * @param onSeen receives every message of every source, whether or not it is missing
   */
  public MissingMessages(
      RecoveryContext context,
      Optional<Table> table,
      SearchScope scope,
      PastResults results,
      MessageTally tally,
      Consumer<DelayedMessage> onSeen) {
    this.context = context;
    this.scope = scope;
    this.results = results;
    this.tally = tally;
    this.onSeen = onSeen;
    this.contents = new RowContents(context, table);
    this.reader =
        new SourceReader(
            context, context.offsets()::isSettled, scope instanceof SearchScope.Running);
    this.coverage = new TopicCoverage(context, table, scope.writtenFrom().orElse(Instant.MIN));
    this.inventory = new TableInventory(scope, contents, onSeen.andThen(coverage::onStored));
    this.evidence = new MessageEvidence(context, table, scope, contents, results);
    this.settings = new SettingsCheck(context, inventory, results);
    this.overdue = new OverdueMessageCheck(context);
  }

  /** Returns what the table's items have shown so far. */
  public TableInventory inventory() {
    return inventory;
  }

  /** See {@link TopicCoverage#completeSince}. */
  public Optional<Instant> completeSince() {
    return coverage.completeSince();
  }

  /** Passes the records of the delay topics to {@link #onRecord}. */
  public void readTopics() {
    reader.readTopics("Looking for missing messages", scope.writtenFrom(), this::onRecord);
  }

  /** Returns the messages of a row that promotion has passed. */
  public List<DelayedMessage> onTableItem(ScannedItem item) {
    inventory.add(item);
    return item instanceof ScannedItem.Row row && !scope.holds(row.key())
        ? onRow(row, () -> tablePartitions.add(row.key().key()))
        : List.of();
  }

  /** Like {@link #onTableItem}, if an earlier search has read the rows after the cutoff. */
  public void onTableItemAgain(ScannedItem item) {
    inventory.add(item);
    if (item instanceof ScannedItem.Row row && !row.bundle().isReference()) {
      RowPartitionKey key = row.key().key();
      if (key.start().isBefore(context.cutoff()) && key.start().isAfter(context.waitingFrom())) {
        messagesOf(row).forEach(this::sampleIfOverdue);
      }
    }
  }

  private void sampleIfOverdue(DelayedMessage message) {
    if (overdue.mayHaveWaited(message) && !tally.isPurged(message)) {
      overdue.add(message);
    }
  }

  public void endTable() {
    inventory.withoutContent.forEach(
        message -> tally.add(message, evidence.judge(message, List.of())));
    tally.remove(inventory.messages);
  }

  /** Returns the messages of a row. */
  List<DelayedMessage> onCopyItem(ScannedItem item) {
    return item instanceof ScannedItem.Row row
        ? onRow(row, () -> copyHasMessages = true)
        : List.of();
  }

  private List<DelayedMessage> onRow(ScannedItem.Row row, Runnable onMissing) {
    List<DelayedMessage> messages = messagesOf(row);
    for (DelayedMessage message : messages) {
      onSeen.accept(message);
      coverage.onStored(message);
      sampleIfOverdue(message);
      if (isMissing(message, List.of())) {
        onMissing.run();
      }
    }
    return messages;
  }

  void onRecord(SourceReader.TopicRecord record) {
    Optional<DelayedMessage> message = record.decoded().messageToDeliver();
    message.ifPresent(onSeen);
    coverage.onRecord(record.source());
    if (scope instanceof SearchScope.Stopped) { // Otherwise the table has lost no marker.
      overdue.onRecord(record);
    }
    if (scope.holds(record)) {
      tally.markUnread(RecordPosition.of(record.source()));
    } else if (hasKnownDueTime(record)) {
      message.ifPresent(this::sampleIfOverdue);
    }
    boolean isMissing =
        !scope.holds(record)
            && !tally.contains(RecordPosition.of(record.source()))
            && message
                .filter(
                    each -> !each.due().isAfter(scope.dueUntil()) || !record.earlier().isEmpty())
                .filter(each -> isMissing(each, record.earlier()))
                .isPresent();
    Optional<DelayedMessage> letter = lostDeadLetter(record).filter(_ -> !scope.holds(record));
    if (letter.isPresent()) {
      var _ = isMissing(letter.get(), List.of());
    } else {
      settings.onRecord(record, isMissing);
    }
  }

  /** A rejected record whose dead letter never arrived may have waited in a lost queue. */
  private Optional<DelayedMessage> lostDeadLetter(SourceReader.TopicRecord record) {
    SourceRecord source = record.source();
    return record.decoded() instanceof DecodedRecord.Rejected(var rejection)
            && record.settled()
            && source.skipped() == null // A replica can have a higher read limit.
            && context.settings().areKnownAt(source.timestamp())
            && results.wasNeverDeadLetter(source)
        ? Optional.of(WaitingDeadLetter.of(source, rejection, context.startedAt()))
        : Optional.empty();
  }

  private boolean hasKnownDueTime(SourceReader.TopicRecord record) {
    return record.earlier().isEmpty()
        && (context.settings().areKnownAt(record.source().timestamp())
            || !SourceReader.takesDelayFromSettings(record.source()));
  }

  private boolean isStoredOrFinished(DelayedMessage message) {
    return inventory.messages.contains(RecordPosition.of(message.source()))
        || results.hasDeadLetterAt(message.source().origin())
        || evidence.isCancelled(message);
  }

  private boolean isMissing(DelayedMessage message, List<DelayedMessage> earlier) {
    return !Occurrence.is(message)
        && !inventory.messages.contains(RecordPosition.of(message.source()))
        && tally.add(message, evidence.judge(message, earlier));
  }

  private List<DelayedMessage> messagesOf(ScannedItem.Row row) {
    Instant dueUntil =
        BundleReader.sliceOf(row.bundle()).filter(scope::isLost).isPresent()
            ? Instant.MAX
            : scope.dueUntil();
    return contents.messages(row, context.cutoff(), dueUntil).orElse(List.of()).stream()
        .filter(message -> !message.due().isAfter(dueUntil))
        .toList();
  }

  public void confirmLostContent() {
    tally.withoutContent().removeAll(deliveredMeanwhile(tally.withoutContent()));
  }

  /**
   * Returns the messages that were delivered during the search. Such a message has no content,
   * because a running replica deletes the chunks of a message that it has delivered.
   */
  private Set<DelayedMessage> deliveredMeanwhile(Collection<DelayedMessage> withoutContent) {
    if (!withoutContent.isEmpty()) {
      results.forgetTargets();
    }
    return withoutContent.stream().filter(results::wasDelivered).collect(Collectors.toSet());
  }

  public RecoverySurvey.Messages findings() {
    return new RecoverySurvey.Messages(
        tally.arriving(),
        tally.unverified(),
        vanished,
        tally.withoutContent().size(),
        contents.lostSlices(),
        results.unreadTopics(),
        results.incompleteTargets(),
        settings.describe(),
        overdue.firstMissing(this::isStoredOrFinished));
  }

  public void requireChoice() {
    if (context.options().unverified().isEmpty() && tally.unverified() > 0) {
      throw new ConfigurationException(
          "The recovery cannot continue until you pass --unverified. "
              + findings().describeUnverified());
    }
  }

  /**
   * Passes on the waiting messages, and counts those that no source has any longer. Rows come
   * before the topics, because they have the due time that a replica has computed.
   */
  public void readAgain(Table table, Consumer<DelayedMessage> rows) {
    requireChoice();
    readRows(table, rows);
    // The recovery may have restored cancels since the search, under times that no replica checks.
    var cancelled = context.withdrawals(table);
    Optional<Instant> waitingFrom = tally.waitingFrom();
    if (waitingFrom.isPresent()) {
      reader.readTopics(RESTORING, waitingFrom, record -> passOn(record, cancelled, rows));
    }
    vanished = tally.waiting();
  }

  private void readRows(Table table, Consumer<DelayedMessage> rows) {
    Queue<DelayedMessage> emptied = new LinkedBlockingQueue<>(MessageTally.MAX_WITHOUT_CONTENT);
    Consumer<ScannedItem> visitor =
        item -> {
          if (item instanceof ScannedItem.Row row) {
            messagesOf(row).forEach(message -> passOn(message, rows, emptied));
          }
        };
    reader.query(
        RESTORING,
        table,
        tablePartitions.stream().sorted(Comparator.comparingLong(RowPartitionKey::second)),
        visitor);
    context
        .copy()
        .filter(_ -> copyHasMessages)
        .ifPresent(copy -> reader.scan(RESTORING, copy, visitor));
    deliveredMeanwhile(emptied)
        .forEach(message -> tally.markDone(RecordPosition.of(message.source())));
  }

  /**
   * @param emptied receives the message if its chunks are missing
   */
  private void passOn(
      DelayedMessage message, Consumer<DelayedMessage> rows, Queue<DelayedMessage> emptied) {
    RecordPosition position = RecordPosition.of(message.source());
    if (!tally.isWaiting(position)) {
      return;
    }
    if (contents.withPayload(message).isEmpty()) {
      emptied.offer(message);
    } else if (tally.markDone(position)) {
      rows.accept(message);
    }
  }

  private void passOn(
      SourceReader.TopicRecord record, Withdrawals cancelled, Consumer<DelayedMessage> rows) {
    RecordPosition position = RecordPosition.of(record.source());
    Optional<DelayedMessage> message =
        record.decoded().messageToDeliver().or(() -> lostDeadLetter(record));
    if (message.isPresent()
        && tally.isWaiting(position)
        && tally.markDone(position)
        && record.earlier().stream().noneMatch(cancelled::isKnownCancelled)) {
      rows.accept(message.get());
    }
  }
}
