package io.delayline.feature.requests.series;

import io.delayline.feature.requests.headers.SeriesHeaderParser;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.HeaderProperty;
import io.delayline.model.MessageId;
import io.delayline.model.Recurrence;
import io.delayline.model.SourceRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * A stored copy of one occurrence of a series. It is the definition's record with its own due time
 * and, unless it is the first occurrence, a {@code delay-token}.
 */
public record Occurrence(DelayedMessage message) {

  /** Reading a definition again yields the same first copy, so its token cannot be random. */
  private static final String FIRST_TOKEN = "0";

  /** Left unchanged, these would make all occurrences one trace that never ends. */
  private static final Set<String> TRACE_CONTEXT = Set.of("traceparent", "tracestate");

  public static boolean is(DelayedMessage message) {
    return SeriesHeaderParser.isSeries(message.source().headers());
  }

  /** Returns the due times of an indexed definition; empty for any other entry. */
  public static Optional<Recurrence> recurrenceOf(IndexEntry definition) {
    return ScheduleComparison.asWritten(definition)
        .map(times ->
            definition.lacksStart() && definition.isSeries()
                ? times.startingAt(definition.due())
                : times);
  }

  /** Returns this copy with headers that state the {@link IntervalPhase} of its stored entry. */
  public Occurrence inPhaseWith(IndexEntry stored) {
    if (!stored.lacksStart()) {
      return this;
    }
    List<Header> headers = new ArrayList<>(message.source().headers());
    headers.removeIf(header ->
        HeaderNormalizer.normalize(List.of(header)).getFirst().name().equals(HeaderNames.UNTIL));
    IntervalPhase.inheritedStart(stored)
        .ifPresent(start -> headers.add(Header.of(HeaderNames.UNTIL, start)));
    return new Occurrence(with(headers, message.due()));
  }

  /** Returns the first occurrence of a stored definition, given this copy from its record. */
  DelayedMessage firstOf(IndexEntry stored) {
    return with(inPhaseWith(stored).message().source().headers(), stored.due());
  }

  /** Returns the key and position of the definition's index entry. */
  public IndexEntry definition() {
    return SeriesStore.entryOf(message);
  }

  public String token() {
    return message.source().headers().stream()
        .filter(Occurrence::isToken)
        .map(Header::text)
        .findFirst()
        .orElse(FIRST_TOKEN);
  }

  /** Returns whether this is the copy that intake has made, whose record is the definition. */
  public boolean isFirst() {
    return token().equals(FIRST_TOKEN);
  }

  /** Returns a copy of another occurrence with a new token. */
  public DelayedMessage newCopy(Instant due, RandomGenerator random) {
    return successor(due, Long.toUnsignedString(random.nextLong(), Character.MAX_RADIX));
  }

  /** Returns a copy of a later occurrence. */
  public DelayedMessage successor(Instant due, String token) {
    List<Header> headers = new ArrayList<>(message.source().headers());
    headers.removeIf(Occurrence::isToken);
    headers.add(Header.of(HeaderNames.TOKEN, token));
    return with(headers, due);
  }

  /**
   * Returns the message to deliver or dead-letter. It defines no series and replaces nothing, so
   * resending its dead letter neither revives nor stops a series.
   */
  public DelayedMessage asSingleMessage() {
    List<Header> written = message.source().headers();
    List<Header> normalized = HeaderNormalizer.normalize(written);
    List<Header> headers = new ArrayList<>();
    for (int i = 0; i < written.size(); i++) {
      String name = normalized.get(i).name();
      if (TRACE_CONTEXT.contains(name)) {
        headers.add(new Header("delayed-" + name, written.get(i).value()));
      } else if (!HeaderProperty.SCHEDULE.appliesTo(name)
          && !HeaderProperty.INTERNAL.appliesTo(name)
          && !name.equals(HeaderNames.REPLACES)) {
        headers.add(written.get(i));
      }
    }
    headers.add(Header.of(HeaderNames.UNTIL, Long.toString(message.due().toEpochMilli())));
    return with(headers, message.due());
  }

  private static boolean isToken(Header header) {
    return header.name().equals(HeaderNames.TOKEN);
  }

  private DelayedMessage with(List<Header> headers, Instant due) {
    SourceRecord source = message.source();
    return new DelayedMessage(
        new SourceRecord(
            source.origin(), source.timestamp(), source.key(), source.value(), headers),
        message.target(),
        new MessageId(message.id().delayId(), due));
  }
}
