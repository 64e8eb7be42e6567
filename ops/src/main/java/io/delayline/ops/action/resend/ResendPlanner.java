package io.delayline.ops.action.resend;

import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.ConcurrentReads;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.ops.fact.deadletter.RejectedRecord;
import io.delayline.order.RecordPosition;
import io.delayline.relay.intake.RecordReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds out when the records in dead letters were written, and which of their messages are
 * withdrawn.
 *
 * @param reader reads the dead letters
 */
record ResendPlanner(
    RecordReader reader,
    PositionLookup positions,
    HeaderOverrides overrides,
    WithdrawalCheck withdrawals) {

  /** Returns the plan in the order of the dead letters. */
  List<PlannedResend> plan(List<DeadLetterMetadata> letters) {
    Map<RecordOrigin, RecordPosition> upTo = positions.findAll(letters);
    Map<RecordOrigin, List<RejectedMessage>> messages = new HashMap<>();
    List<SourceRecord> requests = new ArrayList<>();
    List<DeadLetterMetadata> inOffsetOrder = new ArrayList<>(letters); // the fastest to read
    inOffsetOrder.sort(
        Comparator.comparing(DeadLetterMetadata::position, PositionLookup.OFFSET_ORDER));
    for (DeadLetterMetadata letter : inOffsetOrder) {
      Optional<RecordPosition> position = Optional.ofNullable(upTo.get(letter.position()));
      reader
          .read(letter.position())
          .ifPresent(content ->
              messages.put(letter.position(), messagesOf(letter, content, position, requests)));
    }
    withdrawals.read(messages.values().stream().flatMap(List::stream).toList(), requests);
    return ConcurrentReads.map(
        letters,
        letter -> {
          Optional<RecordPosition> position = Optional.ofNullable(upTo.get(letter.position()));
          return new PlannedResend(
              letter,
              position,
              position.filter(each -> isOwn(each, letter)).map(RecordPosition::timestamp),
              messages.getOrDefault(letter.position(), List.of()).stream()
                  .map(withdrawals::of)
                  .toList());
        });
  }

  /** The position of a copy of a request is that of its original. */
  private static boolean isOwn(RecordPosition position, DeadLetterMetadata letter) {
    return position.origin().toString().equals(letter.origin());
  }

  /**
   * @param requests receives the record as the overrides correct it, because a resent request
   *     misses the copies of earlier messages
   */
  private List<RejectedMessage> messagesOf(
      DeadLetterMetadata letter,
      SourceRecord content,
      Optional<RecordPosition> position,
      List<SourceRecord> requests) {
    List<DelayedMessage> stored = ResendRecordBuilder.messagesOfBundle(content);
    if (!stored.isEmpty() || RecordOrigin.parse(letter.origin()).isEmpty()) {
      return stored.stream()
          .map(each -> RejectedMessage.ofStored(letter, each, overrides))
          .toList();
    }
    List<Header> own = RejectedRecord.ownHeaders(content);
    List<Header> copy = overrides.applyTo(own);
    Optional<RecordPosition> written =
        position.flatMap(
            each -> isOwn(each, letter) ? Optional.of(each) : RejectedRecord.position(content));
    if (letter.record().isRequest()
        || HeaderNames.CANCELLING.stream().anyMatch(overrides::changes)) {
      position.ifPresent(
          at -> requests.add(new SourceRecord(at.origin(), at.timestamp(), null, null, copy)));
    }
    return HeaderNormalizer.contains(copy, HeaderNames.CANCEL)
        ? List.of()
        : List.of(RejectedMessage.ofRecord(letter, own, written, overrides, withdrawals.decoder()));
  }
}
