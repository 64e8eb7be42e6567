package io.delayline.ops.fact.id;

import io.delayline.config.Config;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.model.PrintableText;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.TargetRules;
import io.delayline.ops.fact.series.SeriesQuery;
import io.delayline.ops.fact.series.StoredSeries;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.ops.source.Scan;
import io.delayline.ops.source.table.Table;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Reads the state of an id for every command that finds or changes messages. It sees the cancels
 * that its {@link Withdrawals} see. Creating it reads nothing. Thread-safe.
 *
 * @param scanTime for each Kafka topic; at most a minute is used
 */
public record IdStateReader(
    Table table,
    Withdrawals withdrawals,
    IdRecords records,
    InstantSource wall,
    Duration scanTime) {
  /** The maximum number of messages that are read for an id that is reused often. */
  public static final int MAX_MESSAGES = 200;

  /**
   * The scan time for a text that can also be a {@code delayed-id}. It is short, because a {@code
   * delayed-id} is found without a scan.
   */
  public static final Duration BEFORE_DELAYED_ID = Duration.ofSeconds(2);

  private static final Duration MAX_SCAN_TIME = Duration.ofMinutes(1);

  public IdStateReader {
    scanTime = Collections.min(List.of(scanTime, MAX_SCAN_TIME));
  }

  /** The replicas' settings. */
  public Config config() {
    return records.settings().config();
  }

  public SeriesQuery series() {
    return SeriesQuery.of(table.stores().idIndex(), withdrawals, wall);
  }

  public boolean isIndexed(String topic) {
    return config().cancellation().idIndex().matches(topic);
  }

  /** Throws {@link IllegalArgumentException} if the target has no index. */
  public void requireIndexed(String topic) {
    if (!isIndexed(topic)) {
      List<String> mistakes = TypingMistakes.in(records.cluster(), topic, "");
      throw new IllegalArgumentException(
          !mistakes.isEmpty()
              ? mistakes.getFirst()
              : "The id index is off for the target %s. Give the message's due time, or add the target to DELAYLINE_ID_INDEX."
                  .formatted(PrintableText.quoted(topic)));
    }
  }

  /** Like the other method, from the id index alone. */
  public IdState read(List<IdSelector> meanings) {
    return read(meanings, _ -> List.of());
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

  /**
   * Like {@link #read}, for a cancel or a move. Without the id index, a request must name a due
   * time, so this looks outside the index only if a meaning has one.
   */
  public IdState readForRequest(List<IdSelector> meanings) {
    // Outside the id index, a retry's id finds the same messages as the literal one.
    List<IdSelector> withDue =
        meanings.stream().filter(each -> each.due() != null && each.retry().isEmpty()).toList();
    if (withDue.isEmpty()) {
      return read(meanings);
    }
    var contents = new MessageContentReader(this);
    IdState state =
        read(
            meanings,
            each ->
                withDue.contains(each)
                    ? contents.identify(each.topic(), each.messageId().orElseThrow()).stream()
                        .toList()
                    : beforeDelayedId(each));
    return state.isKnown() || isIndexed(state.selector().topic()) ? state : read(withDue);
  }

  private List<IndexedMessage> beforeDelayedId(IdSelector selector) {
    if (selector.due() != null || isIndexed(selector.topic())) {
      return List.of();
    }
    try {
      Scan scan = records.all().within(BEFORE_DELAYED_ID);
      return records.messages(Set.of(selector.key()), scan, withdrawals::writeOrder).identified();
    } catch (ConfigurationException | ServiceUnavailableException _) {
      return List.of(); // The table alone can answer for a delayed-id.
    }
  }

  /** Returns an id's last messages in the id index, latest first, whether pending or not. */
  public List<IndexedMessage> latest(IndexKey key) {
    requireIndexed(key.topic());
    return index().latest(key, MAX_MESSAGES);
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
            ? series().definitions(topic, meanings.getFirst().delayId()).stream().findFirst()
            : Optional.empty();
    if (series.isPresent()) {
      return series;
    }
    requireIndexed(topic);
    return read(meanings).series();
  }

  /** Returns all entries of each of many different ids, or at least its latest {@code limit}. */
  public Map<IndexKey, IdIndexQuery.Entries> latestEntries(List<IndexKey> keys, int limit) {
    return IdIndexQuery.ofAll(table.stores().idIndex(), keys, limit);
  }

  private IdIndexQuery index() {
    return new IdIndexQuery(table.stores().idIndex(), withdrawals.writeOrder());
  }

  private IdState fromIndex(IdSelector selector) {
    List<IndexEntry> entries =
        isIndexed(selector.topic()) ? index().entries(selector.key(), MAX_MESSAGES) : List.of();
    List<StoredSeries> definitions =
        entries.stream().anyMatch(IndexEntry::isSeries)
            ? series().definitions(selector.topic(), selector.application().text())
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
        isIndexed(selector.topic()),
        definitions,
        withdrawals,
        new CancelCauseLookup(
            withdrawals.markers(), entries, new RequestSearch(records, scanTime)));
  }
}
