package io.delayline.ops.query.find;

import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.model.ApplicationId;
import io.delayline.model.MessageId;
import io.delayline.model.PrintableText;
import io.delayline.model.TargetRules;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.fact.series.SeriesQuery;
import io.delayline.ops.fact.series.StoredSeries;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Resolves a target topic and an id to messages in the id index. */
public record IndexedMessageLookup(DeploymentClient client) {
  /**
   * Returns the most recently written messages, latest first, whether pending or not.
   *
   * @throws IllegalArgumentException if the target has no index
   */
  public List<IndexedMessage> latest(String topic, String id, int limit) {
    requireIndexed(topic);
    return new IdIndexQuery(client.table().idIndex(), client.arrivals().writeOrder())
        .latest(new IndexKey(topic, new ApplicationId(id)), limit);
  }

  /**
   * Returns the id's latest series, which keeps running if its target is taken out of the index.
   *
   * @throws IllegalArgumentException if there is none, and the id is invalid or the target has no
   *     index
   */
  public Optional<StoredSeries> latestSeries(String topic, String id) {
    List<IdSelector> meanings = IdSelector.meaningsOf(topic, id, null);
    Optional<StoredSeries> series =
        TargetRules.isLegalName(topic)
            ? SeriesQuery.of(client).definitions(topic, meanings.getFirst().delayId()).stream()
                .findFirst()
            : Optional.empty();
    if (series.isPresent()) {
      return series;
    }
    requireIndexed(topic);
    return IdStateReader.of(client, Duration.ZERO).read(meanings, _ -> List.of()).series();
  }

  /** Throws {@link IllegalArgumentException} if the target has no index. */
  public void requireIndexed(String topic) {
    if (!isIndexed(topic)) {
      List<String> mistakes = MessageFinder.likelyMistakes(client, topic, "");
      throw new IllegalArgumentException(
          !mistakes.isEmpty()
              ? mistakes.getFirst()
              : "The id index is off for the target %s. Give the message's due time, or add the target to DELAYLINE_ID_INDEX."
                  .formatted(PrintableText.quoted(topic)));
    }
  }

  public boolean isIndexed(String topic) {
    return client.config().cancellation().idIndex().matches(topic);
  }

  static MessageId toSecond(MessageId id) {
    return new MessageId(id.delayId(), id.due().truncatedTo(ChronoUnit.SECONDS));
  }
}
