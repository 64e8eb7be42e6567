package io.delayline.ops.recovery.survey;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.delayline.feature.requests.check.CancellationCheck;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.recovery.context.SourceReader;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tests the assumption that the messages before the cutoff were delivered. Messages that can be
 * cancelled may have been waiting for intake while all others were punctual, which an operator can
 * overlook.
 *
 * <p>Such a wait holds back all due times of a target or of a stuck partition from some second on,
 * while the others can be punctual. The check therefore goes back through a sample of each target's
 * messages in each partition until it finds one that had arrived by the cutoff. Thread-safe.
 */
final class OverdueMessageCheck {

  private static final int SAMPLES_PER_MINUTE = 100;

  /** Each group gets this many even in a full minute, so that a busy one cannot hide the others. */
  private static final int SAMPLES_PER_GROUP = 10;

  /** Bounds the memory, because senders choose the targets. */
  private static final int MAX_SAMPLES_PER_MINUTE = 2_000;

  /** The messages that wait together. */
  private record Group(String target, SourcePartition partition) {
    static Group of(DelayedMessage message) {
      return new Group(message.target().topic(), SourcePartition.of(message.source().origin()));
    }
  }

  /** The sample of the messages that were due in one minute. */
  private static final class Minute {
    private final List<DelayedMessage> messages = new ArrayList<>();
    private final Map<Group, Integer> countByGroup = new HashMap<>();

    boolean hasRoomFor(Group group) {
      return messages.size() < SAMPLES_PER_MINUTE
          || (messages.size() < MAX_SAMPLES_PER_MINUTE
              && countByGroup.getOrDefault(group, 0) < SAMPLES_PER_GROUP);
    }

    void add(DelayedMessage message) {
      messages.add(message);
      countByGroup.merge(Group.of(message), 1, Integer::sum);
    }
  }

  private final RecoveryContext context;
  private final PastResults targets;
  private final Map<Instant, Minute> samples = new HashMap<>();

  /** A false match only makes the sample smaller. */
  private final LatestRequestTimes requests = new LatestRequestTimes();

  OverdueMessageCheck(RecoveryContext context) {
    this.context = context;
    this.targets = PastResults.ofTargets(context);
  }

  /**
   * Notes a request, because it explains a missing delivery even if its marker is lost. An unread
   * one explains nothing: its message was still waiting, and the request may be too late.
   */
  void onRecord(SourceReader.TopicRecord record) {
    Instant written = record.source().timestamp();
    if (record.settled() && written.isBefore(context.damagedAt())) {
      record.requestedIds().forEach(id -> requests.add(id, written));
    }
  }

  boolean mayHaveWaited(DelayedMessage message) {
    return !context.isAfterCutoff(message)
        && !message.due().isBefore(context.waitingFrom())
        && CancellationCheck.canBeCancelled(message)
        && !Occurrence.is(message);
  }

  /** Takes a message that was due before the cutoff, and keeps it without its content. */
  synchronized void add(DelayedMessage message) {
    Minute minute =
        samples.computeIfAbsent(message.due().truncatedTo(ChronoUnit.MINUTES), _ -> new Minute());
    if (minute.hasRoomFor(Group.of(message))) {
      SourceRecord source = message.source();
      List<Header> id = List.of(Header.of(HeaderNames.ID, message.id().delayId()));
      var empty = new SourceRecord(source.origin(), source.timestamp(), null, null, id);
      minute.add(new DelayedMessage(empty, message.target(), message.id()));
    }
  }

  /**
   * Returns the earliest due time of a message that may have been lost while it waited.
   *
   * @param isSafe whether a message is still stored, or must not arrive
   */
  synchronized Optional<Instant> firstMissing(Predicate<DelayedMessage> isSafe) {
    Map<Group, List<DelayedMessage>> byGroup =
        sampled().collect(groupingBy(Group::of, LinkedHashMap::new, toList()));
    return byGroup.values().stream()
        .flatMap(this::afterLastArrival)
        .filter(message -> targets.wasNeverDelivered(message) && !hasRequest(message))
        .filter(isSafe.negate())
        .map(DelayedMessage::due)
        .min(Comparator.naturalOrder());
  }

  /** Whether the targets have a sampled message. Reads them only as far back as is needed. */
  synchronized boolean hasAnyArrived() {
    return sampled()
        .sorted(Comparator.comparing(DelayedMessage::due).reversed())
        .anyMatch(targets::wasDeliveredBeforeCutoff);
  }

  /** Whether the targets prove that none of the sampled messages has arrived. */
  synchronized boolean hasNoneArrived() {
    return sampled().allMatch(targets::wasNeverDelivered);
  }

  private Stream<DelayedMessage> sampled() {
    return samples.values().stream().flatMap(minute -> minute.messages.stream());
  }

  private Stream<DelayedMessage> afterLastArrival(List<DelayedMessage> ofOneGroup) {
    return ofOneGroup.stream()
        .sorted(Comparator.comparing(DelayedMessage::due).reversed())
        .takeWhile(message -> !targets.wasDeliveredBeforeCutoff(message));
  }

  private boolean hasRequest(DelayedMessage message) {
    return requests.mayCancel(CancelKey.of(message), message.source().timestamp());
  }
}
