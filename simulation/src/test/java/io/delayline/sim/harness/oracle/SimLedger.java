package io.delayline.sim.harness.oracle;

import io.delayline.model.Bundle;
import io.delayline.model.DeadLetter;
import io.delayline.model.DelayedMessage;
import io.delayline.model.HeaderNames;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.SourcePartition;
import io.delayline.sim.harness.engine.EventScheduler;
import io.delayline.sim.harness.engine.SimProcess;
import io.delayline.sim.harness.fault.SlowCallChains;
import io.delayline.sim.harness.workload.CancelIntent;
import io.delayline.sim.harness.workload.RecordCatalog;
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
public final class SimLedger {
  /** An append to a target topic, acknowledged or not. */
  public record TargetAppend(Instant at, SimProcess by, Duration skew) {}

  /** Reads the target topics and the dead-letter topics. */
  public interface OutputListener {
    void delivered(DelayedMessage message);

    /** The dead letter contains the record with this number. */
    void rejected(DeadLetter letter, int number);
  }

  /** A record and its deliveries. */
  public static final class TrackedRecord {
    public final int number;
    public final SourcePartition partition;
    public final Instant created;

    /** When the record reached the delay topic. A wrong clock makes its timestamp differ. */
    public Instant written;

    public Instant due;
    public long offset;
    public final String target;
    public final List<TargetAppend> appends = new ArrayList<>(1);
    public final List<SimProcess> rejectedBy = new ArrayList<>(0);

    /** Whether it is a dead letter because a request may have been sent before or after it. */
    public boolean hasUnknownOrder;

    /** Whether its first outcome was a dead letter, so that any delivery is a duplicate. */
    boolean wasRejectedFirst;

    /** Whether a replica has lost the record's partition before it could commit the offset. */
    public boolean mayBeReadAgain;

    public int allowedDuplicates;
    public int sqsDuplicates;
    public boolean altered;
    public boolean wasInTheBucket;
    public final List<Instant> promotedAgainAt = new ArrayList<>();
    public boolean cancelsById;
    public boolean hasId = true;

    /** It was read ahead, and its partition changed its owner before polling had passed it. */
    public boolean mayLoseNotFound;

    public String id;
    public @Nullable CancelIntent cancelIntent;

    /** Its {@code delayed-id} in the target. */
    public @Nullable MessageId deliveredAs;

    public TrackedRecord(
        int number, SourcePartition partition, Instant created, Instant due, String target) {
      this.number = number;
      this.id = RecordCatalog.id(number);
      this.partition = partition;
      this.created = created;
      this.written = created;
      this.due = due;
      this.target = target;
    }

    public Instant due() {
      return due;
    }

    public RecordOrigin origin() {
      return new RecordOrigin(partition.topic(), partition.partition(), offset);
    }

    public boolean delivered() {
      return !appends.isEmpty();
    }

    /** When it was first delivered, by true time. */
    public Instant firstDeliveredAt() {
      return appends.getFirst().at();
    }

    /** The earliest time at which the record could be delivered. */
    public Instant deliverableAt() {
      return due.isAfter(written) ? due : written;
    }

    public Duration lateness() {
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
  public final Map<Integer, SlowCallChains.Chain> slowCallsBeforeSend = new HashMap<>();

  private @Nullable OutputListener listener;
  private int unknownDeadLetters;
  private boolean hasLostContent;
  private long digest = 17;

  /**
   * @param traced the numbers of the records to trace
   */
  public SimLedger(EventScheduler scheduler, RecordCatalog contents, Set<Integer> traced) {
    this.scheduler = scheduler;
    this.contents = contents;
    this.traced = traced;
    this.fuzzLedger = new FuzzLedger(scheduler);
  }

  /** Registers a future record. Its number is its index in {@link #entries}. */
  public TrackedRecord register(
      SourcePartition partition, Instant created, Instant due, String target) {
    TrackedRecord entry = new TrackedRecord(entries.size(), partition, created, due, target);
    entries.add(entry);
    return entry;
  }

  public void listener(OutputListener newListener) {
    listener = newListener;
  }

  /** Once it expects any input, the fuzz ledger receives all deliveries instead of this one. */
  public FuzzLedger fuzzLedger() {
    return fuzzLedger;
  }

  public List<TrackedRecord> entries() {
    return entries;
  }

  public void appended(DelayedMessage message, SimProcess by) {
    if (fuzzLedger.isActive()) {
      fuzzLedger.appended(message);
      return;
    }
    TrackedRecord entry = entries.get(contents.number(message));
    entry.appends.add(new TargetAppend(scheduler.instant(), by, by.clock().skew()));
    entry.deliveredAs = message.id();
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

  public void rejected(DeadLetter letter, SimProcess by) {
    if (fuzzLedger.isActive()) {
      fuzzLedger.rejected(letter);
      return;
    }
    List<Integer> numbers = numbers(letter);
    unknownDeadLetters += numbers.isEmpty() ? 1 : 0;
    for (int number : numbers) {
      TrackedRecord entry = entries.get(number);
      entry.rejectedBy.add(by);
      entry.hasUnknownOrder |= letter.rejection().reason() == RejectReason.ORDER_UNKNOWN;
      entry.wasRejectedFirst |= !entry.delivered();
      updateDigest(number, 2);
      if (listener != null) {
        listener.rejected(letter, number);
      }
    }
    addTrace(numbers, by, "rejected: " + letter.rejection().reason());
  }

  /**
   * Notes that the scenario has destroyed stored content. A dead letter that only reports such a
   * loss then does not count as its record, which must still arrive unchanged.
   */
  public void noteLostContent() {
    hasLostContent = true;
  }

  /** The records in a dead letter: a single record, or those of a bundle. */
  private List<Integer> numbers(DeadLetter letter) {
    if (hasLostContent
        && letter.rejection().reason() == RejectReason.UNREADABLE
        && letter.headers().isEmpty()
        && contents.numberByOrigin(letter.origin()).isPresent()) {
      return List.of();
    }
    String id = text(letter, HeaderNames.ID);
    if (!id.isEmpty() || contents.numberByOrigin(letter.origin()).isPresent()) {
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
  public int unknownDeadLetters() {
    return unknownDeadLetters;
  }

  /** Whether this replica delivered or rejected the record. */
  public boolean settledBy(int number, SimProcess process) {
    TrackedRecord entry = entries.get(number);
    return entry.appends.stream().anyMatch(append -> append.by().equals(process))
        || entry.rejectedBy.contains(process);
  }

  /** Like {@link #allowDuplicate}, for a fault that makes a replica read the records again. */
  public void allowRereading(Collection<Integer> records, String reason) {
    records.forEach(number -> entries.get(number).mayBeReadAgain = true);
    allowDuplicate(records, reason);
  }

  /** Allows one more delivery of each record, because of a fault that can cause a duplicate. */
  public void allowDuplicate(Collection<Integer> records, String reason) {
    for (int number : records) {
      entries.get(number).allowedDuplicates++;
    }
    addTrace(records, null, "duplicate allowed: " + reason);
  }

  /** Notes that a promoter has read the row of these records once more. */
  public void promotedAgain(Collection<Integer> records) {
    records.forEach(number -> entries.get(number).promotedAgainAt.add(scheduler.instant()));
  }

  /** Allows exactly one more delivery of each record, because SQS returned a deleted message. */
  public void duplicatedBySqs(String body) {
    if (fuzzLedger.isActive()) {
      contents.messagesInBody(body).forEach(fuzzLedger::allowDuplicate);
      fuzzLedger.allowDuplicate(body.getBytes(StandardCharsets.UTF_8));
      return;
    }
    List<Integer> records = contents.recordsInBody(body);
    records.forEach(number -> entries.get(number).sqsDuplicates++);
    allowDuplicate(records, "returned by SQS after its delete");
  }

  public boolean tracing() {
    return !traced.isEmpty();
  }

  /** Adds an event to the trace if it concerns a traced record. */
  public void addTrace(Collection<Integer> records, @Nullable SimProcess by, String text) {
    if (tracing() && records.stream().anyMatch(traced::contains)) {
      trace.add("%s %s %s %s".formatted(scheduler.instant(), by == null ? "-" : by, records, text));
    }
  }

  public List<String> trace() {
    return trace;
  }

  private void updateDigest(int number, int kind) {
    digest = (digest * 31 + scheduler.now()) * 31 + number * 3L + kind;
  }

  /** A hash of all deliveries and dead letters with their times, for comparing runs. */
  public long digest() {
    return digest;
  }

  /** A slow send to SQS has delayed this message by some seconds. */
  public void noteSlowSend(DelayedMessage message, double seconds) {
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
  public double delayBySlowSend(TrackedRecord record, Instant due) {
    return slowSends.getOrDefault(due.toEpochMilli(), Map.of()).getOrDefault(record.number, 0.0);
  }
}
