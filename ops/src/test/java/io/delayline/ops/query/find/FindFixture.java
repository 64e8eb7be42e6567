package io.delayline.ops.query.find;

import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.tier.ObjectStore;
import io.delayline.model.ApplicationId;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.Header;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.OpsFixtures;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.cli.text.FindText;
import io.delayline.ops.fact.deadletter.RejectedRecord;
import io.delayline.ops.fact.id.ParkedMessageFixture;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.InMemoryCluster;
import io.delayline.ops.source.Replicas;
import io.delayline.ops.source.Scan;
import io.delayline.ops.source.table.InMemoryTable;
import io.delayline.ops.wiring.FindWiring;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.ops.wiring.TestInstallation;
import io.delayline.order.RecordPosition;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** An installation in memory, and the lines that {@code find} prints for it. */
final class FindFixture {
  final ParkedMessageFixture parked = new ParkedMessageFixture();
  final TestTable table = parked.table;
  final InMemoryCluster kafka =
      new InMemoryCluster(() -> OpsFixtures.NOON).withTopics("orders", "delay", "delay.dlt");

  /** The calls to Kafka, such as {@code partitionCount} and {@code scan orders}. */
  final List<String> calls = Collections.synchronizedList(new ArrayList<>());

  /** By the name of the call. */
  final Map<String, RuntimeException> failures = new HashMap<>();

  /** The replica's responses by path. It does not answer any other request. */
  final Map<String, String> responses =
      new HashMap<>(Map.of("/api/held", "{}", "/api/status", "{}"));

  final Map<String, String> settings =
      new HashMap<>(
          Map.of(
              "DELAYLINE_CANCEL",
              "on",
              "DELAYLINE_ID_INDEX",
              "on",
              "DELAYLINE_RETRY_FAST",
              "1s,1s"));

  FindOptions options = new FindOptions(false, false, false, null, Deadline.UNLIMITED);

  /** Appends a record with headers of the form {@code name=value}. */
  SourceRecord add(String topic, Instant timestamp, String... headers) {
    List<Header> parsed =
        Stream.of(headers)
            .map(each -> each.split("=", 2))
            .map(parts -> Header.of(parts[0], parts[1]))
            .toList();
    return kafka.append(
        new SourcePartition(topic, 0),
        new SourceRecord(new RecordOrigin(topic, 0, 0), timestamp, null, null, parsed));
  }

  /** Writes a message for orders to the delay topic. */
  SourceRecord send(String id, Instant written, Instant due) {
    return add("delay", written, "delay-topic=orders", "delay-id=" + id, "delay-until=" + due);
  }

  /** Like {@link #send}, and adds the message to the id index. */
  DelayedMessage accept(String id, Instant written, Instant due) {
    return accept(id, written, due, Optional.empty());
  }

  DelayedMessage accept(String id, Instant written, Instant due, Optional<Instant> movedFrom) {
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
                    Optional.empty())
                .withMovedFrom(movedFrom),
            due.plus(Duration.ofDays(1)));
    return new DelayedMessage(record, new DeliveryTarget("orders", null), message);
  }

  void deliver(String id, Instant due, String... headers) {
    Stream<String> own =
        Stream.of(
            "delayed-id=" + id + "@" + due.toEpochMilli(),
            "delayed-created=" + due.minusSeconds(1).toEpochMilli());
    add(
        "orders",
        due.plusMillis(12),
        Stream.concat(own, Stream.of(headers)).toArray(String[]::new));
  }

  /** Returns the dead letter. */
  SourceRecord reject(String id, Instant at, String code, String origin) {
    return add(
        "delay.dlt",
        at,
        "delay-topic=orders",
        "delay-id=" + id,
        "delayed-error=" + code,
        "delayed-error-detail=Why.",
        "delayed-origin=" + origin);
  }

  void markResent(SourceRecord letter) {
    add("delay.dlt", letter.timestamp(), "delayed-resent=" + letter.origin());
  }

  void dismiss(SourceRecord letter) {
    add(
        "delay.dlt",
        letter.timestamp(),
        "delayed-resent-hash=" + RejectedRecord.of(letter).hash(),
        "delayed-dismissed=true");
  }

  void reportAWaitForCancels() {
    responses.put("/api/status", "{\"cancelWaitSeconds\": 40, \"cancelWaitTargets\": [\"*\"]}");
  }

  List<String> find(Instant now, Function<MessageFinder, FindResult> search) {
    Replicas replicas =
        (_, path, _) ->
            CompletableFuture.completedFuture(
                Optional.ofNullable(responses.get(path.replaceFirst("\\?.*", "")))
                    .map(body -> new Replicas.Response(200, body)));
    InstallationPorts ports =
        TestInstallation.of(
            settings, observed(), InMemoryTable.of(table, ObjectStore.NONE), replicas, () -> now);

    return FindText.lines(search.apply(FindWiring.finder(ports, options)), false, false);
  }

  private Cluster observed() {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.getName().equals("withTimeout")) {
            return proxy;
          }
          String call =
              arguments != null && arguments[0] instanceof Scan scan
                  ? "scan " + String.join(",", scan.topics())
                  : method.getName();
          calls.add(call);
          if (failures.containsKey(call)) {
            throw failures.get(call);
          }
          try {
            return method.invoke(kafka, arguments);
          } catch (InvocationTargetException e) {
            throw Objects.requireNonNull(e.getCause());
          }
        };
    return (Cluster)
        Proxy.newProxyInstance(
            Cluster.class.getClassLoader(), new Class<?>[] {Cluster.class}, handler);
  }
}
