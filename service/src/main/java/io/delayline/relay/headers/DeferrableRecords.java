package io.delayline.relay.headers;

import io.delayline.model.DurationFormat;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.SourceRecord;
import io.delayline.order.UpToParameter;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Identifies the records that can wait in a lagging partition while others overtake them.
 *
 * <p>Offset commits state how far all other records are settled, so replicas that disagreed about a
 * record could skip it. The rule therefore depends on neither the clock nor the configuration.
 * Changing it, or the time formats that it accepts, needs a new version of the commit metadata. For
 * that reason, a header that the decoder takes for absent still counts here. Regions such as
 * Europe/Berlin depend on the time zone database, whose version the metadata names.
 */
public final class DeferrableRecords {
  private static final Duration THRESHOLD = Duration.ofMinutes(15);
  private static final Set<String> TIME_HEADERS =
      Set.of(HeaderNames.UNTIL, HeaderNames.FOR, HeaderNames.REPLACES);

  private DeferrableRecords() {}

  /**
   * Returns whether the record states a time or is a request by id, and all its times are more than
   * 15 minutes after its timestamp. A cancel is never older than its message, so the cancel of a
   * shorter delay by its due time is not deferrable.
   */
  public static boolean isDeferrable(SourceRecord record) {
    boolean deferrable = false;
    for (Header header : HeaderNormalizer.normalize(record.headers())) {
      if (header.name().equals(HeaderNames.LEVEL) || header.name().equals(HeaderNames.RETRY)) {
        return isDeferrableInVersion1(record); // Only with another time, as in a moved retry.
      } else if (header.name().equals(HeaderNames.CANCEL) || replacesAny(header)) {
        deferrable = true;
      } else if (TIME_HEADERS.contains(header.name())) {
        if (!exceedsThreshold(withoutUpTo(header), record.timestamp())) {
          return false;
        }
        deferrable = true;
      }
    }
    return deferrable;
  }

  /**
   * Returns whether the record looks like a cancel or a replacement by id. Its message may be due
   * soon, so the read-ahead applies it even if it is deferrable.
   */
  public static boolean isRequestById(SourceRecord record) {
    List<Header> headers = HeaderNormalizer.effective(record.headers());
    return headers.stream().anyMatch(DeferrableRecords::replacesAny)
        || headers.stream().noneMatch(header -> HeaderNames.TIMES.contains(header.name()));
  }

  /** Returns the earliest time that a record names, without the cost of decoding it. */
  public static Optional<Instant> earliestTime(SourceRecord record) {
    return HeaderNormalizer.normalize(record.headers()).stream()
        .filter(header -> TIME_HEADERS.contains(header.name()) && !replacesAny(header))
        .map(DeferrableRecords::withoutUpTo)
        .flatMap(header ->
            header.name().equals(HeaderNames.FOR)
                ? DurationFormat.parse(header.text()).map(record.timestamp()::plus).stream()
                : InstantParser.parse(header.text()).stream())
        .min(Comparator.naturalOrder());
  }

  /**
   * The rule of the metadata {@code ahead-v1}, which defers neither requests by id nor times with a
   * slash. Every record that it defers is deferrable today.
   */
  public static boolean isDeferrableInVersion1(SourceRecord record) {
    List<Header> times =
        HeaderNormalizer.normalize(record.headers()).stream()
            .filter(header -> TIME_HEADERS.contains(header.name()))
            .toList();
    return !times.isEmpty()
        && times.stream()
            .allMatch(
                time -> !time.text().contains("/") && exceedsThreshold(time, record.timestamp()));
  }

  private static boolean replacesAny(Header header) {
    return header.name().equals(HeaderNames.REPLACES)
        && UpToParameter.parse(header.text()).value().equalsIgnoreCase(HeaderNames.REPLACES_ANY);
  }

  private static Header withoutUpTo(Header header) {
    return header.name().equals(HeaderNames.REPLACES)
        ? Header.of(header.name(), UpToParameter.parse(header.text()).value())
        : header;
  }

  private static boolean exceedsThreshold(Header header, Instant timestamp) {
    String text = header.text();
    return header.name().equals(HeaderNames.FOR)
        ? DurationFormat.parse(text).filter(delay -> delay.compareTo(THRESHOLD) > 0).isPresent()
        : InstantParser.parse(text).filter(timestamp.plus(THRESHOLD)::isBefore).isPresent();
  }
}
