package io.delayline.ops.fact.id;

import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.model.ApplicationId;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DerivedIds;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.model.TargetRules;
import io.delayline.ops.base.Lazy;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.ops.fact.topic.GroupOffsets;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.Scan;
import io.delayline.ops.source.TopicReader;
import io.delayline.order.RecordPosition;
import io.delayline.order.TotalWriteOrder;
import io.delayline.order.WriteOrder;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.text.QuotedText;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What the delay topics hold for ids. They have the requests that are unread, were too late or have
 * found nothing, and the messages that the id index omits. A search throws as {@link Cluster} does.
 * Thread-safe.
 *
 * <p>A search visits every record that may concern one of the ids. That includes a record with the
 * id in JSON quotes, one with the id of a retry, and one that could not be read.
 */
public record IdRecords(Cluster cluster, SettingsTimeline settings) {
  /** Bounds the memory for an id that is used again and again. */
  private static final int MAX_MESSAGES = 1_000;

  /**
   * The messages that a search has found.
   *
   * @param latestFirst without their keys and values
   * @param isComplete whether every record of the scan was read
   */
  public record Messages(List<DelayedMessage> latestFirst, boolean isComplete) {
    public List<IndexedMessage> identified() {
      return latestFirst.stream().map(Withdrawals::identify).toList();
    }
  }

  /** Returns the target and the {@code delay-id} in normalized headers, unless one is too long. */
  public static Optional<IndexKey> keyOf(List<Header> headers) {
    return Header.lastText(headers, HeaderNames.ID)
        .map(ApplicationId::new)
        .filter(ApplicationId::isValid)
        .map(id -> new IndexKey(Header.lastText(headers, HeaderNames.TOPIC).orElse(""), id))
        .filter(key -> key.topic().length() <= TargetRules.MAX_NAME);
  }

  /** Returns the target and the {@code delay-id} of a record of a delay topic. */
  public static Optional<IndexKey> keyOf(SourceRecord record) {
    return keyOf(HeaderNormalizer.effective(record.headers()));
  }

  /** Returns the scan of all that the delay topics retain, for the caller to narrow. */
  public Scan all() {
    return Scan.of(settings.config().topics().delayTopics());
  }

  /**
   * Visits the ids' committed records, until the visitor returns false.
   *
   * @return whether every record was visited
   */
  public boolean scan(Predicate<IndexKey> ids, Scan scan, Predicate<SourceRecord> visitor) {
    return cluster.scan(scan, only(ids, visitor));
  }

  /**
   * Like {@link #scan}, for the records that the replicas have not committed. It also reads open
   * transactions, which can hold a request or hide one.
   */
  public boolean scanUnread(
      Predicate<IndexKey> ids, Duration timeLimit, Predicate<SourceRecord> visitor) {
    GroupOffsets offsets = GroupOffsets.read(cluster, all().topics());
    List<String> lagging =
        offsets.ranges().values().stream()
            .filter(range -> offsets.lag(range) > 0)
            .map(range -> range.partition().topic())
            .distinct()
            .toList();
    if (lagging.isEmpty()) {
      return true;
    }
    try (TopicReader reader = cluster.uncommittedReader()) {
      return lagging.stream()
          .allMatch(topic ->
              reader.scan(
                  Scan.of(topic).from(offsets.unreadFrom()).within(timeLimit), only(ids, visitor)));
    }
  }

  /** Notes where the committed records end. Call it before a {@link #scan}, to leave no gap. */
  public Tail tail() {
    return new Tail();
  }

  /** The records that follow a scan, including those of open transactions. Not thread-safe. */
  public final class Tail implements AutoCloseable {
    private final Map<SourcePartition, Long> next = new HashMap<>();
    private final Lazy<TopicReader> reader = new Lazy<>(cluster::uncommittedReader);

    private Tail() {
      cluster.ranges(all().topics()).forEach(each -> next.put(each.partition(), each.stableEnd()));
    }

    /** Visits the ids' records that no earlier call has visited. */
    public void readNew(Predicate<IndexKey> ids, Consumer<SourceRecord> visitor) {
      Predicate<SourceRecord> visit =
          record -> {
            next.put(SourcePartition.of(record.origin()), record.origin().offset() + 1);
            if (mayConcern(record, ids)) {
              visitor.accept(record);
            }
            return true;
          };
      var _ = reader.get().scan(all().from(next), visit);
    }

    @Override
    public void close() {
      reader.ifPresent(TopicReader::close);
    }
  }

  /**
   * Returns the last messages that have exactly these keys.
   *
   * @param order is asked only if there are several
   */
  public Messages messages(Set<IndexKey> keys, Scan scan, Supplier<WriteOrder> order) {
    Deque<DelayedMessage> found = new ArrayDeque<>();
    boolean isComplete =
        scan(
            keys::contains,
            scan,
            record -> {
              if (keyOf(record).filter(keys::contains).isPresent()) {
                messageOf(record).map(IdRecords::withoutContent).ifPresent(found::addLast);
              }
              if (found.size() > MAX_MESSAGES) {
                found.removeFirst();
              }
              return true;
            });
    if (found.size() < 2) {
      return new Messages(List.copyOf(found), isComplete);
    }
    Function<DelayedMessage, RecordPosition> position = each -> RecordPosition.of(each.source());
    var total = TotalWriteOrder.of(order.get(), found.stream().map(position).toList());
    return new Messages(
        found.stream().sorted(Comparator.comparing(position, total.reversed())).toList(),
        isComplete);
  }

  /** Rereads a message. The timestamp guards against an offset that a new topic has reused. */
  public Optional<DelayedMessage> reread(RecordPosition position) {
    return cluster
        .read(position.origin())
        .filter(record -> RecordPosition.of(record).equals(position))
        .flatMap(this::messageOf);
  }

  /** Decodes a record as the replicas did. */
  public DecodedRecord decode(SourceRecord record) {
    return settings.decodeAccepted(record);
  }

  private Optional<DelayedMessage> messageOf(SourceRecord record) {
    return decode(record).messageToDeliver();
  }

  private static DelayedMessage withoutContent(DelayedMessage message) {
    SourceRecord source = message.source();
    return new DelayedMessage(
        new SourceRecord(source.origin(), source.timestamp(), null, null, source.headers()),
        message.target(),
        message.id());
  }

  private static Predicate<SourceRecord> only(
      Predicate<IndexKey> ids, Predicate<SourceRecord> visitor) {
    return record -> !mayConcern(record, ids) || visitor.test(record);
  }

  private static boolean mayConcern(SourceRecord record, Predicate<IndexKey> ids) {
    IndexKey key = keyOf(record).orElse(null);
    if (key == null) {
      return record.skipped() != null;
    }
    return isNamed(key.topic(), key.delayId(), ids)
        || QuotedText.parseJson(key.delayId())
            .filter(id -> isNamed(key.topic(), id, ids))
            .isPresent();
  }

  /** The cancel of a retry by its due time has the retry's id in its header. */
  private static boolean isNamed(String topic, String id, Predicate<IndexKey> ids) {
    return ids.test(new IndexKey(topic, new ApplicationId(id)))
        || DerivedIds.parseRetryId(id)
            .filter(retry -> ids.test(new IndexKey(topic, retry.application())))
            .isPresent();
  }
}
