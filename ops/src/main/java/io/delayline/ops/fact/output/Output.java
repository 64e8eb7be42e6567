package io.delayline.ops.fact.output;

import io.delayline.model.DerivedIds;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.order.RecordPosition;
import io.delayline.relay.headers.InstantParser;
import java.time.Instant;
import java.util.Optional;

/**
 * A record of a target or a dead-letter topic, with what the relay's headers say about its message.
 * Each value is empty for another producer's record.
 *
 * <p>A message is identified by its {@link #position}. The origin alone is not enough, because a
 * recreated or truncated topic reuses offsets. The occurrences of a series share a position, and
 * differ in their {@link #due} time.
 */
public record Output(SourceRecord record) {
  /** Returns the position of the message's record in its delay topic. */
  public Optional<RecordPosition> position() {
    return origin().flatMap(origin -> written().map(time -> new RecordPosition(time, origin)));
  }

  public Optional<RecordOrigin> origin() {
    return header(HeaderNames.DELAYED_ORIGIN).flatMap(RecordOrigin::parse);
  }

  /** Returns the timestamp of the message's record. The dead letters of early releases lack it. */
  public Optional<Instant> written() {
    return header(HeaderNames.DELAYED_CREATED).flatMap(InstantParser::parse);
  }

  /** Returns the due time of a delivery. */
  public Optional<Instant> due() {
    return header(HeaderNames.DELAYED_UNTIL).flatMap(InstantParser::parse);
  }

  /** Returns the {@code delayed-id} of a delivery, by which users name a message. */
  public Optional<MessageId> id() {
    return header(HeaderNames.DELAYED_ID).flatMap(DerivedIds::parseMessageId);
  }

  private Optional<String> header(String name) {
    return Header.lastText(record.headers(), name);
  }
}
