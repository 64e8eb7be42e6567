package io.delayline.feature.installation;

import io.delayline.codec.SampleMessages;
import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.FixtureMarkers;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.model.ApplicationId;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SourceRecord;
import io.delayline.order.RecordPosition;
import io.delayline.relay.park.ParkedRow;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes the items that replicas would have left in an installation's table. */
final class FixtureItems {
  static final Instant WRITTEN = Instant.parse("2027-03-01T08:00:00Z");

  private FixtureItems() {}

  static void count(Installation installation, Instant due) {
    installation.table().backlog().add(List.of(BacklogMinute.of(due, 1)));
  }

  static void cancel(Installation installation, DelayedMessage message) {
    var subject = CancelKey.of(message);
    var position = new RecordPosition(WRITTEN.plusSeconds(1), new RecordOrigin("delay", 0, 2));
    var marker = FixtureMarkers.inShard(subject.shard(), subject, position);
    installation.table().markers().createIfAbsent(marker, MarkerState.ASKED, Instant.MAX);
    installation.table().markers().decide(marker, MarkerState.CANCELLED);
  }

  static void park(Installation installation, Instant second, String sortKey) {
    park(
        installation, second, sortKey, SampleMessages.bundle(SampleMessages.message(1, second, 1)));
  }

  static void park(Installation installation, DelayedMessage message) {
    count(installation, message.due());
    park(installation, message.due(), message.id().delayId(), SampleMessages.bundle(message));
  }

  static void park(Installation installation, Instant second, String sortKey, Bundle bundle) {
    var key = new RowPartitionKey(second.getEpochSecond(), 2);
    var row = new ParkedRow(key, sortKey, second, 1, bundle, second.plusSeconds(86_400), 1);
    installation.table().rows().put(List.of(row));
  }

  static DelayedMessage message(String delayTopic, String id, Instant due) {
    var source =
        new SourceRecord(new RecordOrigin(delayTopic, 0, 1), WRITTEN, null, null, List.of());
    return new DelayedMessage(source, new DeliveryTarget("orders", null), new MessageId(id, due));
  }

  static IndexEntry defineSeries(Installation installation, String delayTopic, String id) {
    var entry =
        new IndexEntry(
            new IndexKey("orders", new ApplicationId(id)),
            IndexEntry.EntryKind.REQUEST,
            new RecordPosition(WRITTEN, new RecordOrigin(delayTopic, 0, 0)),
            Optional.of(new MessageId(id, WRITTEN.plusSeconds(86_400))),
            Optional.empty(),
            Map.of("delay-every", "1d"));
    installation.table().series().put(entry, MessageId.LATEST_DUE);
    return entry;
  }
}
