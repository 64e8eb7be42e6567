package io.delayline.ops.action.resend;

import io.delayline.adapter.kafka.consumer.KafkaRecordReader;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexRange;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.ops.action.resend.ResendRecordBuilder.NotResendableException;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.fact.deadletter.DeadLetterListing;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.ops.fact.deadletter.ResendMarkers;
import io.delayline.ops.fact.settings.ReplicaRules;
import io.delayline.ops.fact.topic.RejectionForecast;
import io.delayline.order.RecordPosition;
import io.delayline.relay.intake.RecordReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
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
 * @param reader reads the dead letters
 */
record ResendOperation(ReplicaRules rules, RecordReader reader, HeaderOverrides overrides) {
  /** The index sorts by timestamp, so its last entry need not be the latest. */
  private static final int LATEST_MESSAGES = 10;

  /** Writes the copies, and returns the error for each dead letter that it did not send. */
  interface Sender {
    Map<RecordOrigin, String> send(
        List<PlannedResend> plan, DeadLetterResender.Precondition precondition);
  }

  private DeploymentClient client() {
    return rules.client();
  }

  ResendRecordBuilder builder() {
    return new ResendRecordBuilder(
        client().config().topics().inOrder(), overrides, rules.decoder());
  }

  /**
   * @param limit applies to the reading of originals, again to that of requests, and again to the
   *     checks
   */
  ResendResult run(DeadLetterListing listing, Duration limit, Sender sender) {
    try (var ports = client().ports()) {
      RejectionForecast forecast =
          RejectionForecast.of(ports.readSettings(), ports.producerCluster());
      try (var sources = new DeploymentSources(client(), forecast::topic, limit)) {
        var withdrawals = new WithdrawalCheck(sources, rules);
        List<PlannedResend> plan =
            plan(ResendMarkers.withoutDuplicates(listing.open()), withdrawals, limit);
        return checkAndSend(
                listing,
                plan,
                forecast,
                Deadline.after(limit),
                checked -> sender.send(checked, withdrawals::requireNoNewRequest))
            .withWarnings(sources.warnings());
      }
    }
  }

  private ResendResult checkAndSend(
      DeadLetterListing listing,
      List<PlannedResend> plan,
      RejectionForecast forecast,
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
        requireNoNewerMessage(resend);
        dueTimes.put(resend.letter().position(), check.dueTimes(resend, Instant.now()));
      } catch (NotResendableException e) {
        errors.put(resend.letter().position(), String.valueOf(e.getMessage()));
      }
    }
    int unchecked = plan.size() - dueTimes.size() - errors.size();
    errors.putAll(
        send.apply(
            plan.stream().filter(each -> dueTimes.containsKey(each.letter().position())).toList()));
    return ResendResult.of(listing, plan, builder(), errors, dueTimes)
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

  private List<PlannedResend> plan(
      List<DeadLetterMetadata> letters, WithdrawalCheck withdrawals, Duration limit) {
    try (var originals = KafkaRecordReader.open(client().kafka())) {
      PositionLookup positions =
          PositionLookup.bestEffort(originals, client().config().topics().delayTopics());
      return new ResendPlanner(reader, positions.within(limit), overrides, withdrawals)
          .plan(letters);
    }
  }

  /**
   * Refuses to resend the definition of a series if a newer message has the same id. The copy would
   * get a new timestamp, and so would cancel that message.
   */
  private void requireNoNewerMessage(PlannedResend resend) throws NotResendableException {
    DeadLetterMetadata letter = resend.letter();
    if (resend.isWithdrawn() || !letter.record().isDefinition()) {
      return;
    }
    var written = resend.upTo().orElse(new RecordPosition(letter.time(), letter.position()));
    Optional<RecordPosition> newer =
        letter.record().key().flatMap(overrides::applyTo).stream()
            .filter(key -> client().config().cancellation().idIndex().matches(key.topic()))
            .map(key -> IndexRange.all(key, IndexEntry.EntryKind.MESSAGE))
            .flatMap(range -> client().table().idIndex().latest(range, LATEST_MESSAGES).stream())
            .map(IndexEntry::position)
            .filter(position -> client().arrivals().writeOrder().isAfter(position, written))
            .findFirst();
    if (newer.isPresent()) {
      throw new NotResendableException(
          "The record %s has the same id and is newer than this definition of a series. If the definition should still apply, send it again yourself."
              .formatted(newer.get().origin()));
    }
  }
}
