package io.delayline.ops.action.send;

import io.delayline.feature.purge.PurgeRules;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.model.MessageId;
import io.delayline.ops.base.ConcurrentReads;
import io.delayline.ops.fact.id.IdRecords;
import io.delayline.ops.fact.id.IdSelector;
import io.delayline.ops.fact.id.IdState;
import io.delayline.ops.fact.id.IdStateReader;
import io.delayline.ops.fact.series.StoredSeries;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.ops.source.table.Table;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Looks up ids in an installation's table, if the replicas' rules could be read from it. */
public final class TableIdLookup implements IdLookup {
  private static final int LATEST_ENTRIES = 20;

  private final IdRecords records;
  private final SettingsTimeline settings;
  private final Table table;
  private final InstantSource wall;

  public TableIdLookup(IdRecords records, Table table, InstantSource wall) {
    this.records = records;
    this.settings = records.settings();
    this.table = table;
    this.wall = wall;
  }

  @Override
  public boolean isIndexed(String target) {
    return settings.warning().isEmpty()
        && settings.config().cancellation().idIndex().matches(target);
  }

  @Override
  public List<Facts> read(List<IndexKey> keys, boolean needsWaiting) {
    if (!needsWaiting) {
      return ConcurrentReads.map(keys, key -> facts(key, () -> Waiting.NOTHING));
    }
    var reader =
        new IdStateReader(table, Withdrawals.forMany(table, wall), records, wall, Duration.ZERO);
    return ConcurrentReads.map(keys, key -> facts(key, () -> waiting(key, reader)));
  }

  private Facts facts(IndexKey key, Supplier<Waiting> waiting) {
    List<IndexEntry> entries = table.stores().idIndex().entriesOf(key, LATEST_ENTRIES);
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
    IdState state = reader.read(List.of(selector));
    Instant now = wall.instant();
    Optional<StoredSeries> series = state.series().filter(each -> each.isStoppable(now));
    if (series.isPresent()) {
      return switch (reader.series().view(series.get(), 0).state()) {
        case ACTIVE, OVERDUE, UNKNOWN -> Waiting.SERIES;
        case STOPPED, PURGED, ENDED -> Waiting.NOTHING;
      };
    }
    PurgeRules purges = reader.withdrawals().purges().rules();
    List<IndexedMessage> pending =
        state.active().stream()
            .filter(each -> each.due().isAfter(now))
            .filter(
                each -> purges.find(key.topic(), each.position().timestamp(), each.due()).isEmpty())
            .toList();
    Instant inTime = now.plus(settings.config().cancelPolicy().guaranteedMargin());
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
