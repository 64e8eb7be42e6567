package io.delayline.ops.find;

import io.delayline.cancel.CancelStatusQuery;
import io.delayline.index.IndexKey;
import io.delayline.index.IndexedMessage;
import io.delayline.model.MessageId;
import io.delayline.model.PrintableText;
import io.delayline.model.TargetRules;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.series.SeriesQuery;
import io.delayline.ops.series.StoredSeries;
import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Resolves a target topic and an id to messages, with two reads of the id index. */
public record IndexedMessageLookup(DeploymentClient client) {
  /**
   * Returns the most recently written messages, latest first, whether pending or not.
   *
   * @throws IllegalArgumentException if the id is invalid or the target has no index
   */
  public List<IndexedMessage> latest(String topic, String id, int limit) {
    requireIndexed(topic, id);
    return new IdIndexQuery(client.table().idIndex(), client.cancels().writeOrder())
        .latest(new IndexKey(topic, id), limit);
  }

  /**
   * Returns the id's latest series, which keeps running if its target is taken out of the index.
   *
   * @throws IllegalArgumentException if there is none, and the id is invalid or the target has no
   *     index
   */
  public Optional<StoredSeries> latestSeries(String topic, String id) {
    Optional<StoredSeries> series =
        TargetRules.isLegalName(topic) && isValid(id)
            ? SeriesQuery.of(client).definitions(topic, id).stream().findFirst()
            : Optional.empty();
    if (series.isEmpty()) {
      requireIndexed(topic, id);
    }
    return series;
  }

  private static boolean isValid(String id) {
    return !id.isEmpty() && id.getBytes(StandardCharsets.UTF_8).length <= MessageId.MAX_BYTES;
  }

  private void requireIndexed(String topic, String id) {
    if (!isIndexed(topic)) {
      throw new IllegalArgumentException(
          "The id index is off for the target %s. Give the message's due time, or add the target to DELAYLINE_ID_INDEX."
              .formatted(PrintableText.quoted(topic)));
    }
    requireValid(id);
  }

  static void requireValid(String id) {
    if (!isValid(id)) {
      throw new IllegalArgumentException(
          "%s is not a valid id. Give the delay-id, which has 1 to %d bytes."
              .formatted(PrintableText.quoted(id), MessageId.MAX_BYTES));
    }
  }

  /**
   * Returns those of the latest messages, and the occurrences of the id's series, that are due in
   * the id's second; none without an index.
   */
  public List<IndexedMessage> inSecond(String topic, MessageId id, int limit) {
    if (!isIndexed(topic)) {
      return List.of();
    }
    List<IndexedMessage> latest =
        Stream.of(id.delayId(), withoutAttempt(id.delayId()))
            .distinct()
            .flatMap(key -> latest(topic, key, limit).stream())
            .toList();
    Stream<IndexedMessage> occurrences =
        latest.stream().anyMatch(IndexedMessage::series)
            ? SeriesQuery.of(client).definitions(topic, id.delayId()).stream()
                .flatMap(series ->
                    series
                        .dueInSecond(id.due())
                        .filter(due -> !series.endedBefore(due))
                        .map(series::occurrence)
                        .stream())
            : Stream.empty();
    return Stream.concat(latest.stream().filter(message -> !message.series()), occurrences)
        .filter(message -> toSecond(message.subject().id()).equals(toSecond(id)))
        .toList();
  }

  /** Returns a test for a page of messages. It reads the cancel log once. */
  public Predicate<IndexedMessage> cancelled() {
    CancelStatusQuery cancels = client.cancels();
    return message ->
        message.canBeCancelled() && cancels.isCancelled(message.subject(), message.position());
  }

  public boolean isIndexed(String topic) {
    return client.config().cancellation().idIndex().matches(topic);
  }

  /** A retry's id ends with its attempt number, but it is indexed under the producer's id. */
  static String withoutAttempt(String id) {
    return id.replaceFirst("(?<=.)#\\d+$", "");
  }

  static MessageId toSecond(MessageId id) {
    return new MessageId(id.delayId(), id.due().truncatedTo(ChronoUnit.SECONDS));
  }
}
