package io.delayline.ops.action.send;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.feature.requests.headers.SeriesHeaderParser;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.model.ApplicationId;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.relay.headers.InstantParser;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A record to send.
 *
 * @param target empty in the defaults for JSON lines that name their own
 * @param due the header that sets the due time; null for a series without a start, and in the
 *     defaults for JSON lines
 * @param headers the headers for spread and series, followed by the application's
 * @param isNumbered whether the command has made the id from {@code --id} and a number
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record OutgoingRecord(
    String target,
    @Nullable Header due,
    @Nullable String id,
    @Nullable Integer partition,
    byte @Nullable [] key,
    byte @Nullable [] value,
    List<Header> headers,
    boolean isNumbered) {

  /** The relay ignores blanks and quotes around a target. */
  public OutgoingRecord {
    target = plainTarget(target);
  }

  static String plainTarget(String text) {
    return text.isEmpty()
        ? text
        : HeaderNormalizer.normalize(List.of(Header.of(HeaderNames.TOPIC, text))).getFirst().text();
  }

  public OutgoingRecord(
      String target,
      @Nullable Header due,
      @Nullable String id,
      @Nullable Integer partition,
      byte @Nullable [] key,
      byte @Nullable [] value,
      List<Header> headers) {
    this(target, due, id, partition, key, value, headers, false);
  }

  public OutgoingRecord withValue(byte @Nullable [] newValue) {
    return new OutgoingRecord(target, due, id, partition, key, newValue, headers, isNumbered);
  }

  /** Returns the n-th of several records, whose id ends with {@code -n}. */
  public OutgoingRecord numbered(long n, byte @Nullable [] newValue) {
    return id == null
        ? withValue(newValue)
        : new OutgoingRecord(target, due, id + "-" + n, partition, key, newValue, headers, true);
  }

  /** Returns a record that first cancels the id's pending messages. */
  OutgoingRecord asReplacement() {
    if (isRequest()) {
      return this;
    }
    List<Header> all = new ArrayList<>(headers);
    all.add(Header.of(HeaderNames.REPLACES, HeaderNames.REPLACES_ANY));
    return new OutgoingRecord(target, due, id, partition, key, value, all, isNumbered);
  }

  /** Returns empty without a valid id, which can also be among the headers. */
  Optional<IndexKey> indexKey() {
    return Optional.ofNullable(id)
        .or(() -> Header.lastText(HeaderNormalizer.effective(headers), HeaderNames.ID))
        .map(ApplicationId::new)
        .filter(ApplicationId::isValid)
        .map(valid -> new IndexKey(target, valid));
  }

  boolean isSeries() {
    return SeriesHeaderParser.isSeries(headers);
  }

  /** Whether the record only schedules one message, whose {@code delayed-id} begins with its id. */
  boolean isPlainMessage() {
    return !isRequest() && !has(HeaderNames.RETRY);
  }

  /** Whether the record cancels or replaces what its id has, as a series does too. */
  boolean isRequest() {
    return !headers.isEmpty() && (isSeries() || has(HeaderNames.REPLACES) || isCancel());
  }

  boolean isCancel() {
    return has(HeaderNames.CANCEL);
  }

  private boolean has(String header) {
    return HeaderNormalizer.contains(headers, header);
  }

  /** Returns the due time with its spread, unless it depends on when the record is written. */
  Optional<Instant> fixedDue() {
    return due == null || !due.name().equals(HeaderNames.UNTIL)
        ? Optional.empty()
        : InstantParser.parse(due.text())
            .flatMap(until ->
                has(HeaderNames.SPREAD) ? ScheduleHeaders.dueOf(this, until) : Optional.of(until));
  }

  /** Differs for almost all records that deliver something else, or at other times. */
  int contentHash() {
    var hash = new CRC32C();
    Stream.concat(Stream.ofNullable(due), headers.stream())
        .filter(header -> isSeries() || !header.equals(due))
        .forEach(header -> {
          hash.update(header.name().getBytes(UTF_8));
          update(hash, header.value());
        });
    update(hash, key);
    update(hash, value);
    return 31 * (int) hash.getValue() + Objects.hashCode(partition);
  }

  private static void update(CRC32C hash, byte @Nullable [] bytes) {
    hash.update(bytes == null ? 0 : 1);
    hash.update(bytes == null ? new byte[0] : bytes);
  }

  long size() {
    return asRead(new RecordOrigin("", 0, 0), Instant.EPOCH).footprint();
  }

  /** Returns the control headers, followed by the application's. */
  public List<Header> allHeaders() {
    List<Header> all = new ArrayList<>();
    all.add(Header.of(HeaderNames.TOPIC, target));
    if (due != null) {
      all.add(due);
    }
    if (id != null) {
      all.add(new Header(HeaderNames.ID, id.getBytes(UTF_8)));
    }
    if (partition != null) {
      all.add(Header.of(HeaderNames.PARTITION, partition.toString()));
    }
    all.addAll(headers);
    return all;
  }

  /** Returns the record as a replica would read it. */
  SourceRecord asRead(RecordOrigin origin, Instant timestamp) {
    return new SourceRecord(origin, timestamp, key, value, allHeaders());
  }
}
