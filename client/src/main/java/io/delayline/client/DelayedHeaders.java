package io.delayline.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.text.QuotedText;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;

/**
 * A typed view of the {@code delayed-*} headers of a delivered record or a dead letter.
 *
 * <p>A target topic may also hold records that did not come through Delayline. A missing or
 * malformed header therefore reads as empty, and no method throws. Like the relay, this class
 * tolerates names such as {@code Delayed_Id}, and values that a framework has quoted.
 *
 * <p>Use this in Spring listeners too: {@code @Header long} misreads the text as a binary number.
 */
public final class DelayedHeaders {
  /** The client sets this header on a retry, and the relay passes it on like any other. */
  static final String FIRST_KEY = "delayed-first-key";

  private static final Pattern MILLIS = Pattern.compile("\\d{1,18}|\\d\\.\\d{1,17}[eE]\\+?12");
  private static final Pattern COUNT = Pattern.compile("\\d{1,9}");
  private static final Pattern DELIVERY_ID =
      Pattern.compile("(.{1,300})@\\d{1,18}", Pattern.DOTALL);
  private static final Pattern KEY = Pattern.compile(".+@\\d{1,18}", Pattern.DOTALL);
  private static final Pattern ORIGIN = Pattern.compile("(.{1,249})-(\\d{1,9})-(\\d{1,18})");
  private static final Pattern RETRY = Pattern.compile("([\\w.-]{1,249})/(\\d{1,9})@(\\d{1,18})");
  private static final Pattern LAST_TOPIC =
      Pattern.compile("(?:.* )?([\\w.-]{1,249})/\\d+(?:@\\d+)?");

  /** Kafka's public API has no other way to create headers. */
  private static final ConsumerRecord<String, String> NO_HEADERS =
      new ConsumerRecord<>("", 0, 0, "", "");

  private final Headers headers;

  /** The position of a record in the delay topic. */
  public record Origin(String topic, int partition, long offset) {
    /** Returns {@code <topic>-<partition>-<offset>}, which {@code delayline find} accepts. */
    @Override
    public String toString() {
      return topic + "-" + partition + "-" + offset;
    }
  }

  /** One retry in the {@linkplain DelayedHeaders#trace trace} of a record. */
  public record Retry(String topic, int attempt, Instant due) {}

  private DelayedHeaders(Headers headers) {
    this.headers = Objects.requireNonNull(headers, "headers");
  }

  /**
   * Returns a view of a consumed record's headers. It is empty if the record only inherited them
   * from a delivery to another topic, as the output of Kafka Streams does. A record that 0.4.0 or
   * an earlier relay delivered names its topic only if it is a retry.
   */
  public static DelayedHeaders of(ConsumerRecord<?, ?> record) {
    return of(areInherited(record) ? NO_HEADERS.headers() : record.headers());
  }

  /** Like {@link #of(ConsumerRecord)}, but cannot tell whether the headers are inherited. */
  public static DelayedHeaders of(Headers headers) {
    return new DelayedHeaders(headers);
  }

  /**
   * Returns whether the record inherited its headers from a delivery to another topic. A dead
   * letter never counts as such, because the headers of its last delivery also describe the dead
   * letter.
   */
  static boolean areInherited(ConsumerRecord<?, ?> record) {
    DelayedHeaders headers = of(record.headers());
    return !isDeadLetter(record)
        && headers
            .match("delayed-trace", LAST_TOPIC)
            .filter(last -> !last.group(1).equals(record.topic()))
            .isPresent();
  }

  static boolean isDeadLetter(ConsumerRecord<?, ?> record) {
    return record.headers().lastHeader("delayed-error") != null;
  }

  /** Returns whether this header describes a delivery, under any of its spellings. */
  static boolean isOfDelivery(Header header) {
    return isFirstKey(header)
        || Stream.of("id", "until", "origin", "created", "attempt", "first-failure", "trace")
            .anyMatch(name -> isSpellingOf("delayed-" + name, header));
  }

  static boolean isFirstKey(Header header) {
    return isSpellingOf(FIRST_KEY, header);
  }

  /** A malformed value is ignored, because different messages could share it. */
  Optional<String> firstKey() {
    return plain(FIRST_KEY).filter(KEY.asMatchPredicate());
  }

  /**
   * Returns {@code delayed-id}, which all duplicates of a delivery share. The retries of two
   * different records can share it too, so use {@link DuplicateFilter} to drop duplicates.
   */
  public Optional<String> deliveryId() {
    return text("delayed-id")
        .map(id -> DELIVERY_ID.matcher(id).matches() ? id : QuotedText.unquote(id))
        .filter(DELIVERY_ID.asMatchPredicate());
  }

  /** Returns the {@linkplain Schedule#withId id} that the sender set, also on a retry. */
  public Optional<String> id() {
    String generated = plain("delayed-origin").orElse("");
    return deliveryId()
        .map(id -> id.substring(0, id.lastIndexOf('@')))
        .filter(id -> !id.equals(generated))
        .map(this::withoutAttempt)
        .filter(HeaderValues::isValidId);
  }

  /** Returns {@code delayed-until}, the due time. */
  public Optional<Instant> due() {
    return time("delayed-until");
  }

  /** Returns {@code delayed-created}, the record's timestamp in the delay topic. */
  public Optional<Instant> created() {
    return time("delayed-created");
  }

  /** Returns {@code delayed-origin}, the record's position in the delay topic. */
  public Optional<Origin> origin() {
    return match("delayed-origin", ORIGIN)
        .map(parts ->
            new Origin(
                parts.group(1), Integer.parseInt(parts.group(2)), Long.parseLong(parts.group(3))));
  }

  /**
   * Returns {@code delayed-attempt}: 1 on the first retry, and 0 if the record is not a retry. An
   * unreadable count is taken from the trace, or else is 1.
   */
  public int attempt() {
    // On a first delivery, a header with another spelling of this name is the sender's own.
    boolean isFirstDelivery = plain("delayed-trace").orElse("").endsWith("/0");
    if (header("delayed-attempt").isEmpty()
        || (isFirstDelivery && headers.lastHeader("delayed-attempt") == null)) {
      return 0;
    }
    return match("delayed-attempt", COUNT)
        .map(count -> Integer.parseInt(count.group()))
        .orElseGet(() -> trace().stream().map(Retry::attempt).reduce(1, (earlier, last) -> last));
  }

  /** Returns {@code delayed-first-failure}, the error that caused the first retry. */
  public Optional<String> firstFailure() {
    return text("delayed-first-failure");
  }

  /** Returns {@code delayed-trace}: the last 20 retries, oldest first and ending with this one. */
  public List<Retry> trace() {
    return RETRY
        .matcher(text("delayed-trace").orElse(""))
        .results()
        .map(parts ->
            new Retry(parts.group(1), Integer.parseInt(parts.group(2)), instant(parts.group(3))))
        .toList();
  }

  /** Returns a dead letter's {@code delayed-error}, such as {@code EXPIRED}. Codes may be added. */
  public Optional<String> errorCode() {
    return plain("delayed-error");
  }

  /** Returns a dead letter's {@code delayed-error-detail}, which states the cause and the fix. */
  public Optional<String> errorDetail() {
    return text("delayed-error-detail");
  }

  private String withoutAttempt(String id) {
    int attempt = attempt();
    return attempt > 0 && id.endsWith("#" + attempt) ? id.substring(0, id.lastIndexOf('#')) : id;
  }

  private static Instant instant(String epochMillis) {
    return Instant.ofEpochMilli(Long.parseLong(epochMillis));
  }

  private Optional<Instant> time(String name) {
    // Big-endian epoch milliseconds begin with a zero byte, which text never does.
    return header(name)
        .map(Header::value)
        .filter(value -> value.length == Long.BYTES && value[0] == 0)
        .map(value -> Instant.ofEpochMilli(ByteBuffer.wrap(value).getLong()))
        .or(() -> plain(name).flatMap(DelayedHeaders::parseTime));
  }

  private static Optional<Instant> parseTime(String text) {
    try {
      return Optional.of(
          Instant.ofEpochMilli(
              MILLIS.matcher(text).matches()
                  ? new BigDecimal(text).longValue()
                  : OffsetDateTime.parse(text).toInstant().toEpochMilli()));
    } catch (DateTimeParseException | ArithmeticException e) {
      return Optional.empty();
    }
  }

  private Optional<Matcher> match(String name, Pattern pattern) {
    return plain(name).map(pattern::matcher).filter(Matcher::matches);
  }

  private Optional<String> plain(String name) {
    return text(name).map(QuotedText::unquote);
  }

  private Optional<String> text(String name) {
    return header(name)
        .map(Header::value)
        .map(value -> new String(value, UTF_8))
        .map(text -> QuotedText.parseJson(text).orElse(text));
  }

  /** Returns the last header with the exact name, or else the last with another spelling. */
  private Optional<Header> header(String name) {
    return Optional.ofNullable(headers.lastHeader(name))
        .or(() ->
            Stream.of(headers.toArray())
                .filter(header -> isSpellingOf(name, header))
                .reduce((earlier, last) -> last));
  }

  private static boolean isSpellingOf(String name, Header header) {
    return header.key().replace('_', '-').equalsIgnoreCase(name);
  }
}
