package io.delayline.ops.action.send;

import io.delayline.feature.requests.headers.RequestDecoder;
import io.delayline.feature.requests.headers.SeriesHeaderParser;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DurationFormat;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.model.TargetRules;
import io.delayline.model.TopicPatterns;
import io.delayline.ops.fact.topic.RejectionForecast;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.headers.MessageDecoder;
import io.delayline.relay.headers.RecordDecoder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Builds the headers for spread and series from options or JSON fields of the same names. */
public final class ScheduleHeaders {
  /** The names of the headers without their prefix. */
  private static final List<String> FIELDS = List.of("spread", "every", "cron", "zone", "ends");

  /**
   * What depends on the relay's settings is left to {@link RejectionForecast}, which only warns.
   */
  private static final RecordDecoder UNRESTRICTED =
      new RequestDecoder(
              new MessageDecoder(
                  new TargetRules(Set.of(), Set.of(), List.of("*")),
                  List.of(),
                  DurationFormat.LONGEST,
                  Map.of()),
              true)
          .withIdIndex(TopicPatterns.ALL);

  private ScheduleHeaders() {}

  /**
   * Returns the defaults with the given fields in their place. An interval also replaces a cron
   * expression and its zone, and the other way round.
   *
   * @param fields returns null for a field that is not given
   * @throws IllegalArgumentException if the relay could not parse a value
   */
  public static List<Header> override(
      List<Header> defaults, Function<String, @Nullable String> fields) {
    if (fields.apply("every") != null && fields.apply("cron") != null) {
      throw new IllegalArgumentException(
          "A series has an interval or a cron expression. Give only one of every and cron.");
    }
    List<Header> headers = new ArrayList<>(defaults);
    for (String field : FIELDS) {
      String name = HeaderNames.CONTROL_PREFIX + field;
      String text = fields.apply(field);
      if (text != null) {
        validate(name, text);
        headers.removeIf(header -> replacedBy(name).contains(header.name()));
        headers.add(Header.of(name, text));
      }
    }
    return headers;
  }

  /** Returns the due time of a record that has {@code delay-until}; empty if it is invalid. */
  static Optional<Instant> dueOf(OutgoingRecord record, Instant now) {
    return UNRESTRICTED
        .decode(record.asRead(new RecordOrigin("delay", 0, 0), now), now)
        .messageToDeliver()
        .map(DelayedMessage::due);
  }

  private static Set<String> replacedBy(String name) {
    return switch (name) {
      case HeaderNames.EVERY -> Set.of(name, HeaderNames.CRON, HeaderNames.ZONE);
      case HeaderNames.CRON -> Set.of(name, HeaderNames.EVERY);
      default -> Set.of(name);
    };
  }

  /** Decodes a record whose only possible mistake is this value. */
  private static void validate(String name, String text) {
    if (name.equals(HeaderNames.ENDS)) {
      DueHeaders.at(text);
      return;
    }
    List<Header> headers = new ArrayList<>();
    headers.add(Header.of(HeaderNames.TOPIC, "target"));
    headers.add(Header.of(HeaderNames.ID, "id"));
    headers.add(Header.of(name, text));
    if (name.equals(HeaderNames.SPREAD)) {
      headers.add(Header.of(HeaderNames.FOR, "0s"));
    } else if (!SeriesHeaderParser.isSeries(headers)) {
      headers.add(Header.of(HeaderNames.CRON, "@daily"));
    }
    Instant now = MessageId.EARLIEST_DUE;
    var record = new SourceRecord(new RecordOrigin("delay", 0, 0), now, null, null, headers);
    if (UNRESTRICTED.decode(record, now) instanceof DecodedRecord.Rejected(var rejection)) {
      throw new IllegalArgumentException(rejection.detail());
    }
  }
}
