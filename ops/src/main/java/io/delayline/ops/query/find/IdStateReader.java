package io.delayline.ops.query.find;

import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.model.TopicPatterns;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.fact.series.SeriesQuery;
import io.delayline.ops.fact.series.StoredSeries;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Computes the state of an id for the console, and for the commands that find or change messages.
 * It reads the cancel log once, so use a new reader to see later cancels.
 *
 * @param indexedTargets the target topics that have an id index
 */
public record IdStateReader(
    SeriesQuery series,
    Withdrawals arrivals,
    TopicPatterns indexedTargets,
    RequestSearch requests) {

  /** The maximum number of messages that are read for an id that is reused often. */
  public static final int MAX_MESSAGES = 200;

  /** Creates a reader that scans each Kafka topic for at most {@code scanTime}. */
  public static IdStateReader of(DeploymentClient client, Duration scanTime) {
    return of(FindSources.of(client), scanTime);
  }

  static IdStateReader of(FindSources sources, Duration scanTime) {
    return new IdStateReader(
        sources.series(),
        sources.arrivals(),
        sources.config().cancellation().idIndex(),
        new KafkaRequestSearch(sources, scanTime));
  }

  /**
   * Returns the state of the first meaning that has a message, or else that of the first meaning.
   *
   * @param meanings from {@link IdSelector#meaningsOf}
   * @param unindexed finds messages, latest first; called only if the id index has none
   */
  public IdState read(
      List<IdSelector> meanings, Function<IdSelector, List<IndexedMessage>> unindexed) {
    List<IdState> unknown = new ArrayList<>();
    for (IdSelector meaning : meanings) {
      IdState state = fromIndex(meaning);
      if (state.isKnown()) {
        return state;
      }
      unknown.add(state);
    }
    for (IdState state : unknown) {
      List<IndexedMessage> found = state.selector().select(unindexed.apply(state.selector()));
      if (!found.isEmpty()) {
        return state.withMessages(found);
      }
    }
    return unknown.getFirst();
  }

  private IdState fromIndex(IdSelector selector) {
    List<IndexEntry> entries =
        indexedTargets.matches(selector.topic())
            ? new IdIndexQuery(series.index(), arrivals.writeOrder())
                .entries(selector.key(), MAX_MESSAGES)
            : List.of();
    List<StoredSeries> definitions =
        entries.stream().anyMatch(IndexEntry::isSeries)
            ? series.definitions(selector.topic(), selector.application().text())
            : List.of();
    List<IndexedMessage> messages = new ArrayList<>(IdIndexQuery.latestOf(entries, MAX_MESSAGES));
    Instant due = selector.due();
    if (due != null) {
      messages.removeIf(IndexedMessage::series);
      definitions.forEach(
          each -> each.dueInSecond(due).map(each::occurrence).ifPresent(messages::add));
    }
    return new IdState(
        selector,
        selector.select(messages),
        indexedTargets.matches(selector.topic()),
        definitions,
        arrivals,
        new CancelCauseLookup(arrivals.markers(), entries, requests));
  }
}
