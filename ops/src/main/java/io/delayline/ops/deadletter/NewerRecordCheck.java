package io.delayline.ops.deadletter;

import io.delayline.feature.requests.index.IdIndexStore;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexRange;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.PrintableText;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.ops.client.ConcurrentReads;
import io.delayline.ops.client.Deadline;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.client.TopicScanner.ScanLimit;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;

/**
 * Warns of dead letters whose id was used again after they were written. It reads the end of the
 * delay topics and the id index, each for a limited time, and says what it could not check. An
 * instance runs once.
 */
final class NewerRecordCheck {
  private static final Duration TIME_PER_SOURCE = Duration.ofSeconds(4);
  private static final ScanLimit TOPIC_SCAN = new ScanLimit(50_000, TIME_PER_SOURCE);
  private static final int MAX_WARNINGS = 20;

  /** The index sorts by timestamp, so its last entry need not be the latest. */
  private static final int ENTRIES_PER_KIND = 10;

  /** A dead letter, with the time of its rejection if the time of writing is unknown. */
  private record Subject(DeadLetterMetadata letter, IndexKey key, RecordPosition written) {}

  private record LatestRecord(RecordPosition position, boolean isCancel) {}

  private final DeploymentClient client;
  private final HeaderOverrides overrides;
  private WriteOrder order = WriteOrder.BY_TIMESTAMP;
  private final Map<IndexKey, LatestRecord> lastMessages = new HashMap<>();
  private final Map<IndexKey, LatestRecord> lastCancels = new HashMap<>();

  /** The ids that neither source has covered completely. */
  private final Set<IndexKey> unchecked = new HashSet<>();

  private String cause = "The delay topics are too long to search. The id index avoids that.";

  NewerRecordCheck(DeploymentClient client, HeaderOverrides overrides) {
    this.client = client;
    this.overrides = overrides;
  }

  List<String> warnings(List<DeadLetterMetadata> letters, PositionLookup positions) {
    List<Subject> subjects = subjects(letters, positions.within(TIME_PER_SOURCE));
    if (subjects.isEmpty()) {
      return List.of();
    }
    order = ResendOperation.writeOrder(client);
    Set<IndexKey> keys = subjects.stream().map(Subject::key).collect(Collectors.toSet());
    Instant since =
        subjects.stream()
            .map(subject -> subject.written().timestamp())
            .min(Comparator.naturalOrder())
            .orElseThrow();
    if (!scanDelayTopics(keys, since)) {
      unchecked.addAll(keys);
    }
    readIndex(keys); // It also has the records that retention has deleted from the delay topics.
    return describe(subjects);
  }

  private List<Subject> subjects(List<DeadLetterMetadata> letters, PositionLookup positions) {
    List<Subject> subjects = new ArrayList<>();
    for (DeadLetterMetadata letter : letters) {
      letter
          .record()
          .key(overrides)
          .ifPresent(key -> {
            RecordPosition written =
                positions.find(letter).orElse(new RecordPosition(letter.time(), letter.position()));
            subjects.add(new Subject(letter, key, written));
          });
    }
    return subjects;
  }

  /** Returns whether every record since that time was read. */
  private boolean scanDelayTopics(Set<IndexKey> keys, Instant since) {
    try {
      return client.scanDelayTopics(since, TOPIC_SCAN, record -> visit(record, keys));
    } catch (ConfigurationException | ServiceUnavailableException | KafkaException e) {
      cause = "Reading the delay topics failed: " + e.getMessage();
      return false;
    }
  }

  private void visit(SourceRecord record, Set<IndexKey> keys) {
    List<Header> headers = HeaderNormalizer.effective(record.headers());
    RejectedRecord.keyOf(headers)
        .filter(keys::contains)
        .filter(key -> client.config().targetRules().isListed(record.origin().topic(), key.topic()))
        .ifPresent(key ->
            add(
                key,
                new LatestRecord(
                    RecordPosition.of(record),
                    HeaderNormalizer.contains(headers, HeaderNames.CANCEL))));
  }

  private void readIndex(Set<IndexKey> keys) {
    List<IndexKey> indexed =
        keys.stream()
            .filter(key -> client.config().cancellation().idIndex().matches(key.topic()))
            .toList();
    int batch = DeploymentClient.MAX_CONCURRENT_READS;
    try {
      Deadline deadline = Deadline.after(TIME_PER_SOURCE);
      for (int i = 0; i < indexed.size(); i += batch) {
        if (i > 0 && deadline.hasPassed()) {
          cause = "There are too many ids. Select fewer dead letters to check them all.";
          return;
        }
        List<IndexKey> some = indexed.subList(i, Math.min(i + batch, indexed.size()));
        IdIndexStore index = client.table().idIndex();
        ConcurrentReads.map(some, key -> lastEntries(index, key)).stream()
            .flatMap(List::stream)
            .forEach(entry ->
                add(entry.key(), new LatestRecord(entry.position(), entry.scheduled().isEmpty())));
        some.forEach(unchecked::remove);
      }
    } catch (ConfigurationException | ServiceUnavailableException e) {
      cause = "Reading the id index failed: " + e.getMessage();
    }
  }

  static List<IndexEntry> lastEntries(IdIndexStore index, IndexKey key) {
    return Stream.of(IndexEntry.EntryKind.values())
        .flatMap(kind -> index.latest(IndexRange.all(key, kind), ENTRIES_PER_KIND).stream())
        .toList();
  }

  private void add(IndexKey key, LatestRecord record) {
    (record.isCancel() ? lastCancels : lastMessages)
        .merge(key, record, order.laterBy(LatestRecord::position));
  }

  private List<String> describe(List<Subject> subjects) {
    List<String> all = subjects.stream().map(this::warning).flatMap(Optional::stream).toList();
    List<String> warnings = new ArrayList<>(all.stream().limit(MAX_WARNINGS).toList());
    if (all.size() > MAX_WARNINGS) {
      warnings.add(
          "%,d more dead letters have a newer message or cancel with their id."
              .formatted(all.size() - MAX_WARNINGS));
    }
    if (!unchecked.isEmpty()) {
      warnings.add(
          "%,d of the ids could not be checked for later records. %s"
              .formatted(unchecked.size(), cause));
    }
    return warnings;
  }

  private Optional<String> warning(Subject subject) {
    DeadLetterMetadata letter = subject.letter();
    return Stream.of(lastMessages, lastCancels)
        .flatMap(records -> Stream.ofNullable(records.get(subject.key())))
        .filter(found -> order.isAfter(found.position(), subject.written()))
        .filter(found -> !found.position().origin().toString().equals(letter.origin()))
        .findFirst()
        .map(found ->
            "%s: a newer %s with the id %s was written at %s (%s). %s"
                .formatted(
                    letter.position(),
                    found.isCancel() ? "cancel" : "message",
                    PrintableText.quoted(subject.key().delayId()),
                    found.position().timestamp(),
                    found.position().origin(),
                    consequence(letter, found)));
  }

  private static String consequence(DeadLetterMetadata letter, LatestRecord newer) {
    if (letter.record().isDefinition()) {
      return "The definition of the series is therefore outdated, and a resend refuses it.";
    }
    return newer.isCancel()
        ? "That cancel does not apply to a message that is resent after it."
        : "A resend does not cancel it, so a resent message arrives as well.";
  }
}
