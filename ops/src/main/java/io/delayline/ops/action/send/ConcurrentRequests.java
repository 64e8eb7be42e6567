package io.delayline.ops.action.send;

import io.delayline.feature.requests.headers.CancelRecord;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.headers.SeriesHeaderParser;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexEntry.EntryKind;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.model.ApplicationId;
import io.delayline.model.CallRefusedException;
import io.delayline.model.DerivedIds;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RetryId;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.action.OperatorRecords;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.base.Lazy;
import io.delayline.ops.fact.id.IdRecords;
import io.delayline.ops.fact.topic.GroupOffsets;
import io.delayline.ops.source.RecordWriter;
import io.delayline.ops.source.TopicReader;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.runtime.ConfigurationException;
import io.delayline.runtime.Host;
import io.delayline.text.QuotedText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Keeps {@code --if-pending} from undoing what applications write while it runs. The table shows
 * their records only after a delay, so this follows the delay topics. A line is skipped if its id
 * has such a record. If the record slips in just before the replacement, it is written again.
 *
 * <p>Call {@link #settle}, {@link #beforeLookup} and {@link #read} for each batch, in that order.
 * Only {@link #written} may be called by another thread.
 */
final class ConcurrentRequests implements AutoCloseable {
  private static final int MAX_UNAPPLIED_IDS = 200_000;
  private static final Duration MAX_TRANSACTION_WAIT = Duration.ofMinutes(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

  /** The headers that a copy replaces with the original's due time. */
  private static final Set<String> TIMES =
      Set.of(HeaderNames.FOR, HeaderNames.UNTIL, HeaderNames.LEVEL, HeaderNames.SPREAD);

  /** A record that this command has not written. */
  private record Other(SourceRecord source, DecodedRecord decoded) {
    boolean isBefore(RecordPosition own) {
      RecordPosition position = RecordPosition.of(source);
      return position.sharesPartition(own)
          ? position.origin().offset() < own.origin().offset()
          : !WriteOrder.BY_TIMESTAMP.isAfter(position, own);
    }

    boolean isRequestById() {
      return decoded instanceof IndexedRecord(IndexEntry entry, _)
          && entry.kind() == EntryKind.REQUEST
          && entry.upTo().isEmpty();
    }

    boolean cancels(Optional<Instant> due) {
      DecodedRecord request =
          decoded instanceof IndexedRecord(_, var inner) ? inner.orElse(decoded) : decoded;
      return request instanceof CancelRecord(var cancel, _)
          && due.equals(Optional.of(cancel.subject().due()));
    }
  }

  /** An id that this command replaces, until the topic has been read up to the replacement. */
  private static final class Claim {
    final List<Other> others = new ArrayList<>();
    Optional<Instant> replacedDue = Optional.empty();
    @Nullable RecordPosition last;
  }

  private final IdRecords records;
  private final Producer<byte[], byte[]> producer;
  private final Host host;
  private final Consumer<String> warnings;
  private final Lazy<TopicReader> reader;
  private final Map<SourcePartition, Long> next = new HashMap<>();
  private final Map<IndexKey, Claim> claims = new ConcurrentHashMap<>();
  private final Set<RecordOrigin> ownUnread = ConcurrentHashMap.newKeySet();

  /** The last record of each id that the replicas have not committed. */
  private final Map<IndexKey, RecordOrigin> unapplied = new HashMap<>();

  private boolean isRefused;
  private long repaired;

  ConcurrentRequests(
      IdRecords records, Producer<byte[], byte[]> producer, Host host, Consumer<String> warnings) {
    this.records = records;
    this.producer = producer;
    this.host = host;
    this.warnings = warnings;
    this.reader = new Lazy<>(records.cluster()::reader);
  }

  /** Forgets the records that the next lookup will see in the table. */
  void beforeLookup() {
    GroupOffsets offsets = GroupOffsets.read(records.cluster(), records.all().topics());
    offsets.unreadFrom().forEach(next::putIfAbsent);
    unapplied.values().removeIf(origin -> !offsets.isUnread(origin));
    if (unapplied.size() > MAX_UNAPPLIED_IDS) {
      throw new ServiceUnavailableException(
          "The replicas are too far behind. Check 'delayline backlog'.");
    }
  }

  /** Reads the new records. Kafka must have answered for all of this command's. */
  void read() {
    if (isRefused) {
      return;
    }
    try {
      var _ = reader.get().scan(records.all().from(next), this::visit);
    } catch (CallRefusedException e) {
      isRefused = true;
      warnings.accept(
          "A replacement can bring back a message that is cancelled meanwhile, because the delay"
              + " topics cannot be read: "
              + e.getMessage());
    }
  }

  private boolean visit(SourceRecord record) {
    next.put(SourcePartition.of(record.origin()), record.origin().offset() + 1);
    IndexKey written = IdRecords.keyOf(record).orElse(null);
    if (!ownUnread.remove(record.origin()) && written != null) {
      var other = new Other(record, records.decode(record));
      for (IndexKey key : keysOf(written, other)) {
        unapplied.put(key, record.origin());
        Optional.ofNullable(claims.get(key)).ifPresent(claim -> claim.others.add(other));
      }
    }
    return true;
  }

  /** A cancel can have its id in JSON quotes, or name a retry. A rejected record has no effect. */
  private static List<IndexKey> keysOf(IndexKey key, Other record) {
    if (record.decoded() instanceof DecodedRecord.Rejected) {
      return List.of();
    }
    Stream<ApplicationId> meanings =
        Stream.concat(
            QuotedText.parseJson(key.delayId()).map(ApplicationId::new).stream(),
            DerivedIds.parseRetryId(key.delayId()).map(RetryId::application).stream());
    return HeaderNormalizer.contains(record.source().headers(), HeaderNames.CANCEL)
        ? Stream.concat(Stream.of(key), meanings.map(id -> new IndexKey(key.topic(), id))).toList()
        : List.of(key);
  }

  /** Returns whether the id has a record that the lookup may have missed. */
  boolean isChanged(IndexKey key) {
    return unapplied.containsKey(key);
  }

  /** Announces a replacement of the message with this due time, or else of a series. */
  void claim(IndexKey key, Optional<Instant> replacedDue) {
    if (!isRefused) {
      claims.computeIfAbsent(key, _ -> new Claim()).replacedDue = replacedDue;
    }
  }

  void written(IndexKey key, RecordMetadata metadata) {
    Claim claim = claims.get(key);
    if (claim != null) {
      var origin = new RecordOrigin(metadata.topic(), metadata.partition(), metadata.offset());
      ownUnread.add(origin);
      claim.last = new RecordPosition(Instant.ofEpochMilli(metadata.timestamp()), origin);
    }
  }

  /** Repeats what the replacements have overtaken. Those behind an open transaction remain. */
  void settle() {
    for (boolean more = !claims.isEmpty(); more; ) {
      producer.flush();
      read();
      long before = repaired;
      claims.entrySet().removeIf(each -> isRefused || settle(each.getKey(), each.getValue()));
      more = repaired > before;
    }
  }

  private boolean settle(IndexKey key, Claim claim) {
    RecordPosition own = claim.last;
    if (own == null || ownUnread.contains(own.origin())) {
      return own == null;
    }
    List<ProducerRecord<byte[], byte[]>> repeats = repeats(key, claim, own);
    if (repeats.isEmpty()) {
      return true;
    }
    RecordWriter.write(producer, repeats).forEach(metadata -> written(key, metadata));
    claim.others.clear();
    repaired++;
    return false;
  }

  /**
   * A repeated request by id also removes what the application wrote after it, so those records are
   * repeated too.
   */
  private static List<ProducerRecord<byte[], byte[]>> repeats(
      IndexKey key, Claim claim, RecordPosition own) {
    List<Other> overtaken = claim.others.stream().filter(each -> each.isBefore(own)).toList();
    List<Other> later = claim.others.stream().filter(each -> !each.isBefore(own)).toList();
    if (overtaken.isEmpty() || later.stream().anyMatch(Other::isRequestById)) {
      return List.of();
    }
    List<ProducerRecord<byte[], byte[]>> repeated = new ArrayList<>();
    boolean endsReplacement = false;
    for (Other record : overtaken) {
      if (record.isRequestById()) {
        repeated.clear();
        endsReplacement = true;
      } else if (!endsReplacement && record.cancels(claim.replacedDue)) {
        repeated.addFirst(cancelById(key, record.source().key(), own.origin()));
        endsReplacement = true;
      }
      repeated.add(copy(record, own.origin()));
    }
    if (endsReplacement) {
      later.forEach(record -> repeated.add(copy(record, own.origin())));
    }
    return repeated;
  }

  private static ProducerRecord<byte[], byte[]> cancelById(
      IndexKey id, byte @Nullable [] key, RecordOrigin beside) {
    var cancel =
        OperatorRecords.forDelayTopic(beside.topic()).cancel(id.topic(), key, id.delayId());
    return new ProducerRecord<>(beside.topic(), beside.partition(), key, null, cancel.headers());
  }

  /** The copy of a message keeps its due time, and so its {@code delayed-id}. */
  private static ProducerRecord<byte[], byte[]> copy(Other other, RecordOrigin beside) {
    SourceRecord record = other.source();
    List<Header> headers = HeaderNormalizer.normalize(record.headers());
    if (!SeriesHeaderParser.isSeries(headers)) {
      other
          .decoded()
          .messageToDeliver()
          .ifPresent(message -> {
            headers.removeIf(header -> TIMES.contains(header.name()));
            headers.add(Header.of(HeaderNames.UNTIL, message.due().toString()));
          });
    }
    var copy =
        new ProducerRecord<byte[], byte[]>(
            beside.topic(), beside.partition(), record.key(), record.value());
    headers.forEach(header -> copy.headers().add(header.name(), header.value()));
    return copy;
  }

  /** Settles the last replacements. Returns false, with a warning, if some remain unchecked. */
  boolean finish() {
    Deadline deadline = Deadline.after(MAX_TRANSACTION_WAIT, host);
    String cause = "A producer's transaction is still open.";
    try {
      for (settle(); !claims.isEmpty() && !deadline.hasPassed(); settle()) {
        Deadline.after(POLL_INTERVAL, host).await();
      }
    } catch (ConfigurationException | ServiceUnavailableException e) {
      cause = e.getMessage();
    }
    if (repaired > 0) {
      warnings.accept(
          "Ids whose application's records were overtaken, and so written again: %d."
              .formatted(repaired));
    }
    if (!claims.isEmpty()) {
      warnings.accept(
          "%d replacements may have overtaken a cancel. Send the cancels of the last minutes again. %s"
              .formatted(claims.size(), cause));
    }
    return claims.isEmpty();
  }

  @Override
  public void close() {
    reader.ifPresent(TopicReader::close);
  }
}
