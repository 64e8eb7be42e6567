package io.delayline.ops.fact.topic;

import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DurationFormat;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SourceRecord;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.TopicFacts;
import io.delayline.relay.delivery.OutgoingHeaders;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.headers.RecordDecoder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Predicts whether a record that a command writes will be rejected, with the relay's own header
 * parser, the replicas' settings and the topics' settings. Timestamp limits never apply, because
 * the commands and the relay write the current time. Not thread-safe.
 */
public final class RejectionForecast {
  /** The codec that the relay falls back to if the target refuses a record as too large. */
  private static final String FALLBACK_COMPRESSION = "gzip";

  private final SettingsTimeline settings;
  private final RecordDecoder decoder;
  private final RecordDecoder ownDecoder;
  private final String compression;
  private final int maxRequestBytes;
  private final Function<String, TopicFacts> describe;
  private final Map<String, TopicFacts> topics = new HashMap<>();

  /**
   * @param describe is called once for each topic
   */
  public RejectionForecast(
      SettingsTimeline settings, KafkaSettings kafka, Function<String, TopicFacts> describe) {
    this.settings = settings;
    this.decoder = settings.newRecordDecoder();
    this.ownDecoder = settings.config().recordDecoder();
    this.compression = kafka.producerCompression().orElse(TopicFacts.NO_COMPRESSION);
    this.maxRequestBytes = kafka.maxRequestBytes();
    this.describe = describe;
  }

  public static RejectionForecast of(SettingsTimeline settings, Cluster cluster) {
    return new RejectionForecast(
        settings, cluster.settings(), topic -> TopicFacts.of(cluster, topic));
  }

  /** Returns the state that the topic had at the first call. */
  public TopicFacts topic(String name) {
    return topics.computeIfAbsent(name, describe);
  }

  /** Explains why the record cannot be written to its delay topic; empty if it may be. */
  public Optional<String> checkWrite(SourceRecord record) {
    return sizeError(record, record.origin().topic(), List.of(compression));
  }

  /** Returns why the relay will dead-letter the record; empty if nothing predicts that. */
  public Optional<Rejection> check(SourceRecord record) {
    return check(decode(record));
  }

  public Optional<Rejection> check(DecodedRecord decoded) {
    return decoded instanceof DecodedRecord.Rejected(var rejection)
        ? Optional.of(rejection).filter(_ -> settings.warning().isEmpty() || !isGuess(rejection))
        : decoded.messageToDeliver().flatMap(message -> expiry(message).or(() -> target(message)));
  }

  /**
   * If the replicas' rules are unknown, returns why replicas with this command's settings would
   * reject a record that has passed {@link #check}. That deserves only a warning.
   */
  public Optional<Rejection> doubt(SourceRecord record) {
    return settings.warning().isPresent()
            && ownDecoder.decode(record, record.timestamp())
                instanceof DecodedRecord.Rejected(var rejection)
        ? Optional.of(rejection)
        : Optional.empty();
  }

  /** Says why the replicas' rules are unknown; empty if they are known. */
  public Optional<String> warning() {
    return settings.warning();
  }

  /**
   * Returns whether the rejection depends on the configured levels or retry policies. No decoder
   * can be configured to accept all possible ones.
   */
  private static boolean isGuess(Rejection rejection) {
    return rejection.reason() == RejectReason.RETRY_UNKNOWN
        || rejection.reason() == RejectReason.RETRIES_EXHAUSTED
        || rejection.detail().contains("DELAYLINE_LEVELS");
  }

  public DecodedRecord decode(SourceRecord record) {
    return decoder.decode(record, record.timestamp());
  }

  private Optional<String> sizeError(SourceRecord record, String name, List<String> compressions) {
    if (record.size() > maxRequestBytes) {
      return Optional.of(
          "The record has %d bytes, which is too large for the producer. Shorten it, or raise DELAYLINE_PRODUCER_MAX_REQUEST_SIZE from %d."
              .formatted(record.size(), maxRequestBytes));
    }
    TopicFacts topic = topic(name);
    return compressions.stream().allMatch(codec -> topic.isTooLarge(record, codec))
        ? Optional.of(
            "The record has %d bytes, which is too large for topic %s. Shorten it, or raise the topic's max.message.bytes from %d."
                .formatted(record.size(), name, topic.maxBatchBytes()))
        : Optional.empty();
  }

  private static Optional<Rejection> expiry(DelayedMessage message) {
    Duration overdue = Duration.between(message.due(), message.source().timestamp());
    if (!overdue.isPositive()) {
      return Optional.empty();
    }
    return HeaderNormalizer.effective(message.source().headers()).stream()
        .filter(header -> header.name().equals(HeaderNames.EXPIRES_AFTER))
        .flatMap(header -> DurationFormat.parse(header.text()).stream())
        .filter(limit -> overdue.compareTo(limit) > 0)
        .findFirst()
        .flatMap(limit ->
            reject(
                RejectReason.EXPIRED,
                "The due time %s is more than delay-expires-after (%s) ago. Use a later time."
                    .formatted(message.due(), DurationFormat.of(limit))));
  }

  private Optional<Rejection> target(DelayedMessage message) {
    String topic = message.target().topic();
    Integer partition = message.target().partition();
    TopicFacts target = topic(topic);
    if (target.missing()) {
      return reject(
          RejectReason.TARGET_UNKNOWN,
          "Topic %s does not exist. To have the record delivered, create the topic at most %s after the due time: delayline add-topic %s"
              .formatted(topic, DurationFormat.of(settings.config().rules().targetGrace()), topic));
    }
    if (partition != null && partition >= target.partitions()) {
      return reject(
          RejectReason.BAD_PARTITION,
          "Topic %s has no partition %d. Use a partition from 0 to %d."
              .formatted(topic, partition, target.partitions() - 1));
    }
    SourceRecord source = message.source();
    if (target.isCompacted() && source.key() == null) {
      return reject(
          RejectReason.TARGET_REFUSED,
          "Topic %s is compacted, so it refuses a record without a key. Add a key."
              .formatted(topic));
    }
    var delivered =
        new SourceRecord(
            source.origin(),
            source.timestamp(),
            source.key(),
            source.value(),
            OutgoingHeaders.delivered(message));
    return sizeError(delivered, topic, List.of(compression, FALLBACK_COMPRESSION))
        .flatMap(error -> reject(RejectReason.TARGET_REFUSED, error));
  }

  private static Optional<Rejection> reject(RejectReason reason, String detail) {
    return Optional.of(new Rejection(reason, detail));
  }
}
