package io.delayline.sim.combined;

import io.delayline.config.Config;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.DelayedMessage;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.fact.id.IdSelector;
import io.delayline.ops.fact.id.IdState;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.ops.query.find.FindOptions;
import io.delayline.ops.query.find.FindResult;
import io.delayline.ops.query.find.MessageFinder;
import io.delayline.ops.query.find.MessageState;
import io.delayline.ops.wiring.FindWiring;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.relay.park.ParkedStore.StoredRow;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.SeriesWorkload;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Asks what {@code pending} and {@code find} say of the stored messages while a run goes on, and
 * compares their answers with what then happens. It only reads, so it does not change the run.
 */
final class ArrivalOracle {
  /** Bounds the time for a bulk. Occurrences are always followed. */
  private static final int MAX_NEW_MESSAGES = 50;

  private static final int MAX_ARRIVED = 20;

  /** Shorter than most delays, and than the time for which a marker outlives its message. */
  static final int INTERVAL = 7;

  private static final Set<MessageState> DROPPED =
      Set.of(MessageState.CANCELLED, MessageState.MOVED);

  /** What the commands have said of one message. */
  private static final class Answers {
    final DelayedMessage message;
    boolean wasAsked;
    boolean isCancelled;
    boolean wasPurged;

    /** No stored copy of this occurrence can be claimed, but a replica may be sending one. */
    boolean wasOvertaken;

    Answers(DelayedMessage message) {
      this.message = message;
    }
  }

  private final SimEnvironment env;
  private final Config config;
  private final InstallationPorts ports;
  private final Map<IndexedMessage, Answers> answers = new LinkedHashMap<>();
  private final Set<Object> seenBundles = new HashSet<>();
  private final List<String> violations = new ArrayList<>();

  /**
   * The kinds of messages that this round has searched for. One search per kind bounds the time.
   */
  private final Set<List<Boolean>> searched = new HashSet<>();

  ArrivalOracle(SimEnvironment env, Config config) {
    this.env = env;
    this.config = config;
    this.ports = env.cluster().ports();
  }

  /** Asks about a message when it is first seen, and from shortly before its due time on. */
  void ask() {
    List<DelayedMessage> stored = newlyStored();
    Stream.concat(
            stored.stream().filter(Occurrence::is),
            stored.stream().filter(message -> !Occurrence.is(message)).limit(MAX_NEW_MESSAGES))
        .forEach(
            message -> answers.putIfAbsent(Withdrawals.identify(message), new Answers(message)));
    searched.clear();
    Withdrawals arrivals = Withdrawals.forFew(ports.table(), ports.wall());
    Instant now = env.scheduler().instant();
    Instant soon = now.plusSeconds(INTERVAL);
    answers.values().stream()
        .filter(each -> !each.wasAsked || each.message.due().isBefore(soon))
        .filter(each -> !each.isCancelled && !(each.wasPurged && each.message.due().isBefore(now)))
        .filter(each -> !hasArrived(each.message))
        .forEach(each -> ask(arrivals, each));
  }

  private List<DelayedMessage> newlyStored() {
    Stream<List<DelayedMessage>> rows =
        env.table().unpromoted().stream()
            .map(row -> ((StoredRow) row).bundle())
            .filter(seenBundles::add)
            .map(env.catalog()::messages);
    Stream<List<DelayedMessage>> queued =
        Stream.concat(env.queue().bodies().stream(), env.burstQueue().bodies().stream())
            .filter(seenBundles::add)
            .map(env.catalog()::messagesInBody);
    return Stream.concat(rows, queued).flatMap(List::stream).toList();
  }

  private void ask(Withdrawals arrivals, Answers said) {
    DelayedMessage message = said.message;
    Instant now = env.scheduler().instant();
    boolean isListed = arrivals.willArrive(message);
    said.wasAsked = true;
    said.isCancelled = !isListed && arrivals.isCancelled(message, true);
    said.wasPurged |= !isListed && !said.isCancelled;
    said.wasOvertaken = Occurrence.is(message) && hasLaterClaim(message);
    TrackedRecord record = recordOf(message);
    if (isListed
        ? env.purges().forbids(record, now) && isPurgeStored(record)
        : !said.isCancelled && !env.purges().covers(record)) {
      violations.add("pending is wrong about a purge: " + record);
    }
    if (!message.due().isAfter(now)) {
      return;
    }
    if (isIndexed(message)) {
      IdState found = idState(arrivals, message);
      if ((said.isCancelled ? found.active() : found.cancelled())
          .contains(Withdrawals.identify(message))) {
        violations.add("cancel and pending disagree: " + record);
      }
    }
    if (searched.add(
        List.of(
            isListed,
            said.isCancelled,
            Occurrence.is(message),
            isIndexed(message),
            message.due().isBefore(now.plusSeconds(INTERVAL))))) {
      checkPending(message, isListed, said.isCancelled);
    }
  }

  private boolean hasLaterClaim(DelayedMessage occurrence) {
    return env.table().idIndex().state(SeriesStore.entryOf(occurrence)).stream()
        .anyMatch(state -> state.hasClaimAfter(occurrence.due()));
  }

  private boolean isPurgeStored(TrackedRecord record) {
    return env.purges().rulesAt(env.scheduler().instant()).stream()
        .anyMatch(rule -> rule.covers(record.target, record.created, record.due));
  }

  /** Compares {@code find} with {@code pending}, for a stored message that is not due yet. */
  private void checkPending(DelayedMessage message, boolean isListed, boolean isCancelled) {
    if (!Occurrence.is(message)) {
      MessageState state = stateOf(finder().findByOrigin(message.source().origin()));
      if (DROPPED.contains(state) != isCancelled || (isListed && state == MessageState.PURGED)) {
        violations.add(
            "find says %s of the position, unlike pending: %s".formatted(state, recordOf(message)));
      }
    }
    // Another record with this id and due time can be purged or delivered.
    if (isListed && message.hasProducerId()) {
      FindResult result = findById(message);
      MessageState state = stateOf(result);
      if (DROPPED.contains(state) || (state == MessageState.NOT_FOUND && isIndexed(message))) {
        violations.add(
            "find says %s of a pending message: %s"
                .formatted(result.messages().getFirst().evidence(), recordOf(message)));
      }
    }
  }

  private IdState idState(Withdrawals arrivals, DelayedMessage message) {
    return FindWiring.ids(ports, ports.table(), ports.readSettings(), arrivals, Deadline.UNLIMITED)
        .read(
            IdSelector.meaningsOf(message.target().topic(), message.id().delayId(), message.due()));
  }

  private boolean isIndexed(DelayedMessage message) {
    return config.cancellation().idIndex().matches(message.target().topic());
  }

  private FindResult findById(DelayedMessage message) {
    return finder().findById(message.target().topic(), message.id().delayId(), message.due());
  }

  private static MessageState stateOf(FindResult result) {
    return result.messages().getFirst().state();
  }

  private MessageFinder finder() {
    return FindWiring.finder(ports, new FindOptions(false, false, false, null, Deadline.UNLIMITED));
  }

  /** Checks what {@code find} says of a message once it has been delivered or rejected. */
  private void checkArrived(DelayedMessage message) {
    MessageState state =
        stateOf(
            Occurrence.is(message)
                ? findById(message)
                : finder().findByOrigin(message.source().origin()));
    if (wasDelivered(message)
        ? state != MessageState.DELIVERED
        : state != MessageState.REJECTED && state != MessageState.DELIVERED) {
      violations.add(
          "find says %s of a message that has arrived: %s".formatted(state, recordOf(message)));
    }
  }

  /** Call it at the end of the run. */
  List<String> violations() {
    ask();
    for (Answers said : answers.values()) {
      DelayedMessage message = said.message;
      if (said.isCancelled && wasDelivered(message) && !said.wasOvertaken) {
        violations.add("shown as cancelled, but delivered: " + recordOf(message));
      }
      if (!said.isCancelled && !said.wasPurged && !hasArrived(message) && !isExcused(message)) {
        violations.add("shown as pending, but never delivered: " + recordOf(message));
      }
    }
    answers.values().stream()
        .filter(said -> !said.isCancelled && hasArrived(said.message))
        .limit(MAX_ARRIVED)
        .forEach(said -> checkArrived(said.message));
    return violations;
  }

  private boolean isExcused(DelayedMessage message) {
    return message.due().plusSeconds(5).isAfter(env.scheduler().instant())
        || env.purges().mayDrop(recordOf(message))
        || (Occurrence.is(message) && definitionOf(message).lostRetries.contains(message.due()));
  }

  /** A dead letter counts, because the commands cannot foresee that the target refuses a record. */
  private boolean hasArrived(DelayedMessage message) {
    return Occurrence.is(message)
        ? outputsOf(message).findAny().isPresent()
        : wasDelivered(message) || !recordOf(message).rejectedBy.isEmpty();
  }

  private boolean wasDelivered(DelayedMessage message) {
    return Occurrence.is(message)
        ? outputsOf(message).anyMatch(output -> output.deadLetter().isEmpty())
        : recordOf(message).delivered();
  }

  private Stream<SeriesWorkload.Output> outputsOf(DelayedMessage occurrence) {
    return definitionOf(occurrence).outputs.stream()
        .filter(output -> output.due().equals(occurrence.due()));
  }

  private TrackedRecord recordOf(DelayedMessage message) {
    return Occurrence.is(message)
        ? definitionOf(message).occurrence(message.due())
        : env.ledger().entries().get(env.catalog().number(message));
  }

  private SeriesWorkload.Request definitionOf(DelayedMessage occurrence) {
    String origin = occurrence.source().origin().toString();
    return env.series().requests().stream()
        .filter(request -> request.origin.equals(origin))
        .findFirst()
        .orElseThrow();
  }
}
