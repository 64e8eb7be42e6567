package io.delayline.sim;

import io.delayline.model.Bundle;
import io.delayline.model.DeadLetter;
import io.delayline.model.DelayedMessage;
import io.delayline.model.HeaderNames;
import io.delayline.model.RecordOrigin;
import io.delayline.relay.intake.SourcePartition;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Records the history of each record in true time, as input for the invariant checks. */
final class SimLedger {
  /** An append to a target topic, acknowledged or not. */
  record TargetAppend(Instant at, SimProcess by, Duration skew) {}

  /** Reads the target topics and the dead-letter topics. */
  interface OutputListener {
    void delivered(DelayedMessage message);

    /** The dead letter contains the record with this number. */
    void rejected(DeadLetter letter, int number);
  }

  /** A record and its deliveries. */
  static final class TrackedRecord {
    final int number;
    final SourcePartition partition;
    final Instant created;

    /** When the record reached the delay topic. A wrong clock makes its timestamp differ. */
    Instant written;

    Instant due;
    long offset;
    final String target;
    final List<TargetAppend> appends = new ArrayList<>(1);
    final List<SimProcess> rejectedBy = new ArrayList<>(0);
    int allowedDuplicates;
    int sqsDuplicates;
    boolean altered;
    boolean wasInTheBucket;
    boolean wasPromotedAgain;
    boolean cancelsById;

    /** It was read ahead, and its partition changed its owner before polling had passed it. */
    boolean mayLoseNotFound;

    String id;
    @Nullable CancelIntent cancelIntent;

    TrackedRecord(
        int number, SourcePartition partition, Instant created, Instant due, String target) {
      this.number = number;
      this.id = RecordCatalog.id(number);
      this.partition = partition;
      this.created = created;
      this.written = created;
      this.due = due;
      this.target = target;
    }

    Instant due() {
      return due;
    }

    RecordOrigin origin() {
      return new RecordOrigin(partition.topic(), partition.partition(), offset);
    }

    boolean delivered() {
      return !appends.isEmpty();
    }

    /** When it was first delivered, by true time. */
    Instant firstDeliveredAt() {
      return appends.getFirst().at();
    }

    /** The earliest time at which the record could be delivered. */
    Instant deliverableAt() {
      return due.isAfter(written) ? due : written;
    }

    Duration lateness() {
      return Duration.between(deliverableAt(), firstDeliveredAt());
    }

    @Override
    public String toString() {
      return "record %s (created %s, due %s, for %s)"
          .formatted(RecordCatalog.id(number), created, due, target);
    }
  }

  private final EventScheduler scheduler;
  private final RecordCatalog contents;
  private final Set<Integer> traced;
  private final FuzzLedger fuzzLedger;
  private final List<TrackedRecord> entries = new ArrayList<>();
  private final List<String> trace = new ArrayList<>();

  /** By due time and then by record, because the occurrences of a series share their record. */
  private final Map<Long, Map<Integer, Double>> slowSends = new HashMap<>();

  /** The slow calls that preceded the send of a record that is now visible in SQS. */
  final Map<Integer, SlowCallChains.Chain> slowCallsBeforeSend = new HashMap<>();

  private @Nullable OutputListener listener;
  private int unknownDeadLetters;
  private long digest = 17;

  /**
   * @param traced the numbers of the records to trace
   */
  SimLedger(EventScheduler scheduler, RecordCatalog contents, Set<Integer> traced) {
    this.scheduler = scheduler;
    this.contents = contents;
    this.traced = traced;
    this.fuzzLedger = new FuzzLedger(scheduler);
  }

  /** Registers a future record. Its number is its index in {@link #entries}. */
  TrackedRecord register(SourcePartition partition, Instant created, Instant due, String target) {
    TrackedRecord entry = new TrackedRecord(entries.size(), partition, created, due, target);
    entries.add(entry);
    return entry;
  }

  void listener(OutputListener newListener) {
    listener = newListener;
  }

  /** Once it expects any input, the fuzz ledger receives all deliveries instead of this one. */
  FuzzLedger fuzzLedger() {
    return fuzzLedger;
  }

  List<TrackedRecord> entries() {
    return entries;
  }

  void appended(DelayedMessage message, SimProcess by) {
    if (fuzzLedger.isActive()) {
      fuzzLedger.appended(message);
      return;
    }
    TrackedRecord entry = entries.get(contents.number(message));
    entry.appends.add(new TargetAppend(scheduler.instant(), by, by.clock().skew()));
    entry.altered |= !Arrays.equals(message.source().value(), contents.value(entry.number));
    updateDigest(entry.number, 1);
    if (tracing()) {
      addTrace(
          List.of(entry.number),
          by,
          "delivered, %d ms %s due"
              .formatted(
                  entry.lateness().abs().toMillis(),
                  entry.lateness().isNegative() ? "before" : "after"));
    }
    if (listener != null) {
      listener.delivered(message);
    }
  }

  void rejected(DeadLetter letter, SimProcess by) {
    if (fuzzLedger.isActive()) {
      fuzzLedger.rejected(letter);
      return;
    }
    List<Integer> numbers = numbers(letter);
    unknownDeadLetters += numbers.isEmpty() ? 1 : 0;
    for (int number : numbers) {
      entries.get(number).rejectedBy.add(by);
      updateDigest(number, 2);
      if (listener != null) {
        listener.rejected(letter, number);
      }
    }
    addTrace(numbers, by, "rejected: " + letter.rejection().reason());
  }

  /** The records in a dead letter: a single record, or those of a bundle. */
  private List<Integer> numbers(DeadLetter letter) {
    String id = text(letter, HeaderNames.ID);
    if (!id.isEmpty()) {
      int number =
          contents
              .numberByOrigin(letter.origin())
              .orElseGet(() -> contents.number(id + "@" + text(letter, HeaderNames.UNTIL)));
      entries.get(number).altered |= !Arrays.equals(letter.value(), contents.value(number));
      return List.of(number);
    }
    byte[] value = letter.value();
    return value == null || value.length < 2 ? List.of() : contents.recordsIn(new Bundle(value));
  }

  private static String text(DeadLetter letter, String name) {
    return letter.headers().stream()
        .filter(header -> header.name().equals(name))
        .map(header -> new String(Objects.requireNonNull(header.value()), StandardCharsets.UTF_8))
        .findFirst()
        .orElse("");
  }

  /** The number of dead letters that contain no generated record. */
  int unknownDeadLetters() {
    return unknownDeadLetters;
  }

  /** Whether this replica delivered or rejected the record. */
  boolean settledBy(int number, SimProcess process) {
    TrackedRecord entry = entries.get(number);
    return entry.appends.stream().anyMatch(append -> append.by().equals(process))
        || entry.rejectedBy.contains(process);
  }

  /** Allows one more delivery of each record, because of a fault that can cause a duplicate. */
  void allowDuplicate(Collection<Integer> records, String reason) {
    for (int number : records) {
      entries.get(number).allowedDuplicates++;
    }
    addTrace(records, null, "duplicate allowed: " + reason);
  }

  /** Notes that a promoter has read the row of these records once more. */
  void promotedAgain(Collection<Integer> records) {
    records.forEach(number -> entries.get(number).wasPromotedAgain = true);
  }

  /** Allows exactly one more delivery of each record, because SQS returned a deleted message. */
  void duplicatedBySqs(String body) {
    if (fuzzLedger.isActive()) {
      contents.messagesInBody(body).forEach(fuzzLedger::allowDuplicate);
      fuzzLedger.allowDuplicate(body.getBytes(StandardCharsets.UTF_8));
      return;
    }
    List<Integer> records = contents.recordsInBody(body);
    records.forEach(number -> entries.get(number).sqsDuplicates++);
    allowDuplicate(records, "returned by SQS after its delete");
  }

  boolean tracing() {
    return !traced.isEmpty();
  }

  /** Adds an event to the trace if it concerns a traced record. */
  void addTrace(Collection<Integer> records, @Nullable SimProcess by, String text) {
    if (tracing() && records.stream().anyMatch(traced::contains)) {
      trace.add("%s %s %s %s".formatted(scheduler.instant(), by == null ? "-" : by, records, text));
    }
  }

  List<String> trace() {
    return trace;
  }

  private void updateDigest(int number, int kind) {
    digest = (digest * 31 + scheduler.now()) * 31 + number * 3L + kind;
  }

  /** A hash of all deliveries and dead letters with their times, for comparing runs. */
  long digest() {
    return digest;
  }

  /** A slow send to SQS has delayed this message by some seconds. */
  void noteSlowSend(DelayedMessage message, double seconds) {
    if (contents.isGenerated(message)) {
      slowSends
          .computeIfAbsent(message.due().toEpochMilli(), _ -> new HashMap<>())
          .merge(contents.number(message), seconds, Math::max);
    }
  }

  double delayBySlowSend(TrackedRecord record) {
    return delayBySlowSend(record, record.due);
  }

  /** The record of a series has many due times. */
  double delayBySlowSend(TrackedRecord record, Instant due) {
    return slowSends.getOrDefault(due.toEpochMilli(), Map.of()).getOrDefault(record.number, 0.0);
  }
}
