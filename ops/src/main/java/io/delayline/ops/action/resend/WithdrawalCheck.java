package io.delayline.ops.action.resend;

import io.delayline.config.Config;
import io.delayline.feature.purge.PurgeRule;
import io.delayline.feature.purge.PurgeRules;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.series.ScheduleComparison;
import io.delayline.model.ApplicationId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.SourceRecord;
import io.delayline.ops.action.resend.ResendRecordBuilder.NotResendableException;
import io.delayline.ops.base.ConcurrentReads;
import io.delayline.ops.base.Lazy;
import io.delayline.ops.fact.id.IdRecords;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.order.WriteOrder;
import io.delayline.relay.headers.RecordDecoder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds out which rejected messages were withdrawn since they were written. A copy is a new record,
 * so the relay applies no earlier request or purge to it.
 *
 * <p>The requests come from the delay topics, so one counts whether it is unread, was too late or
 * has found nothing. An instance serves one resend. Only calls of {@link #of} may overlap.
 */
final class WithdrawalCheck implements AutoCloseable {
  private record Source(String topic, int partition) {}

  /** The requests of one name. Its memory does not grow with the number of replacements. */
  private static final class Requests {
    final Map<Source, WrittenRequest> latest = new HashMap<>();
    final Set<WrittenRequest> definitions = new LinkedHashSet<>();
  }

  private final IdRecords records;
  private final StoredRequests table;
  private final Function<String, Instant> keptSince;
  private final Duration scanTime;
  private final Lazy<IdRecords.Tail> tail;
  private final Set<IndexKey> ids = new HashSet<>();
  private final Config config;
  private final RecordDecoder decoder;
  private final boolean hasRequests;
  private final Map<Object, Requests> requests = new HashMap<>();
  private final Map<RecordOrigin, List<RejectedMessage>> messagesByLetter = new HashMap<>();

  /** The requests that were written, or still uncommitted, after the scan. */
  private final Map<Object, WrittenRequest> newRequests = new HashMap<>();

  private WriteOrder order = WriteOrder.BY_TIMESTAMP;
  private boolean hasScannedAll = true;

  /**
   * @param keptSince returns the time since which the requests of a delay topic, or their effects,
   *     are kept
   * @param scanTime after which a preview stops reading a delay topic
   */
  WithdrawalCheck(
      IdRecords records,
      StoredRequests table,
      Function<String, Instant> keptSince,
      Duration scanTime) {
    this.records = records;
    this.table = table;
    this.keptSince = keptSince;
    this.scanTime = scanTime;
    this.tail = new Lazy<>(records::tail);
    SettingsTimeline rules = records.settings();
    this.config = rules.config();
    // A request counts even if a setting has made the relay reject it, as it did the message.
    this.decoder = rules.lenientDecoder();
    this.hasRequests =
        rules.warning().isPresent() || config.cancellation().mode() != Config.CancelMode.OFF;
  }

  RecordDecoder decoder() {
    return decoder;
  }

  /**
   * Reads the requests for these messages. Call it once, before the other methods.
   *
   * @param resent the records of the same resend, at the positions of their originals
   */
  void read(List<RejectedMessage> messages, List<SourceRecord> resent) {
    List<RejectedMessage> named =
        messages.stream().filter(message -> hasRequests && !message.ids().isEmpty()).toList();
    if (named.isEmpty()) {
      return;
    }
    for (RejectedMessage message : named) {
      messagesByLetter
          .computeIfAbsent(message.letter().position(), _ -> new ArrayList<>())
          .add(message);
      message.names().forEach(name -> requests.putIfAbsent(name, new Requests()));
      ids.addAll(message.ids());
      message
          .dueTimes()
          .forEach(
              key -> ids.add(new IndexKey(key.topic(), new ApplicationId(key.id().delayId()))));
    }
    readIndex(named);
    Instant since = named.stream().map(this::earliestRequest).min(Instant::compareTo).orElseThrow();
    var _ = tail.get(); // before the scan, to leave no gap
    hasScannedAll =
        records.scan(
            ids::contains,
            records.all().since(since).within(scanTime),
            record -> {
              add(record);
              return true;
            });
    resent.forEach(this::add);
  }

  private void readIndex(List<RejectedMessage> messages) {
    order = table.order();
    ConcurrentReads.forEach(
        messages,
        message ->
            message.ids().stream()
                .flatMap(id -> table.of(id, message.written().timestamp()).stream())
                .forEach(entry -> add(WrittenRequest.of(entry))));
  }

  /** A message that the relay has checked had no timely request, which shortens the scan. */
  private Instant earliestRequest(RejectedMessage message) {
    Instant written = message.written().timestamp().minus(WriteOrder.UNKNOWN_WITHIN);
    return message.dueTimes().stream()
        .filter(_ -> message.letter().passedCancelCheck())
        .map(key -> Collections.min(List.of(key.due(), message.letter().time())))
        .min(Instant::compareTo)
        .map(due -> due.minus(config.cancelPolicy().guaranteedMargin().multipliedBy(2)))
        .filter(written::isBefore)
        .orElse(written);
  }

  private void add(SourceRecord record) {
    WrittenRequest.in(record, decoder).forEach(this::add);
  }

  private synchronized void add(WrittenRequest request) {
    Requests known = requests.get(request.name());
    if (known != null && request.definition().isPresent()) {
      known.definitions.add(request);
    } else if (known != null) {
      var source = new Source(request.origin().topic(), request.origin().partition());
      known.latest.merge(source, request, order.laterBy(WrittenRequest::position));
    }
  }

  /** Judges a message that was passed to {@link #read}. */
  Withdrawal of(RejectedMessage message) {
    Withdrawal byPurge = byPurge(message);
    if (byPurge instanceof Withdrawal.Found || !hasRequests || message.ids().isEmpty()) {
      return byPurge;
    }
    Withdrawal byRequest = byRequest(message);
    return byRequest instanceof Withdrawal.None ? byPurge : byRequest;
  }

  private Withdrawal byRequest(RejectedMessage message) {
    Optional<WrittenRequest> doubt = Optional.empty();
    for (WrittenRequest request :
        message.names().flatMap(name -> affecting(message, name)).toList()) {
      boolean isLater = order.isAfter(request.position(), message.written());
      if (!WriteOrder.isUnknown(request.position(), message.written())
          || message.letter().passedCancelCheck()) {
        if (isLater) {
          return new Withdrawal.Found(request.describe());
        }
      } else if (!message.letter().code().equals(RejectReason.ORDER_UNKNOWN.name())
          // Of two replacements, the later one arrives.
          && (isLater || !request.hasMessage() || !message.letter().record().isRequest())) {
        doubt = Optional.of(request);
      }
    }
    if (hasMarker(message)) {
      return new Withdrawal.Found("a cancel that the table has recorded");
    } else if (doubt.isPresent()) {
      return new Withdrawal.Unknown(
          "It is unknown whether it was sent before or after %s, which is in another partition. Give all records of an id the same key."
              .formatted(doubt.get().describe()));
    }
    return message.letter().time().isBefore(keptSince.apply(message.written().origin().topic()))
        ? new Withdrawal.Unknown(
            "It is older than the delay topic's retention and DELAYLINE_TTL_GRACE, so it is unknown"
                + " whether it was cancelled since.")
        : Withdrawal.NONE;
  }

  /** The time of the rejection stands in for the due time, which may be invalid. */
  private Withdrawal byPurge(RejectedMessage message) {
    PurgeRules rules = table.purges();
    Instant rejected = message.letter().time();
    for (PurgeRule rule : rules.rules()) {
      if (!message.targets().contains(rule.target())) {
        continue;
      }
      if (!message.hasTimestamp() && !rejected.isBefore(rule.writtenFrom())) {
        return new Withdrawal.Unknown(
            "Its timestamp is unknown, so the purge %s may cover it.".formatted(rule.id()));
      } else if (rule.covers(rule.target(), message.written().timestamp(), rejected)) {
        return new Withdrawal.Found("the purge " + rule.id());
      }
    }
    return Withdrawal.NONE;
  }

  /** Leaves out the definitions that do not change the schedule, because they cancel no message. */
  private Stream<WrittenRequest> affecting(RejectedMessage message, Object name) {
    Requests known = Objects.requireNonNull(requests.get(name));
    List<WrittenRequest> all =
        Stream.concat(known.latest.values().stream(), known.definitions.stream())
            .filter(request -> isPermitted(request, message))
            .toList();
    Optional<IndexEntry> series =
        all.stream()
            .filter(request -> !order.isAfter(request.position(), message.written()))
            .reduce(order.laterBy(WrittenRequest::position))
            .flatMap(WrittenRequest::definition)
            .filter(_ -> !message.letter().record().isDefinition());
    return all.stream()
        .filter(request -> !request.origin().equals(message.written().origin()))
        .filter(request ->
            series
                .flatMap(own ->
                    request.definition().filter(next -> ScheduleComparison.isUnchanged(own, next)))
                .isEmpty());
  }

  /** A team cannot withdraw the messages that another team's delay topic has for its targets. */
  private boolean isPermitted(WrittenRequest request, RejectedMessage message) {
    String topic = request.origin().topic();
    return topic.equals(message.written().origin().topic())
        || config.targetRules().isListed(topic, request.target());
  }

  private boolean hasMarker(RejectedMessage message) {
    return !message.letter().passedCancelCheck()
        && message.dueTimes().stream().anyMatch(key -> table.hasMarker(key, message.written()));
  }

  /**
   * Makes sure that no request for these dead letters was written since {@link #read}. Such a
   * request would precede the copy, and so miss it.
   *
   * @param own the records that this resend has written
   */
  void requireNoNewRequest(List<PlannedResend> batch, Set<RecordOrigin> own)
      throws NotResendableException {
    List<RejectedMessage> messages =
        batch.stream()
            .filter(resend -> !resend.isWithdrawn())
            .flatMap(resend ->
                messagesByLetter.getOrDefault(resend.letter().position(), List.of()).stream())
            .toList();
    if (messages.isEmpty()) {
      return;
    }
    tail.get()
        .readNew(
            ids::contains,
            record ->
                WrittenRequest.in(record, decoder).stream()
                    .filter(request -> requests.containsKey(request.name()))
                    .filter(request -> !own.contains(request.origin()))
                    .forEach(request -> newRequests.put(request.name(), request)));
    Optional<WrittenRequest> found =
        messages.stream()
            .flatMap(RejectedMessage::names)
            .flatMap(name -> Stream.ofNullable(newRequests.get(name)))
            .findFirst();
    if (found.isPresent()) {
      throw new NotResendableException(
          "Its id has %s, which is newer than this resend or follows an open transaction. Repeat the resend."
              .formatted(found.get().describe()));
    }
  }

  /** Returns false if a time limit has left requests unread. */
  boolean isComplete() {
    return hasScannedAll && table.isComplete();
  }

  @Override
  public void close() {
    tail.ifPresent(IdRecords.Tail::close);
  }
}
