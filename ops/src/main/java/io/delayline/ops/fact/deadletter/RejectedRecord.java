package io.delayline.ops.fact.deadletter;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.feature.requests.headers.SeriesHeaderParser;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.RecordOrigin;
import io.delayline.model.Sha256;
import io.delayline.model.SourceRecord;
import io.delayline.model.WholeNumberParser;
import io.delayline.ops.fact.id.IdRecords;
import io.delayline.order.RecordPosition;
import io.delayline.order.UpToParameter;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the record in a dead letter without using the dead letter's position.
 *
 * @param hash covers the record's origin, timestamp and content. Resend markers store it, so it
 *     must not change; docs/maintainer/storage.md describes it.
 * @param written when the record was written, or its original if it is a copy of a request; empty
 *     if the dead letter does not say
 * @param key the target and the {@code delay-id}, if the record has both
 * @param isRequest whether the record cancels or replaces messages
 * @param isCancel whether the record only cancels, and so has no message
 * @param isDefinition whether the record defines a series, and so is a request too
 */
public record RejectedRecord(
    String hash,
    Optional<RecordPosition> written,
    Optional<IndexKey> key,
    boolean isRequest,
    boolean isCancel,
    boolean isDefinition) {
  private static final String HASH_VERSION = "v1:";
  private static final int HASH_BYTES = 16;

  public static RejectedRecord of(SourceRecord letter) {
    List<Header> own = ownHeaders(letter);
    List<Header> normalized = HeaderNormalizer.effective(own);
    String origin = Header.lastText(letter.headers(), HeaderNames.DELAYED_ORIGIN).orElse("");
    OptionalLong created = created(letter.headers());
    Optional<String> request =
        Header.lastText(normalized, HeaderNames.CANCEL)
            .or(() -> Header.lastText(normalized, HeaderNames.REPLACES));
    boolean isDefinition = SeriesHeaderParser.isSeries(normalized);
    return new RejectedRecord(
        hash(origin, created, letter, own),
        request.flatMap(text -> UpToParameter.parse(text).upTo()).or(() -> position(letter)),
        IdRecords.keyOf(normalized),
        request.isPresent() || isDefinition,
        HeaderNormalizer.contains(normalized, HeaderNames.CANCEL),
        isDefinition);
  }

  /** Returns the record's own position; empty if the dead letter has no timestamp. */
  public static Optional<RecordPosition> position(SourceRecord letter) {
    OptionalLong created = created(letter.headers());
    return Header.lastText(letter.headers(), HeaderNames.DELAYED_ORIGIN)
        .flatMap(RecordOrigin::parse)
        .filter(_ -> created.isPresent())
        .map(origin -> new RecordPosition(Instant.ofEpochMilli(created.getAsLong()), origin));
  }

  /** Returns the headers that the record had in its delay topic. */
  public static List<Header> ownHeaders(SourceRecord letter) {
    List<Header> headers = new ArrayList<>(letter.headers());
    if (created(headers).isPresent()) {
      headers.removeLast();
    }
    headers.removeIf(header -> HeaderNames.ON_REJECTION.contains(header.name()));
    return headers;
  }

  /** Returns whether a dead letter without a timestamp holds this record of a delay topic. */
  public boolean hasContentOf(SourceRecord record) {
    List<Header> headers = new ArrayList<>(record.headers());
    headers.removeIf(header -> HeaderNames.ON_REJECTION.contains(header.name()));
    return hash.equals(hash(record.origin().toString(), OptionalLong.empty(), record, headers));
  }

  /** Any {@code delayed-created} but the last header was forwarded from an earlier delivery. */
  private static OptionalLong created(List<Header> headers) {
    return !headers.isEmpty() && headers.getLast().name().equals(HeaderNames.DELAYED_CREATED)
        ? WholeNumberParser.parse(headers.getLast().text())
        : OptionalLong.empty();
  }

  private static String hash(
      String origin, OptionalLong created, SourceRecord content, List<Header> headers) {
    MessageDigest digest = Sha256.newDigest();
    add(digest, origin.getBytes(UTF_8));
    add(digest, created.isPresent() ? Long.toString(created.getAsLong()).getBytes(UTF_8) : null);
    add(digest, content.key());
    add(digest, content.value());
    for (Header header : headers) {
      add(digest, header.name().getBytes(UTF_8));
      add(digest, header.value());
    }
    return HASH_VERSION + HexFormat.of().formatHex(digest.digest(), 0, HASH_BYTES);
  }

  private static void add(MessageDigest digest, byte @Nullable [] field) {
    int length = field == null ? -1 : field.length;
    digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(length).array());
    if (field != null) {
      digest.update(field);
    }
  }

  /** Returns whether this version can compare a marker's hash. */
  static boolean isKnownHash(String hash) {
    return hash.startsWith(HASH_VERSION);
  }
}
