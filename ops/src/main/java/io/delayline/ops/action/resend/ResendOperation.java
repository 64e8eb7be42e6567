package io.delayline.ops.action.resend;

import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.ops.action.resend.ResendRecordBuilder.NotResendableException;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.fact.deadletter.DeadLetterListing;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.ops.fact.deadletter.ResendMarkers;
import io.delayline.ops.fact.id.IdRecords;
import io.delayline.ops.fact.id.IndexEntries;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.ops.fact.topic.RejectionForecast;
import io.delayline.ops.fact.topic.TopicRetention;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.table.Table;
import io.delayline.order.RecordPosition;
import io.delayline.relay.intake.RecordReader;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The steps that a resend and its dry run share: plan, check, and pass on what can be sent.
 *
 * @param reader reads the dead letters and their originals
 */
record ResendOperation(
    Table table,
    InstantSource wall,
    RejectionForecast forecast,
    SettingsTimeline rules,
    RecordReader reader,
    HeaderOverrides overrides) {

  private static final String INCOMPLETE =
      "This preview has not read all cancels and replacements. The resend does, and may find more"
          + " messages withdrawn.";

  /** Writes the copies, and returns the error for each dead letter that it did not send. */
  interface Sender {
    Map<RecordOrigin, String> send(
        List<PlannedResend> plan, DeadLetterResender.Precondition precondition);
  }

  ResendRecordBuilder builder() {
    return new ResendRecordBuilder(
        rules.config().topics().inOrder(), overrides, rules.newRecordDecoder());
  }

  /**
   * @param limit applies to the reading of originals, again to that of requests, and again to the
   *     checks
   */
  ResendResult run(Cluster cluster, DeadLetterListing listing, Duration limit, Sender sender) {
    var stored =
        new StoredRequests(
            table,
            Withdrawals.forFew(table, wall),
            rules.config().cancellation().idIndex(),
            Deadline.after(limit));
    try (var withdrawals =
        new WithdrawalCheck(new IdRecords(cluster, rules), stored, this::keptSince, limit)) {
      PositionLookup positions =
          PositionLookup.bestEffort(reader, rules.config().topics().delayTopics());
      List<PlannedResend> plan =
          new ResendPlanner(reader, positions.within(limit), overrides, withdrawals)
              .plan(ResendMarkers.withoutDuplicates(listing.open()));
      return checkAndSend(
              listing,
              plan,
              stored,
              Deadline.after(limit),
              checked -> sender.send(checked, withdrawals::requireNoNewRequest))
          .withWarnings(withdrawals.isComplete() ? List.of() : List.of(INCOMPLETE));
    }
  }

  private synchronized Instant keptSince(String delayTopic) {
    Instant now = wall.instant();
    return Collections.min(
        List.of(
            TopicRetention.expiresBefore(forecast.topic(delayTopic).configs(), now),
            now.minus(rules.config().parking().ttlGrace())));
  }

  private ResendResult checkAndSend(
      DeadLetterListing listing,
      List<PlannedResend> plan,
      StoredRequests stored,
      Deadline deadline,
      Function<List<PlannedResend>, Map<RecordOrigin, String>> send) {
    Map<RecordOrigin, String> errors = new LinkedHashMap<>();
    Map<RecordOrigin, List<Instant>> dueTimes = new HashMap<>();
    List<PlannedResend> inOffsetOrder = new ArrayList<>(plan); // the fastest to read
    inOffsetOrder.sort(
        Comparator.comparing(resend -> resend.letter().position(), PositionLookup.OFFSET_ORDER));
    Map<RejectReason, Rejection> doubts = new EnumMap<>(RejectReason.class);
    var check =
        new ResendCheck(
            reader, builder(), forecast, doubt -> doubts.putIfAbsent(doubt.reason(), doubt));
    for (PlannedResend resend : inOffsetOrder) {
      if (deadline.hasPassed()) {
        break;
      }
      try {
        requireNoNewerMessage(resend, stored);
        dueTimes.put(resend.letter().position(), check.dueTimes(resend, wall.instant()));
      } catch (NotResendableException e) {
        errors.put(resend.letter().position(), String.valueOf(e.getMessage()));
      }
    }
    int unchecked = plan.size() - dueTimes.size() - errors.size();
    errors.putAll(
        send.apply(
            plan.stream().filter(each -> dueTimes.containsKey(each.letter().position())).toList()));
    return ResendResult.of(listing, plan, builder(), errors, dueTimes, wall.instant())
        .withWarnings(plan.isEmpty() ? List.of() : warnings(doubts.values(), unchecked));
  }

  private List<String> warnings(Collection<Rejection> doubts, int unchecked) {
    List<String> warnings = new ArrayList<>();
    rules.warning().ifPresent(warnings::add);
    for (Rejection doubt : doubts) {
      warnings.add(
          "The relay may reject a copy with %s. %s".formatted(doubt.reason(), doubt.detail()));
    }
    if (unchecked > 0) {
      warnings.add(
          "%,d of the dead letters will only be checked when they are resent."
              .formatted(unchecked));
    }
    return warnings;
  }

  /**
   * Refuses to resend the definition of a series if a newer message has the same id. The copy would
   * get a new timestamp, and so would cancel that message.
   */
  private void requireNoNewerMessage(PlannedResend resend, StoredRequests stored)
      throws NotResendableException {
    DeadLetterMetadata letter = resend.letter();
    if (resend.isWithdrawn() || !letter.record().isDefinition()) {
      return;
    }
    var written = resend.upTo().orElse(new RecordPosition(letter.time(), letter.position()));
    var index = new IndexEntries(table, rules.config().cancellation().idIndex());
    Optional<RecordPosition> newer =
        letter.record().key().flatMap(overrides::applyTo).stream()
            .flatMap(key -> index.messages(key).stream())
            .map(IndexEntry::position)
            .filter(position -> stored.order().isAfter(position, written))
            .findFirst();
    if (newer.isPresent()) {
      throw new NotResendableException(
          "The record %s has the same id and is newer than this definition of a series. If the definition should still apply, send it again yourself."
              .formatted(newer.get().origin()));
    }
  }
}
