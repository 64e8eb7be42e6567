package io.delayline.feature.requests.check;

import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.watermark.WatermarkLimit;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RecordOrigin;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;

/**
 * The rule for a <em>possible repeat</em>: a message that is written too late for a timely cancel,
 * and whose target, id and due time were cancelled by id before. A producer that repeats its
 * records writes such a message, and so does one that undoes a cancel. Only the next record tells
 * them apart, so the message waits until intake has applied the requests of the next 10 s.
 *
 * <p>Meanwhile, a request can cancel it although its second is closed. The requests and the
 * delivering replica each propose a result for one marker, and the first write decides for all of
 * them. Thread-safe.
 */
public final class RepeatWait {
  /** How far a repeated request may follow its message. */
  private static final Duration REQUEST_WITHIN = Duration.ofSeconds(10);

  /** From when to when after its timestamp a message is released, unless intake lags. */
  private static final Duration EARLIEST_RELEASE = REQUEST_WITHIN.plusSeconds(3);

  private static final Duration LATEST_RELEASE = REQUEST_WITHIN.plusSeconds(20);
  private static final Duration RECHECK = Duration.ofSeconds(1);

  private static final int MAX_REMEMBERED = 10_000;

  private final MarkerStore store;
  private final WatermarkLimit limit;
  private final InstantSource wall;
  private final Duration margin;
  private final Duration retention;
  private final SequencedSet<RecordOrigin> released = new LinkedHashSet<>();

  /**
   * @param margin how long before the due time a timely request is written
   * @param retention how long after the due time a marker is kept
   */
  public RepeatWait(
      MarkerStore store,
      WatermarkLimit limit,
      InstantSource wall,
      Duration margin,
      Duration retention) {
    this.store = store;
    this.limit = limit;
    this.wall = wall;
    this.margin = margin;
    this.retention = retention;
  }

  /**
   * Call it only for a message that these effective markers do not cover. A cancel by due time is
   * not waited for, because its marker cannot name a single message.
   */
  public boolean isPossibleRepeat(RecordPosition message, CancelledMessages cancels) {
    return isLate(cancels.subject(), message)
        && !cancels.markers().stream().allMatch(CancelMarker::isByDueTime);
  }

  private boolean isLate(CancelKey subject, RecordPosition message) {
    return message.timestamp().isAfter(subject.due().minus(margin).minus(REQUEST_WITHIN))
        && CancellationCheck.allowsCancel(message.timestamp(), subject.due());
  }

  /** Returns whether the message waits for this request, provided that it is a possible repeat. */
  public boolean waitsFor(CancelKey subject, RecordPosition message, RecordPosition request) {
    return isLate(subject, message) && isClose(message, request) && holds(subject, message);
  }

  private static boolean isClose(RecordPosition message, RecordPosition request) {
    Duration distance = Duration.between(message.timestamp(), request.timestamp()).abs();
    return message.sharesPartition(request) && distance.compareTo(REQUEST_WITHIN) <= 0;
  }

  /**
   * Applies a request to a possible repeat, and returns whether the message is never delivered. A
   * request that may have been sent before the message must not drop it.
   */
  public boolean cancel(CancelKey subject, RecordPosition message, RecordPosition request) {
    boolean mayCancel = holds(subject, message) && !WriteOrder.isUnknown(message, request);
    MarkerState proposal = mayCancel ? MarkerState.CANCELLED : MarkerState.TOO_LATE;
    return decide(subject, message, proposal) == MarkerState.CANCELLED;
  }

  /** Ends the wait of a possible repeat, unless a request has cancelled it. Blocks. */
  CancelVerdict release(CancelKey subject, RecordPosition message) {
    if (decide(subject, message, MarkerState.TOO_LATE) == MarkerState.CANCELLED) {
      return CancelVerdict.CANCELLED;
    }
    onReleased(message);
    return CancelVerdict.NOT_CANCELLED;
  }

  private MarkerState decide(CancelKey subject, RecordPosition message, MarkerState proposal) {
    var marker = new CancelMarker(subject, CancelMarker.Scope.REPEAT, message);
    return store.createIfAbsent(marker, proposal, marker.expiry(retention));
  }

  /** The last request that counts is as old as a timely one for the due second used here. */
  boolean holds(CancelKey subject, RecordPosition message) {
    Instant now = wall.instant();
    Instant lastRequest = message.timestamp().plus(REQUEST_WITHIN);
    long second = lastRequest.plus(margin).getEpochSecond();
    return message.timestamp().isBefore(now.plus(RecordPosition.MAX_TIMESTAMP_AHEAD))
        && (now.isBefore(lastRequest)
            || limit.keepsOpen(subject.topic(), second)
            || limit.partitions().holds(message.origin(), subject.topic(), second));
  }

  /** Returns when to check a held message again; empty while intake lags, for the usual backoff. */
  Optional<Duration> onHeld(RecordPosition message) {
    Duration age = ageOf(message);
    if (age.compareTo(LATEST_RELEASE) >= 0) {
      return Optional.empty();
    }
    limit.awaitFor(REQUEST_WITHIN); // Outlasts the backoff before the next check.
    return Optional.of(Collections.max(List.of(RECHECK, EARLIEST_RELEASE.minus(age))));
  }

  private synchronized void onReleased(RecordPosition message) {
    if (ageOf(message).compareTo(LATEST_RELEASE) < 0) {
      released.addLast(message.origin());
    }
    if (released.size() > MAX_REMEMBERED) {
      released.removeFirst();
    }
  }

  /** Returns whether this replica has just released the message after the usual wait. */
  public synchronized boolean wasReleased(DelayedMessage message) {
    return released.remove(message.source().origin());
  }

  private Duration ageOf(RecordPosition message) {
    return Duration.between(message.timestamp(), wall.instant());
  }
}
