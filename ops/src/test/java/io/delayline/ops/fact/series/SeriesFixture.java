package io.delayline.ops.fact.series;

import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.feature.purge.PurgeRules;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.model.ApplicationId;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.ops.fact.withdrawal.KnownPurges;
import io.delayline.order.DelayTopicLog;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** An id index into which a test writes series for the target {@code reports}. */
public final class SeriesFixture {
  /** The Friday before Berlin changes to summer time. */
  public static final Instant START = Instant.parse("2027-03-26T12:00:00Z");

  public final TestTable table = new TestTable();
  final Set<Instant> cancelled = new HashSet<>();
  Supplier<PurgeRules> purges = () -> PurgeRules.NONE;
  Instant now = START;
  public final SeriesQuery query =
      new SeriesQuery(
          table.idIndex(),
          message -> cancelled.contains(message.subject().id().due()),
          () -> KnownPurges.read(purges),
          () -> new WriteOrder(List.of(new DelayTopicLog("delay", "log", Instant.EPOCH))),
          () -> now);

  public static RecordPosition at(long seconds) {
    return new RecordPosition(START.plusSeconds(seconds), new RecordOrigin("delay", 0, seconds));
  }

  public IndexEntry define(String id, long seconds, Map<String, String> schedule) {
    var first = new MessageId(id, START.plusSeconds(seconds + 60));
    var entry =
        new IndexEntry(
            new IndexKey("reports", new ApplicationId(id)),
            IndexEntry.EntryKind.REQUEST,
            at(seconds),
            Optional.of(first),
            Optional.empty(),
            schedule);
    table.idIndex().put(entry, SeriesState.OPEN);
    return entry;
  }

  public IndexEntry everyMinute(String id, long seconds) {
    return define(id, seconds, Map.of("delay-every", "1m"));
  }

  public void claim(IndexEntry definition, long seconds) {
    var _ = table.idIndex().claim(definition, START.plusSeconds(seconds), "token").orElseThrow();
  }

  public void stop(IndexEntry definition, long seconds) {
    table
        .idIndex()
        .put(
            new IndexEntry(definition.key(), definition.kind(), at(seconds), Optional.empty()),
            SeriesState.OPEN);
    end(definition, seconds);
  }

  public void end(IndexEntry definition, long seconds) {
    var _ = table.idIndex().end(definition, START.plusSeconds(seconds), SeriesState.OPEN);
  }
}
