package io.delayline.ops.recovery.context;

import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.feature.requests.decide.CancelRequest;
import io.delayline.feature.requests.headers.CancelRecord;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.Rejection;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.terminal.ProgressReporter;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.ops.fact.stored.StoredMessages;
import io.delayline.ops.fact.stored.TableScanner;
import io.delayline.ops.source.Scan;
import io.delayline.ops.source.table.Table;
import io.delayline.ops.source.table.TableMaintenance;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.park.RowKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a table or the delay topics, and shows the progress. Visitors run concurrently and may
 * block. The first failure ends the reading and is rethrown.
 */
public final class SourceReader {

  /**
   * A record of a delay topic.
   *
   * @param settled false if a new replica would read the record
   * @param earlier the message with each earlier due time that a replica may have computed
   */
  public record TopicRecord(
      SourceRecord source, DecodedRecord decoded, boolean settled, List<DelayedMessage> earlier) {

    /** Returns the ids that the record cancels or replaces. */
    public List<RequestedId> requestedIds() {
      List<RequestedId> ids = new ArrayList<>();
      DecodedRecord rest = decoded;
      while (rest instanceof IndexedRecord(IndexEntry entry, var next)) {
        if (entry.kind() == IndexEntry.EntryKind.REQUEST) {
          ids.add(RequestedId.byId(entry.key()));
        }
        rest = next.orElse(null);
      }
      if (rest instanceof CancelRecord(CancelRequest cancel, _)) {
        ids.add(RequestedId.byDueTime(cancel.subject()));
      }
      return ids;
    }
  }

  private static final int CONCURRENCY = TableMaintenance.SEGMENTS;

  private final RecoveryContext context;
  private final Predicate<SourceRecord> isSettled;
  private final boolean replicasRun;
  private final BundlePacker packer;

  /**
   * Makes a reader for stopped replicas.
   *
   * @param isSettled whether to decode a record with the settings of its time rather than today's
   */
  public SourceReader(RecoveryContext context, Predicate<SourceRecord> isSettled) {
    this(context, isSettled, false);
  }

  /**
   * Makes a reader for running or stopped replicas.
   *
   * @param replicasRun whether a replica may have passed an unsettled record on already
   */
  public SourceReader(
      RecoveryContext context, Predicate<SourceRecord> isSettled, boolean replicasRun) {
    this.replicasRun = replicasRun;
    this.context = context;
    this.isSettled = isSettled;
    this.packer = new BundlePacker(new BundleCodec(), context.config().shortDelay().bundleBytes());
  }

  public void scan(String task, Table table, Consumer<ScannedItem> visitor) {
    var pass = new Pass(task + " in the table " + table.stores().name());
    var scanner = new TableScanner(table.maintenance());
    pass.run(
        () -> scanner.tasks(CONCURRENCY, item -> pass.visit(item, visitor)).forEach(pass::start));
  }

  /** Reads the rows of these partitions. */
  public void query(
      String task,
      Table table,
      Stream<RowPartitionKey> keys,
      Consumer<? super ScannedItem.Row> visitor) {
    forEach(
        task + " in the partition keys of the table " + table.stores().name(),
        keys,
        key ->
            StoredMessages.of(table)
                .readAll(key)
                .forEach(item -> {
                  if (item instanceof ParkedStore.StoredRow(String sortKey, Bundle bundle)) {
                    visitor.accept(new ScannedItem.Row(new RowKey(key, sortKey), bundle));
                  }
                }));
  }

  public <T> void forEach(String task, Stream<T> items, Consumer<T> visitor) {
    var pass = new Pass(task);
    pass.run(() -> items.forEach(item -> pass.start(() -> pass.visit(item, visitor))));
  }

  /** Reads the delay topics from a timestamp on, or else from their beginning. */
  public void readTopics(String task, Optional<Instant> since, Consumer<TopicRecord> visitor) {
    for (String topic : context.config().topics().delayTopics()) {
      var pass = new Pass(task + " in the topic " + topic);
      Consumer<SourceRecord> start =
          record -> pass.start(() -> pass.visit(decode(record), visitor));
      pass.run(() -> context.cluster().forEach(Scan.of(topic).since(since), start));
    }
  }

  /**
   * Decodes a record with each of the settings that may have been in effect. The latest due time
   * wins, so that no message is early. Any other result wins over a rejection, because a real
   * rejection would have left a dead letter.
   */
  private TopicRecord decode(SourceRecord record) {
    SettingsTimeline settings = context.settings();
    Rejection unread = record.skipped();
    boolean settled = isSettled.test(record);
    List<DecodedRecord> candidates;
    if (unread != null) {
      candidates = List.of(new DecodedRecord.Rejected(unread));
    } else if (settled) {
      candidates =
          settings
              .decodersOf(record.timestamp())
              .map(decoder -> decoder.decodeSettled(record, context.startedAt()))
              .toList();
    } else {
      candidates =
          (replicasRun
                  ? settings.decodersSince(record.timestamp())
                  : Stream.of(settings.ownDecoder()))
              .map(decoder -> decoder.decode(record, context.startedAt()))
              .toList();
    }
    // A message that may have been in the id index may have been cancelled by id.
    DecodedRecord decoded =
        Collections.max(
            candidates.reversed(),
            Comparator.comparing(SourceReader::due).thenComparing(IndexedRecord.class::isInstance));
    List<DelayedMessage> earlier =
        candidates.stream()
            .flatMap(other -> other.messageToDeliver().stream())
            .filter(other -> other.due().isBefore(due(decoded)))
            .toList();
    return new TopicRecord(record, decoded.checkSize(packer), settled, earlier);
  }

  private static Instant due(DecodedRecord decoded) {
    return decoded instanceof DecodedRecord.Rejected
        ? Instant.MIN
        : decoded.messageToDeliver().map(DelayedMessage::due).orElse(Instant.EPOCH);
  }

  public static boolean takesDelayFromSettings(SourceRecord record) {
    return HeaderNormalizer.contains(record.headers(), HeaderNames.RETRY)
        || HeaderNormalizer.contains(record.headers(), HeaderNames.LEVEL);
  }

  /** The tasks of one reading. */
  private final class Pass {

    private final ProgressReporter progress;
    private final Semaphore slots = new Semaphore(CONCURRENCY);
    private final AtomicLong visited = new AtomicLong();
    private final AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();

    Pass(String task) {
      this.progress = ProgressReporter.start(task);
    }

    /** Runs the code that starts the tasks, and waits for them. */
    void run(Runnable starter) {
      recordingFailure(starter);
      slots.acquireUninterruptibly(CONCURRENCY);
      progress.close();
      throwIfFailed();
    }

    void start(Runnable task) {
      throwIfFailed();
      slots.acquireUninterruptibly();
      context
          .host()
          .threads()
          .execute(() -> {
            recordingFailure(task);
            slots.release();
          });
    }

    <T> void visit(T item, Consumer<T> visitor) {
      throwIfFailed();
      visitor.accept(item);
      long count = visited.incrementAndGet();
      if (count % 100 == 0) {
        progress.update(String.format(Locale.ROOT, "%,d read", count));
      }
    }

    private void recordingFailure(Runnable task) {
      try {
        task.run();
      } catch (RuntimeException e) {
        failure.compareAndSet(null, e);
      } catch (Error e) { // Otherwise the task's items would be skipped silently.
        failure.compareAndSet(null, new IllegalStateException(e.toString(), e));
      }
    }

    private void throwIfFailed() {
      RuntimeException first = failure.get();
      if (first != null) {
        throw first;
      }
    }
  }
}
