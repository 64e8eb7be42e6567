package io.delayline.ops.query.find;

import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.config.Config;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.model.ApplicationId;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.cli.text.FindText;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.order.RecordPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** A deployment in memory, and the lines that {@code find} prints for it. */
final class FindFixture {
  final ParkedMessageFixture parked = new ParkedMessageFixture();
  final TestTable table = parked.table;
  final FakeFindKafka kafka = new FakeFindKafka();
  final Map<String, String> settings =
      new HashMap<>(
          Map.of(
              "DELAYLINE_CANCEL",
              "on",
              "DELAYLINE_ID_INDEX",
              "on",
              "DELAYLINE_RETRY_FAST",
              "1s,1s"));

  /** Writes a message for orders to the delay topic. */
  SourceRecord send(String id, Instant written, Instant due) {
    return kafka.add(
        "delay", written, "delay-topic=orders", "delay-id=" + id, "delay-until=" + due);
  }

  /** Like {@link #send}, and adds the message to the id index. */
  DelayedMessage accept(String id, Instant written, Instant due) {
    SourceRecord record = send(id, written, due);
    var message = new MessageId(id, due);
    table
        .idIndex()
        .put(
            new IndexEntry(
                new IndexKey("orders", new ApplicationId(id)),
                IndexEntry.EntryKind.MESSAGE,
                RecordPosition.of(record),
                Optional.of(message),
                Optional.empty()),
            due.plus(Duration.ofDays(1)));
    return new DelayedMessage(record, new DeliveryTarget("orders", null), message);
  }

  void deliver(String id, Instant due, String... headers) {
    Stream<String> own =
        Stream.of(
            "delayed-id=" + id + "@" + due.toEpochMilli(),
            "delayed-created=" + due.minusSeconds(1).toEpochMilli());
    kafka.add(
        "orders",
        due.plusMillis(12),
        Stream.concat(own, Stream.of(headers)).toArray(String[]::new));
  }

  /** Returns the position of the dead letter. */
  RecordOrigin reject(String id, Instant at, String code, String origin) {
    return kafka
        .add(
            "delay.dlt",
            at,
            "delay-topic=orders",
            "delay-id=" + id,
            "delayed-error=" + code,
            "delayed-error-detail=Why.",
            "delayed-origin=" + origin)
        .origin();
  }

  List<String> find(Instant now, Function<MessageFinder, FindResult> search) {
    Config config = DeploymentClient.readConfig(settings);
    var sources =
        new FindSources(
            config,
            table.stores(),
            parked.parked().rows(),
            Optional.empty(),
            table.checkpoints(),
            parked.stores.query(),
            record -> config.recordDecoder().decode(record, record.timestamp()),
            kafka,
            () -> now);
    var options = new FindOptions(false, false, false, null, Deadline.UNLIMITED);
    return FindText.lines(search.apply(new MessageFinder(sources, options)), false, false);
  }
}
