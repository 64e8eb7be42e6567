package io.delayline.ops.fact.id;

import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.feature.tier.ObjectStore;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SourceRecord;
import io.delayline.ops.OpsFixtures;
import io.delayline.ops.fact.stored.BundleReader;
import io.delayline.ops.fact.stored.StoredMessages;
import io.delayline.ops.fact.withdrawal.ArrivalFixture;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.checkpoint.Frontier;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A table with records of one message: a@noon, for orders. */
public final class ParkedMessageFixture {
  public static final Instant DUE = OpsFixtures.NOON;
  public static final MessageId ID = new MessageId("a", DUE);

  public final ArrivalFixture stores = new ArrivalFixture();
  public final TestTable table = stores.table;

  ParkedMessageLookup parked() {
    return new ParkedMessageLookup(
        new StoredMessages(table.rows(), new BundleReader(() -> ObjectStore.NONE)),
        Optional.empty(),
        table.checkpoints(),
        table.backlog(),
        stores.query(),
        Optional.empty());
  }

  /** A record of the message, written {@code minutes} before its due time. */
  public static DelayedMessage written(int minutes) {
    SourceRecord source =
        new SourceRecord(
            new RecordOrigin("delay", 3, 1_000 - minutes),
            DUE.minus(Duration.ofMinutes(minutes)),
            null,
            null,
            List.of());
    return new DelayedMessage(source, new DeliveryTarget("orders", null), ID);
  }

  public void park(String sortKey, DelayedMessage message) {
    Bundle bundle =
        new BundlePacker(new BundleCodec(), 61_440).pack(List.of(message)).getFirst().bundle();
    table.editor().putRow(RowPartitionKey.of(message, 1), sortKey, bundle.bytes());
  }

  /** Places the cursor at this row of the due second. */
  public void promote(String sortKey) {
    table.checkpoints().createFrontier(new Frontier(DUE.getEpochSecond() + 1, 1));
    table.checkpoints().createCursor(0, new Cursor(DUE.getEpochSecond(), sortKey));
  }
}
