package io.delayline.ops.action.send;

import io.delayline.feature.purge.PurgeRules;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.model.MessageId;
import io.delayline.model.TopicPatterns;
import io.delayline.ops.base.ConcurrentReads;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.fact.series.StoredSeries;
import io.delayline.ops.fact.settings.ReplicaRules;
import io.delayline.ops.query.find.IdSelector;
import io.delayline.ops.query.find.IdState;
import io.delayline.ops.query.find.IdStateReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Looks up ids in an installation's table, if the replicas' rules could be read from it. */
public final class TableIdLookup implements IdLookup {
  private static final int LATEST_ENTRIES = 20;

  private final DeploymentClient client;
  private final TopicPatterns indexed;

  public TableIdLookup(ReplicaRules rules) {
    this.client = rules.client();
    this.indexed =
        rules.warning().isEmpty() ? client.config().cancellation().idIndex() : TopicPatterns.NONE;
  }

  @Override
  public boolean isIndexed(String target) {
    return indexed.matches(target);
  }

  @Override
  public List<Facts> read(List<IndexKey> keys, boolean needsWaiting) {
    if (!needsWaiting) {
      return ConcurrentReads.map(keys, key -> facts(key, () -> Waiting.NOTHING));
    }
    try (DeploymentClient shared = client.withMarkerSnapshot()) {
      var reader = IdStateReader.of(shared, Duration.ZERO);
      return ConcurrentReads.map(keys, key -> facts(key, () -> waiting(key, reader)));
    }
  }

  private Facts facts(IndexKey key, Supplier<Waiting> waiting) {
    List<IndexEntry> entries = client.table().idIndex().entriesOf(key, LATEST_ENTRIES);
    return new Facts(
        !entries.isEmpty(),
        entries.stream()
            .flatMap(entry -> entry.scheduled().stream())
            .map(MessageId::due)
            .collect(Collectors.toSet()),
        entries.isEmpty() ? Waiting.NOTHING : waiting.get());
  }

  private Waiting waiting(IndexKey key, IdStateReader reader) {
    var selector = new IdSelector(key.topic(), key.id(), Optional.empty(), null);
    IdState state = reader.read(List.of(selector), _ -> List.of());
    Instant now = Instant.now();
    Optional<StoredSeries> series = state.series().filter(each -> each.isStoppable(now));
    if (series.isPresent()) {
      return switch (reader.series().view(series.get(), 0).state()) {
        case ACTIVE, OVERDUE, UNKNOWN -> Waiting.SERIES;
        case STOPPED, PURGED, ENDED -> Waiting.NOTHING;
      };
    }
    PurgeRules purges = reader.arrivals().purges().rules();
    List<IndexedMessage> pending =
        state.active().stream()
            .filter(each -> each.due().isAfter(now))
            .filter(
                each -> purges.find(key.topic(), each.position().timestamp(), each.due()).isEmpty())
            .toList();
    Instant inTime = now.plus(client.config().cancelPolicy().guaranteedMargin());
    if (pending.stream().map(IndexedMessage::subject).distinct().count() > 1) {
      return Waiting.SEVERAL_MESSAGES;
    } else if (pending.isEmpty()) {
      return Waiting.NOTHING;
    }
    return pending.stream().allMatch(each -> each.canBeCancelled() && each.due().isAfter(inTime))
        ? Waiting.MESSAGE
        : Waiting.ALMOST_DUE;
  }
}
