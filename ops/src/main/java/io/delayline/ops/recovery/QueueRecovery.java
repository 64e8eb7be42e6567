package io.delayline.ops.recovery;

import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.recovery.plan.RecoveryEstimate;
import io.delayline.ops.recovery.plan.RecoveryPlan;
import io.delayline.ops.recovery.plan.RecoveryPlanner;
import io.delayline.ops.recovery.restore.LostOccurrences;
import io.delayline.ops.recovery.restore.RowWriter;
import io.delayline.ops.recovery.survey.BacklogCheck;
import io.delayline.ops.recovery.survey.EndedSeries;
import io.delayline.ops.recovery.survey.LostQueue;
import io.delayline.ops.recovery.survey.MessageTally;
import io.delayline.ops.recovery.survey.MissingMessages;
import io.delayline.ops.recovery.survey.PastResults;
import io.delayline.ops.recovery.survey.PromotionStart;
import io.delayline.ops.recovery.survey.PurgeRecovery;
import io.delayline.ops.recovery.survey.RecoverySurvey;
import io.delayline.ops.recovery.survey.SearchScope;
import io.delayline.ops.source.table.Table;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Recovers a purged or deleted queue while the replicas run. The table is intact, so it still has
 * the cancels, the purges and the series.
 *
 * <p>The first search covers only the due times that a queue normally holds. If the queue may have
 * held other messages, a second search compares the whole delay topic with the whole table. The
 * second search has no deadline, because it does not depend on promoted rows.
 */
final class QueueRecovery implements Recovery {
  /** The longest time from a replica's read of the journal until it has rolled a row back. */
  private static final Duration ROLLBACK_TIME = Duration.ofSeconds(8);

  private final RecoveryContext context;
  private final Table table;
  private final LostQueue loss;
  private final PurgeRecovery purges;
  private final LostOccurrences occurrences;
  private final MessageTally tally;
  private final BacklogCheck backlog;
  private final List<MissingMessages> searches = new ArrayList<>();
  private long foundFirst;
  private Optional<Instant> topicSince = Optional.empty();
  private Optional<String> endedSeriesGap = Optional.empty();
  private Instant rollbacksEndAt = Instant.MIN;

  private QueueRecovery(
      RecoveryContext context,
      Table table,
      LostQueue loss,
      PurgeRecovery purges,
      LostOccurrences occurrences) {
    this.occurrences = occurrences;
    this.context = context;
    this.table = table;
    this.loss = loss;
    this.purges = purges;
    this.tally = new MessageTally(context, purges.known(true), _ -> {});
    this.backlog = new BacklogCheck(context);
  }

  static QueueRecovery survey(RecoveryContext context, Table table, PromotionStart start) {
    var loss = LostQueue.read(context, table.stores(), start);
    var scope = new SearchScope.Running(loss, loss.dueUntil(), Optional.of(loss.writtenFrom()));
    var results = PastResults.read(context, scope.writtenFrom());
    var recovery =
        new QueueRecovery(
            context,
            table,
            loss,
            PurgeRecovery.of(context, Optional.of(table)),
            LostOccurrences.find(context, table.stores().idIndex(), results));
    recovery.searchQueueRange(scope, results);
    return recovery;
  }

  private void searchQueueRange(SearchScope scope, PastResults results) {
    backlog.readCounts(table.stores().backlog());
    MissingMessages search = newSearch(scope, results);
    context.reader().query("Listing the messages", table, loss.partitions(), search::onTableItem);
    search.endTable();
    searchTopics(search);
    foundFirst = backlog.found();
  }

  /**
   * Searches the whole table and the whole delay topic. The targets are read after the table scan,
   * so they show the messages of rows that were deleted during the scan.
   */
  @Override
  public void searchFurther() {
    if (searchesFurther()) {
      RecoveryEstimate.requireHeap(context, Optional.of(table));
      context.sleepUntil(rollbacksEndAt);
      MissingMessages search =
          newSearch(
              new SearchScope.Running(loss, Instant.MAX, Optional.empty()),
              PastResults.read(context, Optional.empty()));
      context.reader().scan("Listing the messages", table, search::onTableItemAgain);
      searchTopics(search);
    }
  }

  private MissingMessages newSearch(SearchScope scope, PastResults results) {
    return new MissingMessages(
        context,
        Optional.of(table),
        scope,
        results,
        tally,
        message -> {
          backlog.onSeen(message);
          occurrences.onSeen(message);
        });
  }

  private void searchTopics(MissingMessages search) {
    search.readTopics();
    search.confirmLostContent();
    searches.add(search);
    topicSince =
        context.oldestAfterDeletion().map(this::allowForIdlePartitions).or(search::completeSince);
  }

  /**
   * Returns the time since which the delay topics are complete, which can be before their oldest
   * record: an idle partition is complete for its whole retention period.
   */
  private Instant allowForIdlePartitions(Instant oldest) {
    try {
      return context.config().topics().delayTopics().stream()
          .flatMap(topic -> context.retention().completeSince(topic).stream())
          .max(Comparator.naturalOrder())
          .filter(oldest::isAfter)
          .orElse(oldest);
    } catch (ConfigurationException | ServiceUnavailableException _) {
      return oldest;
    }
  }

  private boolean searchesFurther() {
    RecoverySurvey.Messages found = searches.getFirst().findings();
    return searches.size() == 1
        && (!loss.isRegular()
            || BacklogCheck.isShort(foundFirst, backlog.counted())
            || found.lostSlices() > 0
            || found.withoutContent() > 0);
  }

  @Override
  public RecoveryPlan plan() {
    boolean lacksRows =
        loss.isRegular()
            && BacklogCheck.isShort(foundFirst, Math.min(backlog.counted(), backlog.found()));
    return RecoveryPlanner.plan(
        new RecoverySurvey(
            new RecoverySurvey.QueueOnly(
                searchesFurther(),
                loss.anyWrittenFrom(),
                backlog.counted(),
                lacksRows ? foundFirst : backlog.found(),
                lacksRows),
            context.sources(Optional.of(table)),
            loss.start(),
            purges,
            searches.stream()
                .map(MissingMessages::findings)
                .reduce(RecoverySurvey.Messages::followedBy)
                .orElseThrow(),
            occurrences.count(),
            Stream.concat(occurrences.withoutContent().stream(), endedSeriesGap.stream()).toList(),
            occurrences.warning(),
            topicSince),
        context.damagedAt(),
        context.restoreTo());
  }

  @Override
  public void requireChoice() {
    searches.getLast().requireChoice();
  }

  @Override
  public void restoreRequests(Table own) {
    occurrences.restore();
    loss.stopRollbacks();
    rollbacksEndAt = context.now().plus(ROLLBACK_TIME);
  }

  @Override
  public void restoreMessages(Table own) {
    // Checks again, because the operator may have taken hours to confirm.
    Optional<String> obstacle = LostQueue.obstacle(context, loss.start());
    if (searches.size() == 1 && obstacle.isPresent()) {
      throw new ConfigurationException(
          "The plan is out of date, because %s. Stop the replicas, and run the command again."
              .formatted(obstacle.get()));
    }
    occurrences.restore(); // A further search can find more definitions.
    RowWriter.restore(context, own, searches.getLast());
    loss.noteRestoredSlices();
    if (searches.size() == 1) {
      endedSeriesGap =
          new EndedSeries(context, own).findGap(loss.anyWrittenFrom(), occurrences::hasResentClaim);
    }
  }
}
