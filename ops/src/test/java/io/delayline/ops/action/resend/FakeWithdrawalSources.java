package io.delayline.ops.action.resend;

import io.delayline.feature.purge.PurgeRule;
import io.delayline.feature.purge.PurgeRules;
import io.delayline.feature.requests.check.CancelledMessages;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.model.SourceRecord;
import io.delayline.ops.OpsFixtures;
import io.delayline.order.WriteOrder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Delay topics and a table in memory. */
final class FakeWithdrawalSources implements WithdrawalSources, WithdrawalSources.Table {
  final List<SourceRecord> records = new ArrayList<>();
  final List<IndexEntry> index = new ArrayList<>();
  final List<CancelMarker> markers = new ArrayList<>();
  final List<PurgeRule> purges = new ArrayList<>();
  WriteOrder order = WriteOrder.BY_TIMESTAMP;
  Instant keptSince = Instant.MIN;
  private int scanned;

  WithdrawalCheck newCheck(Map<String, String> settings) {
    Map<String, String> all = new HashMap<>(Map.of("DELAYLINE_CANCEL", "on"));
    all.putAll(settings);
    try (var client = OpsFixtures.offlineClient(all)) {
      return new WithdrawalCheck(this, OpsFixtures.rulesOf(client));
    }
  }

  @Override
  public Table table() {
    return this;
  }

  @Override
  public Instant keptSince(String delayTopic) {
    return keptSince;
  }

  @Override
  public void scan(Instant since, Consumer<SourceRecord> visitor) {
    records.stream().filter(record -> !record.timestamp().isBefore(since)).forEach(visitor);
    scanned = records.size();
  }

  @Override
  public void scanNew(Consumer<SourceRecord> visitor) {
    records.subList(scanned, records.size()).forEach(visitor);
    scanned = records.size();
  }

  @Override
  public PurgeRules purges() {
    return new PurgeRules(1, purges);
  }

  @Override
  public WriteOrder order() {
    return order;
  }

  @Override
  public List<IndexEntry> requests(IndexKey id, Instant written) {
    return index.stream().filter(entry -> entry.key().equals(id)).toList();
  }

  @Override
  public CancelledMessages markers(CancelKey subject) {
    return new CancelledMessages(
        subject, markers.stream().filter(each -> each.subject().equals(subject)).toList(), order);
  }
}
