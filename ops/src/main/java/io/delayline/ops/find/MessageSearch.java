package io.delayline.ops.find;

import io.delayline.config.Config;
import io.delayline.feature.requests.check.CancelStatusQuery;
import io.delayline.model.MessageId;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.client.MessageView;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;

/**
 * One search for a message: the table first, then Kafka and the replicas. SQS cannot be searched,
 * so a message that is due soon and found nowhere else is assumed to be in the delay queue. The
 * result lists the sources that could not be checked.
 */
final class MessageSearch {
  /** Allows for clock skew and for messages received shortly before the lead time. */
  private static final Duration LEAD_MARGIN = Duration.ofSeconds(5);

  private final ParkedMessageLookup parked;
  private final KafkaAndReplicaLookup lookup;
  private final Config.ShortDelaySettings waiting;
  private final Instant now;
  private final List<String> checked = new ArrayList<>(List.of("the table"));
  private final List<FindWarning> warnings = new ArrayList<>();

  MessageSearch(
      ParkedMessageLookup parked,
      KafkaAndReplicaLookup lookup,
      Config.ShortDelaySettings waiting,
      Instant now) {
    this.parked = parked;
    this.lookup = lookup;
    this.waiting = waiting;
    this.now = now;
  }

  /**
   * Runs the search. Call once per instance.
   *
   * @param id matched by delay ID and due second
   * @param indexed whether the id index has the message, and it is not cancelled
   * @throws ServiceUnavailableException if DynamoDB is unavailable, or the message may be parked in
   *     a slice that cannot be read
   */
  FindResult run(String target, MessageId id, boolean indexed, boolean payload) {
    ParkedMessageLookup.ParkedState state = parked.find(target, id);
    if (state.unread().isPresent()) {
      String problem = "Could not check the S3 tier: " + state.unread().get();
      if (id.due().getEpochSecond() >= parked.queuedBefore()) {
        throw new ServiceUnavailableException(problem);
      }
      warnings.add(FindWarning.of(problem));
    }
    MessageSearchEvidence evidence =
        state
            .active()
            .filter(row -> !row.isPromoted())
            .map(this::parked)
            .or(() -> searchKafkaAndReplicas(target, id.due()))
            .orElseGet(() -> infer(state, id.due(), indexed));
    Instant dueOfFound = state.active().map(row -> row.message().due()).orElse(id.due());
    state
        .cancelled()
        .flatMap(cancel -> whyWithoutEffect(cancel, dueOfFound))
        .ifPresent(text -> warnings.add(FindWarning.of(text)));
    MessageStatus status =
        MessageStatus.of(target, id, evidence).withSeenDueTimes(state.dueTimes());
    return FindResult.of(
        List.of(
            state
                .active()
                .map(row -> status.with(MessageView.of(row.message(), payload)))
                .orElse(status)),
        warnings);
  }

  private static Optional<String> whyWithoutEffect(CancelStatusQuery.Cancel cancel, Instant due) {

    return cancel.due().equals(due)
        ? Optional.empty()
        : Optional.of(
            "A cancel names the due time %s. It has no effect on a message that is due in another millisecond."
                .formatted(cancel.due()));
  }

  private boolean isPast(Instant due) {
    return due.isBefore(now.plusSeconds(1));
  }

  private MessageSearchEvidence parked(ParkedMessageLookup.MatchingRow row) {
    Instant promotion = row.queuedWith().minus(waiting.shortDelayMax());
    return new MessageSearchEvidence.InTable(
        row.key(), promotion, !promotion.isAfter(now), row.slice());
  }

  private Optional<MessageSearchEvidence> searchKafkaAndReplicas(String target, Instant due) {
    try {
      lookup.checkConnection();
    } catch (ConfigurationException | ServiceUnavailableException | KafkaException e) {
      warnings.add(FindWarning.noKafka(e));
      return Optional.empty();
    }
    Optional<MessageSearchEvidence> delivered =
        isPast(due) ? check("topic " + target, lookup::findDeliveries) : Optional.empty();
    return delivered
        .or(() ->
            due.isBefore(now.plus(waiting.lead()).plus(LEAD_MARGIN))
                ? check("the replicas", this::held)
                : Optional.empty())
        .or(() -> check("the dead-letter topics", lookup::findRejection));
  }

  /** Records a failed or partial lookup as a warning, so that the search continues. */
  private Optional<MessageSearchEvidence> check(
      String source, Supplier<Optional<MessageSearchEvidence>> query) {
    int before = warnings.size();
    try {
      Optional<MessageSearchEvidence> found = query.get();
      if (warnings.size() == before) {
        checked.add(source);
      }
      return found;
    } catch (ConfigurationException | ServiceUnavailableException | KafkaException e) {
      warnings.add(FindWarning.unchecked(source, e));
      return Optional.empty();
    }
  }

  private Optional<MessageSearchEvidence> held() {
    ReplicaQueryResult replicas = lookup.queryReplicas();
    if (replicas.holder().isEmpty()) {
      replicas.warnings().forEach(text -> warnings.add(FindWarning.of(text)));
    }
    return replicas.holder().map(MessageSearchEvidence.OnReplica::new);
  }

  private MessageSearchEvidence infer(
      ParkedMessageLookup.ParkedState state, Instant due, boolean indexed) {
    if (state.active().isPresent()) {
      return new MessageSearchEvidence.InQueue(
          MessageSearchEvidence.QueueInference.PROMOTED_ROW, isPast(due));
    }
    if (indexed) {
      return new MessageSearchEvidence.InQueue(
          MessageSearchEvidence.QueueInference.ID_INDEX, isPast(due));
    }
    // The caller has found that no cancel covers the record at a known origin.
    var cancel = state.cancelled().filter(each -> each.matches(due) && parked.origin().isEmpty());
    if (cancel.isPresent()) {
      return new MessageSearchEvidence.CancelledUpTo(
          cancel.get().upTo().timestamp(), cancel.get().due());
    }
    if (state.dropped().isPresent()) {
      return MessageSearchEvidence.RecordCancelled.at(state.dropped().get());
    }
    return !isPast(due) && due.getEpochSecond() < parked.queuedBefore()
        ? new MessageSearchEvidence.InQueue(MessageSearchEvidence.QueueInference.DUE_TIME, false)
        : new MessageSearchEvidence.Absent(List.copyOf(checked), isPast(due));
  }
}
