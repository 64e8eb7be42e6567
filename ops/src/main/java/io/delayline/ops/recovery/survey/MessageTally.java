package io.delayline.ops.recovery.survey;

import io.delayline.feature.purge.PurgeRules;
import io.delayline.model.DelayedMessage;
import io.delayline.ops.base.PositionSet;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.recovery.context.RecoveryOptions;
import io.delayline.order.RecordPosition;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** The missing single messages that all searches of one recovery have found. Thread-safe. */
public final class MessageTally {
  static final int MAX_WITHOUT_CONTENT = 100_000;

  private final RecoveryContext context;
  private final PurgeRules purges;
  private final Consumer<DelayedMessage> onMissing;
  private final PositionSet missing = new PositionSet();
  private final PositionSet unverified = new PositionSet();

  /**
   * The messages that are restored but not counted, because they are not expected to arrive. They
   * are restored because a purge, for example, can still be undone.
   */
  private final PositionSet notArriving = new PositionSet();

  private final PositionSet done = new PositionSet();
  private final PositionSet unread = new PositionSet();
  private final Map<RecordPosition, DelayedMessage> withoutContent = new ConcurrentHashMap<>();

  /**
   * Begins a tally.
   *
   * @param purges the rules that are certain to be in effect, and the ended ones
   */
  public MessageTally(
      RecoveryContext context, PurgeRules purges, Consumer<DelayedMessage> onMissing) {
    this.onMissing = onMissing;
    this.context = context;
    this.purges = purges;
  }

  /** Returns whether the message is missing, and its source can restore it. */
  boolean add(DelayedMessage message, MessageEvidence.Verdict verdict) {
    if (verdict == MessageEvidence.Verdict.FINISHED || wasDropped(message)) {
      return false;
    }
    RecordPosition position = RecordPosition.of(message.source());
    boolean isPurged = isPurged(message);
    if (verdict == MessageEvidence.Verdict.WITHOUT_CONTENT) {
      if (!isPurged && withoutContent.size() < MAX_WITHOUT_CONTENT) {
        withoutContent.put(position, message);
      }
      return false;
    }
    missing.add(position);
    onMissing.accept(message);
    if (verdict == MessageEvidence.Verdict.UNVERIFIED) {
      unverified.add(position);
    }
    if (isPurged || isSkipped(position)) {
      notArriving.add(position);
    }
    return true;
  }

  boolean isPurged(DelayedMessage message) {
    return purges.find(message).isPresent() || wasDropped(message);
  }

  /** An undo restores only the messages that are not yet due. */
  private boolean wasDropped(DelayedMessage message) {
    return purges
        .findEnded(message.target().topic(), message.source().timestamp(), message.due())
        .isPresent();
  }

  /**
   * Removes messages that turned out to be stored or cancelled. A scan can reach the row or marker
   * that shows this after it has counted the message as missing.
   */
  void remove(PositionSet safe) {
    missing.removeAll(safe);
    unverified.removeAll(safe);
    withoutContent.keySet().removeIf(safe::contains);
  }

  /**
   * Notes a record that intake will read, so that its content is safe even if its chunks are lost.
   */
  void markUnread(RecordPosition position) {
    unread.add(position);
  }

  /** Leaves a message out of the count, although it is restored. */
  void markNotArriving(RecordPosition position) {
    notArriving.add(position);
  }

  /** Whether the message has yet to be restored. */
  boolean isWaiting(RecordPosition position) {
    return missing.contains(position) && !isSkipped(position) && !done.contains(position);
  }

  boolean contains(RecordPosition position) {
    return missing.contains(position);
  }

  /**
   * Marks a message as no longer waiting. Returns false if the message was already taken from
   * another source.
   */
  boolean markDone(RecordPosition position) {
    return done.add(position);
  }

  /** Returns a time before the timestamps of all waiting messages; empty if none waits. */
  Optional<Instant> waitingFrom() {
    PositionSet waiting = missing.without(done);
    return (skipsUnverified() ? waiting.without(unverified) : waiting)
        .pages()
        .map(PositionSet.Page::start)
        .min(Comparator.naturalOrder());
  }

  /** The number of messages that should arrive, but have yet to be restored. */
  long waiting() {
    return missing.without(done).without(notArriving).size();
  }

  private boolean isSkipped(RecordPosition position) {
    return skipsUnverified() && unverified.contains(position);
  }

  private boolean skipsUnverified() {
    return context.options().unverified().equals(Optional.of(RecoveryOptions.Unverified.SKIP));
  }

  long arriving() {
    return missing.without(notArriving).size();
  }

  long unverified() {
    return unverified.size();
  }

  /** A modifiable view of the messages whose content no source has. */
  Collection<DelayedMessage> withoutContent() {
    withoutContent.keySet().removeIf(each -> missing.contains(each) || unread.contains(each));
    return withoutContent.values();
  }
}
