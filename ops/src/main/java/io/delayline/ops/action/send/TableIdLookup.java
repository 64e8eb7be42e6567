package io.delayline.ops.action.send;

import io.delayline.feature.purge.PurgeRules;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.model.MessageId;
import io.delayline.ops.base.ConcurrentReads;
import io.delayline.ops.fact.id.IdSelector;
import io.delayline.ops.fact.id.IdState;
import io.delayline.ops.fact.id.IdStateReader;
import io.delayline.ops.fact.id.IdVerdict;
import io.delayline.ops.fact.series.StoredSeries;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Looks up ids in an installation's table, if the replicas' rules could be read from it. */
public final class TableIdLookup implements IdLookup {
  private static final int LATEST_ENTRIES = 20;

  private final IdStateReader reader;

  /**
   * @param reader should share its reads of markers
   */
  public TableIdLookup(IdStateReader reader) {
    this.reader = reader;
  }

  @Override
  public boolean isIndexed(String target) {
    return reader.records().settings().warning().isEmpty() && reader.isIndexed(target);
  }

  @Override
  public List<Facts> read(List<IndexKey> keys, boolean needsWaiting) {
    reader.withdrawals().renew();
    return ConcurrentReads.map(keys, key -> facts(key, needsWaiting));
  }

  private Facts facts(IndexKey key, boolean needsWaiting) {
    List<IndexEntry> entries = reader.table().stores().idIndex().entriesOf(key, LATEST_ENTRIES);
    return new Facts(
        !entries.isEmpty(),
        entries.stream()
            .flatMap(entry -> entry.scheduled().stream())
            .map(MessageId::due)
            .collect(Collectors.toSet()),
        needsWaiting && !entries.isEmpty() ? waiting(key) : Waiting.NOTHING);
  }

  private Waiting waiting(IndexKey key) {
    IdState state =
        reader.read(List.of(new IdSelector(key.topic(), key.id(), Optional.empty(), null)));
    Instant now = reader.wall().instant();
    return switch (state.verdict(now)) {
      case IdVerdict.SeriesRunning _ -> ofSeries(state.series().orElseThrow());
      case IdVerdict.Pending _ -> ofMessages(key.topic(), state.active(), now);
      default -> Waiting.NOTHING;
    };
  }

  private Waiting ofSeries(StoredSeries series) {
    return switch (reader.series().view(series, 0).state()) {
      case ACTIVE, OVERDUE, UNKNOWN -> Waiting.SERIES;
      case STOPPED, PURGED, ENDED -> Waiting.NOTHING;
    };
  }

  private Waiting ofMessages(String target, List<IndexedMessage> active, Instant now) {
    PurgeRules purges = reader.withdrawals().purges().rules();
    List<IndexedMessage> pending =
        active.stream()
            .filter(each -> each.due().isAfter(now))
            .filter(each -> purges.find(target, each.position().timestamp(), each.due()).isEmpty())
            .toList();
    Instant inTime = now.plus(reader.config().cancelPolicy().guaranteedMargin());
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
