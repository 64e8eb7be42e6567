package io.delayline.testrelay;

import io.delayline.config.Config;
import io.delayline.feature.purge.PurgeStore;
import io.delayline.feature.requests.progress.UnreadRequestHold;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.feature.requests.series.OccurrenceStep;
import io.delayline.feature.requests.series.SeriesReporter;
import io.delayline.model.DeadLetter;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryPath;
import io.delayline.model.MessageId;
import io.delayline.model.PrintableText;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import io.delayline.model.SourceRecord;
import io.delayline.relay.DeliveryGate;
import io.delayline.relay.delivery.MessageDeliverer;
import io.delayline.relay.delivery.TopicMetadataLookup;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.intake.IntakeStep;
import io.delayline.runtime.RateLimitedLogger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Holds the unsettled records and processes them in the order of time. Each record has one next
 * step, which runs at its own time even if the clock has jumped far past it.
 *
 * <p>While the delay topics have unread records, time stops at the {@link #horizon} for requests
 * and for the messages that they can cancel. Not thread-safe.
 */
final class MessageScheduler {
  /** The sends between two waits for Kafka stay well below the producers' limits. */
  private static final int MAX_PENDING_SENDS = 2_000;

  private static final long MAX_PENDING_SEND_BYTES = 8 << 20;

  /** A late cancel is decided once the cancel window has begun for its whole due second. */
  private static final Duration CANCEL_RETRY_DELAY = Duration.ofMillis(100);

  /** An upper estimate of the memory of a step and of its parsed headers. */
  private static final int STEP_BYTES = 512;

  /** An advance over this many occurrences takes seconds, and one over billions would never end. */
  private static final long MAX_OCCURRENCES = 100_000;

  private static final long MAX_OCCURRENCE_BYTES = 1 << 30;

  /**
   * An unsettled record. Records whose steps have the same time keep the order of reading.
   *
   * @param occurrence tells the occurrences of a series apart, which share their sequence
   */
  private record HeldRecord(SourceRecord source, long sequence, long occurrence) {
    HeldRecord successor() {
      return new HeldRecord(source, sequence, occurrence + 1);
    }

    long bytes() {
      return source.footprint() + STEP_BYTES;
    }
  }

  private record Step(Instant time, HeldRecord record, Runnable action) {}

  private final Config config;
  private final TopicMetadataLookup topics;
  private final PendingSends sends = new PendingSends();
  private final ReplicaComponents replica;
  private final NavigableSet<Step> steps =
      new TreeSet<>(
          Comparator.comparing(Step::time)
              .thenComparingLong(step -> step.record().sequence())
              .thenComparingLong(step -> step.record().occurrence()));

  /** The steps at the end of a grace period, with the target topics that they wait for. */
  private final Map<Step, String> awaitedTargets = new HashMap<>();

  /** The steps whose send failed. They keep their time, so a slow broker expires nothing. */
  private final List<Step> failed = new ArrayList<>();

  /** The series whose next occurrence has a step. */
  private final Set<RunningSeries> series = Collections.newSetFromMap(new IdentityHashMap<>());

  /** Ends a series when this record, its last occurrence, is settled. */
  private final IdentityHashMap<HeldRecord, Runnable> finishing = new IdentityHashMap<>();

  /** The steps that wait for the horizon, by the due time of their messages. */
  private final NavigableMap<Instant, List<Step>> beyondHorizon = new TreeMap<>();

  /** All records that were written before this time have been added. */
  private Instant readUpTo = MessageId.LATEST_DUE;

  /** At this time, no unread request that must take effect has reached its cancel window. */
  private Instant horizon = MessageId.LATEST_DUE;

  private TopicSnapshot snapshot;
  private MessageDeliverer deliverer;
  private String failureCause = "";
  private long sequence;
  private long heldBytes;

  MessageScheduler(Config config, OutputPorts ports, RateLimitedLogger warnings) {
    this.config = config;
    this.topics = ports.topics();
    this.replica =
        new ReplicaComponents(
            config,
            sends.track(ports),
            sends,
            () -> Collections.min(List.of(sends.instant(), horizon)),
            warnings);
    this.snapshot = new TopicSnapshot(topics);
    this.deliverer = replica.newDeliverer(snapshot);
  }

  /** Adds a record whose timestamp is on the test clock. {@link #runUntil} decodes it. */
  void add(SourceRecord source, Instant now) {
    var record = new HeldRecord(source, sequence++, 0);
    heldBytes += record.bytes();
    steps.add(new Step(now, record, () -> new RecordIntake(record).run()));
  }

  /** Notes that {@link #runUntil} has seen all records that were written before this time. */
  void setReadUpTo(Instant time) {
    readUpTo = time;
  }

  private void moveHorizon(Instant now) {
    var cancellation = config.cancellation();
    if (cancellation.mode() != Config.CancelMode.OFF) {
      Duration slack =
          config.cancelPolicy().guaranteedMargin().minus(cancellation.window()).minusSeconds(1);
      Instant expired = cancellation.maxWait().map(now::minus).orElse(Instant.MIN);
      horizon = Collections.max(List.of(readUpTo.plus(slack), expired));
      Map<Instant, List<Step>> released = beyondHorizon.headMap(horizon, true);
      released.values().forEach(steps::addAll);
      released.clear();
    }
  }

  /** Runs all steps up to and including this time, and waits for Kafka's answers. */
  void runUntil(Instant limit) {
    moveHorizon(limit);
    if (!hasStepUntil(limit)) {
      return;
    }
    // A test may have created, deleted or resized a topic since the last run.
    snapshot = new TopicSnapshot(topics);
    deliverer = replica.newDeliverer(snapshot);
    while (hasStepUntil(limit)) {
      long bytes = 0;
      while (hasStepUntil(limit)
          && sends.size() < MAX_PENDING_SENDS
          && bytes < MAX_PENDING_SEND_BYTES) {
        Step step = steps.removeFirst();
        awaitedTargets.remove(step);
        bytes += step.record().bytes();
        sends.setTime(step.time());
        step.action().run();
      }
      sends.awaitAll();
    }
  }

  /** Throws {@link IllegalArgumentException} if a run until this time would take too long. */
  void checkOccurrences(Instant limit) {
    long count = 0;
    long bytes = 0;
    for (RunningSeries each : series) {
      DelayedMessage next = each.next().message();
      long due = replica.purges().mayDrop(next) ? 0 : each.countUntil(limit, MAX_OCCURRENCES + 1);
      count += due;
      bytes += due * next.source().size();
      if (count > MAX_OCCURRENCES || bytes > MAX_OCCURRENCE_BYTES) {
        throw new IllegalArgumentException(
            "The clock has not moved. One advance may deliver %d occurrences with 1 GiB in all, and the running series, such as %s, have more in that time. Advance in smaller steps, or stop the series first."
                .formatted(MAX_OCCURRENCES, PrintableText.quoted(next.id().delayId())));
      }
    }
  }

  /** Makes the next run repeat the failed sends, and check the awaited targets at this time. */
  void scheduleRetries(Instant now) {
    steps.addAll(failed);
    failed.clear();
    for (Step step : awaitedTargets.keySet()) {
      if (step.time().isAfter(now)) {
        steps.remove(step);
        steps.add(new Step(now, step.record(), step.action()));
      }
    }
    awaitedTargets.clear();
  }

  /** Describes the sends that have failed since {@link #scheduleRetries}, if there are any. */
  Optional<String> failure() {
    return failed.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Kafka has not acknowledged %d of the due records (%s)"
                .formatted(failed.size(), failureCause));
  }

  PurgeStore purges() {
    return replica.purges();
  }

  SortedSet<String> awaitedTargets() {
    return new TreeSet<>(awaitedTargets.values());
  }

  boolean isFull() {
    return heldBytes + replica.storedBytes() >= config.inFlight().bytesPerSide();
  }

  private boolean hasStepUntil(Instant limit) {
    return !steps.isEmpty() && !steps.first().time().isAfter(limit);
  }

  /** Runs a replica's {@link IntakeStep} for a record, and then schedules its message. */
  private final class RecordIntake implements IntakeStep.Context {
    private final HeldRecord record;
    private final IntakeStep step;
    private DecodedRecord decoded;

    RecordIntake(HeldRecord record) {
      this.record = record;
      this.decoded = replica.accept(record.source());
      this.step = replica.stepFor(this);
    }

    void run() {
      if (decoded instanceof DecodedRecord.Rejected(var rejection)) {
        reject(record, DeadLetter.of(record.source(), rejection));
      } else if (!step.startNext()) {
        scheduleMessage(record, decoded.messageToDeliver().orElseThrow());
      }
    }

    @Override
    public SourceRecord source() {
      return record.source();
    }

    @Override
    public DecodedRecord decoded() {
      return decoded;
    }

    @Override
    public void proceed(Optional<DecodedRecord> next) {
      if (next.isPresent()) {
        decoded = next.get();
        run();
      } else {
        settle(record);
      }
    }

    @Override
    public void retry() {
      retryShortly(record, this::run);
    }
  }

  private void scheduleMessage(HeldRecord record, DelayedMessage message) {
    if (Occurrence.is(message)) {
      scheduleOccurrence(record, replica.newSeries(message));
    } else {
      scheduleDelivery(record, message, () -> check(record, message, deliverer.gate()));
    }
  }

  private void scheduleOccurrence(HeldRecord record, RunningSeries running) {
    series.add(running);
    scheduleDelivery(record, running.next().message(), () -> runOccurrence(record, running));
  }

  /**
   * Unlike a replica, this schedules the successor before Kafka has answered, so that the sends of
   * an advance overlap and stay in the order of time.
   */
  private void runOccurrence(HeldRecord record, RunningSeries running) {
    if (failed.size() >= MAX_PENDING_SENDS) {
      // While Kafka is failing, the series waits, or its occurrences would fill the memory.
      failed.add(new Step(sends.instant(), record, () -> runOccurrence(record, running)));
      return;
    }
    series.remove(running);
    Occurrence occurrence = running.next();
    Optional<Rejection> rejection = replica.rejectionOfDefinition(occurrence);
    if (rejection.isPresent()) {
      running.end(rejection.get().reason().name());
      reject(record, DeadLetter.of(record.source(), rejection.get()));
      return;
    }
    if (replica.purges().mayDrop(occurrence.message())) {
      replica
          .purges()
          .drop(occurrence.message(), _ -> running.end(SeriesReporter.PURGED), () -> {});
      settle(record);
      return;
    }
    Optional<OccurrenceStep> step = running.claim();
    if (step.isEmpty()) {
      settle(record);
      return;
    }
    switch (step.get().next(sends.instant())) {
      case OccurrenceStep.Next.Successor(Instant due) -> {
        heldBytes += record.bytes();
        scheduleOccurrence(record.successor(), running.movedTo(due));
      }
      case OccurrenceStep.Next.End(String reason) ->
          finishing.put(record, () -> running.end(reason));
      case OccurrenceStep.Next.Stopped() -> {}
    }
    if (step.get().delivers()) {
      check(record, occurrence.asSingleMessage(), replica.occurrenceGate());
    } else {
      settle(record); // The series that this one replaced has delivered it.
    }
  }

  private void check(HeldRecord record, DelayedMessage message, DeliveryGate gate) {
    gate.admit(
        message,
        rejection ->
            rejection.ifPresentOrElse(
                cause -> reject(record, DeadLetter.of(message.source(), cause)),
                () -> deliver(record, message)),
        unsent -> {
          if (unsent instanceof SendOutcome.Settled) {
            settle(record);
          } else {
            retryShortly(record, () -> check(record, message, gate));
          }
        });
  }

  private void deliver(HeldRecord record, DelayedMessage message) {
    Runnable retry = () -> deliver(record, message);
    String target = message.target().topic();
    Instant graceEnd =
        Collections.max(List.of(message.due(), record.source().timestamp()))
            .plus(config.rules().targetGrace());
    deliverer.deliver(
        message,
        DeliveryPath.HELD,
        false,
        outcome -> {
          if (outcome instanceof SendOutcome.Retriable
              && snapshot.isMissingOrDenied(target)
              && sends.instant().isBefore(graceEnd)) {
            awaitedTargets.put(schedule(record, graceEnd, retry), target);
          } else {
            onSendOutcome(record, outcome, retry);
          }
        });
  }

  private void reject(HeldRecord record, DeadLetter letter) {
    deliverer.reject(
        letter, outcome -> onSendOutcome(record, outcome, () -> reject(record, letter)));
  }

  private void onSendOutcome(HeldRecord record, SendOutcome outcome, Runnable retry) {
    if (outcome instanceof SendOutcome.Retriable failure) {
      // Later failures often only report the circuit breaker that the first one opened.
      failureCause = failed.isEmpty() ? failure.cause() : failureCause;
      failed.add(new Step(sends.instant(), record, retry));
    } else {
      settle(record);
    }
  }

  /** Schedules a step for the due time. It also waits for the requests that could prevent it. */
  private void scheduleDelivery(HeldRecord record, DelayedMessage message, Runnable action) {
    schedule(
        record,
        message.due(),
        () -> {
          if (message.due().isAfter(horizon) && UnreadRequestHold.canBeAffected(message)) {
            beyondHorizon
                .computeIfAbsent(message.due(), _ -> new ArrayList<>())
                .add(new Step(sends.instant(), record, action));
          } else {
            action.run();
          }
        });
  }

  private void retryShortly(HeldRecord record, Runnable action) {
    schedule(record, sends.instant().plus(CANCEL_RETRY_DELAY), action);
  }

  /** Schedules the record's next step. A time that has passed means now. */
  private Step schedule(HeldRecord record, Instant time, Runnable action) {
    var step = new Step(Collections.max(List.of(time, sends.instant())), record, action);
    steps.add(step);
    return step;
  }

  private void settle(HeldRecord record) {
    heldBytes -= record.bytes();
    Runnable finished = finishing.remove(record);
    if (finished != null) {
      // As a step of its own, the event follows that of the delivery.
      schedule(record, sends.instant(), finished);
    }
  }
}
