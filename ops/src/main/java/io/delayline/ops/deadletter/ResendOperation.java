package io.delayline.ops.deadletter;

import io.delayline.adapter.kafka.OperatorClients;
import io.delayline.adapter.kafka.admin.ConsumerGroupLag;
import io.delayline.adapter.kafka.consumer.KafkaRecordReader;
import io.delayline.config.Config;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.model.HeaderNames;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.client.Deadline;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.client.ReplicaRules;
import io.delayline.ops.client.TopicAdmin;
import io.delayline.ops.deadletter.ResendRecordBuilder.NotResendableException;
import io.delayline.ops.send.RejectionForecast;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import io.delayline.relay.intake.RecordReader;
import io.delayline.runtime.ConfigurationException;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.time.Instant;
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
import java.util.Set;
import java.util.function.Function;

/**
 * The steps that a resend and its dry run share: plan, check, and pass on what can be sent.
 *
 * @param reader reads the dead letters
 */
record ResendOperation(ReplicaRules rules, RecordReader reader, HeaderOverrides overrides) {
  /**
   * The time limit for reading originals. {@link OriginalDueTime} works without the timestamps of
   * those that are not read by then.
   */
  private static final Duration TIMESTAMP_LOOKUP = Duration.ofSeconds(30);

  private static final Duration OFFSETS_TIMEOUT = Duration.ofSeconds(15);

  private DeploymentClient client() {
    return rules.client();
  }

  ResendRecordBuilder builder() {
    boolean cancellation = client().config().cancellation().mode() != Config.CancelMode.OFF;
    var intake =
        new IntakeBarrier(
            () ->
                ConsumerGroupLag.of(
                    client().kafka(),
                    client().groupId(),
                    client().config().topics().delayTopics(),
                    OFFSETS_TIMEOUT),
            Sleeper.real());
    return new ResendRecordBuilder(
        client().config().topics().inOrder(),
        overrides,
        rules.decoder(),
        () -> cancellation ? client().arrivals().markers()::isCancelled : _ -> false,
        cancellation ? intake::laggingPartition : Optional::empty);
  }

  /**
   * @param limit applies to the reading of originals, and again to the checks
   * @param send returns the error for each dead letter that it did not send
   */
  ResendResult run(
      DeadLetterListing listing,
      Duration limit,
      Function<List<PlannedResend>, Map<RecordOrigin, String>> send) {
    ResendRecordBuilder builder = builder();
    List<PlannedResend> plan =
        plan(ResendMarkers.withoutDuplicates(listing.open()), builder, limit);
    Map<RecordOrigin, String> errors = new LinkedHashMap<>();
    Map<RecordOrigin, List<Instant>> dueTimes = new HashMap<>();
    List<PlannedResend> inOffsetOrder = new ArrayList<>(plan); // the fastest to read
    inOffsetOrder.sort(
        Comparator.comparing(resend -> resend.letter().position(), PositionLookup.OFFSET_ORDER));
    Map<RejectReason, Rejection> doubts = new EnumMap<>(RejectReason.class);
    try (TopicAdmin admin = client().topicsAsProducer()) {
      var check =
          new ResendCheck(
              reader,
              builder,
              RejectionForecast.of(rules, admin),
              doubt -> doubts.putIfAbsent(doubt.reason(), doubt));
      Deadline deadline = Deadline.after(limit);
      for (PlannedResend resend : inOffsetOrder) {
        if (deadline.hasPassed()) {
          break;
        }
        try {
          requireCurrentDefinition(resend);
          dueTimes.put(resend.letter().position(), check.dueTimes(resend, Instant.now()));
        } catch (NotResendableException e) {
          errors.put(resend.letter().position(), String.valueOf(e.getMessage()));
        }
      }
    }
    int unchecked = plan.size() - dueTimes.size() - errors.size();
    errors.putAll(
        send.apply(
            plan.stream().filter(each -> dueTimes.containsKey(each.letter().position())).toList()));
    return ResendResult.of(listing, plan, builder, errors, dueTimes)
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
      List<DeadLetterMetadata> letters, ResendRecordBuilder builder, Duration limit) {
    Set<String> delayTopics = client().config().topics().delayTopics();
    try (var consumer = OperatorClients.consumer(client().kafka());
        var originals = KafkaRecordReader.open(client().kafka())) {
      Map<RecordOrigin, Instant> timestamps =
          PositionLookup.bestEffort(originals, delayTopics)
              .within(Collections.min(List.of(limit, TIMESTAMP_LOOKUP)))
              .timestamps(overrides.setsTime() ? List.of() : letters);
      return new ResendPlanner(
              PositionLookup.of(consumer, delayTopics).within(limit),
              () -> writeOrder(client()),
              resend ->
                  reader
                      .read(resend.letter().position())
                      .flatMap(letter -> builder.draft(letter, resend, Instant.now()))
                      .map(copy -> rules.decoder().decode(copy, copy.timestamp())),
              client().config().cancellation().window())
          .plan(
              letters,
              timestamps,
              HeaderNames.CANCELLING.stream().anyMatch(overrides.set()::containsKey));
    }
  }

  /** A resend also works without access to the table. Timestamps then decide. */
  static WriteOrder writeOrder(DeploymentClient client) {
    try {
      return client.arrivals().writeOrder();
    } catch (ConfigurationException | ServiceUnavailableException e) {
      return WriteOrder.BY_TIMESTAMP;
    }
  }

  /**
   * Refuses to resend the definition of a series if a newer record has the same id. The copy would
   * get a new timestamp, and so would replace a newer series or restart a stopped one.
   */
  private void requireCurrentDefinition(PlannedResend resend) throws NotResendableException {
    DeadLetterMetadata letter = resend.letter();
    if (resend.superseded() || !letter.record().isDefinition()) {
      return;
    }
    var written = resend.upTo().orElse(new RecordPosition(letter.time(), letter.position()));
    Optional<RecordPosition> newer =
        letter.record().key(overrides).stream()
            .filter(key -> client().config().cancellation().idIndex().matches(key.topic()))
            .flatMap(key -> NewerRecordCheck.lastEntries(client().table().idIndex(), key).stream())
            .map(IndexEntry::position)
            .filter(position -> writeOrder(client()).isAfter(position, written))
            .findFirst();
    if (newer.isPresent()) {
      throw new NotResendableException(
          "The record %s has the same id and is newer than this definition of a series. If the definition should still apply, send it again yourself."
              .formatted(newer.get().origin()));
    }
  }
}
