package io.delayline.ops.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.client.Schedule;
import io.delayline.model.RecordOrigin;
import io.delayline.ops.action.OperatorRecords;
import io.delayline.ops.action.change.CancelAndRescheduleService;
import io.delayline.ops.action.change.ChangeResult;
import io.delayline.ops.fact.settings.DelayTopicSelector;
import io.delayline.ops.query.find.FindOptions;
import io.delayline.ops.query.find.FindResult;
import io.delayline.ops.query.find.MessageFinder;
import io.delayline.ops.wiring.ChangeWiring;
import io.delayline.ops.wiring.FindWiring;
import io.delayline.ops.wiring.InstallationPorts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/** The operations that find, send, cancel and reschedule one message. */
record MessageApi(InstallationPorts ports, boolean showPayloads, ConsoleAuditLog changes) {
  static final Duration DECISION_TIMEOUT = Duration.ofSeconds(20);

  record SentMessage(RecordOrigin origin, String id) {}

  FindResult find(ApiRequest request) {
    return searchOf(request).apply(FindWiring.finder(ports, FindOptions.interactive(showPayloads)));
  }

  private Function<MessageFinder, FindResult> searchOf(ApiRequest request) {
    if (request.optional("handle").isPresent()) {
      return finder -> finder.findByHandle(request.required("handle"));
    }
    if (request.optional("origin").isEmpty()) {
      String topic = request.required("topic");
      String id = request.required("id");
      Instant due = due(request);
      return finder -> finder.findById(topic, id, due);
    }
    RecordOrigin origin = request.position("origin");
    Set<String> delayTopics = ports.own().config().topics().delayTopics();
    if (!delayTopics.contains(origin.topic())) {
      // The operator's credentials may read topics that the console must not expose.
      throw new IllegalArgumentException(
          "The origin must be in a delay topic: " + String.join(", ", delayTopics) + ".");
    }
    return finder -> finder.findByOrigin(origin);
  }

  ChangeResult cancel(ApiRequest request) {
    request.allowOnly("topic", "id", "due");
    return changes.run(
        "cancel",
        request,
        () -> {
          String topic = request.required("topic");
          String id = request.required("id");
          Instant due = due(request);
          return change(changer -> changer.cancel(topic, id, due));
        });
  }

  ChangeResult reschedule(ApiRequest request) {
    request.allowOnly("topic", "id", "due", "to", "deliverNow");
    return changes.run(
        "reschedule",
        request,
        () -> {
          String topic = request.required("topic");
          String id = request.required("id");
          Instant due = due(request);
          Instant to = request.newDue("to", due);
          return change(changer -> changer.reschedule(topic, id, due, to));
        });
  }

  SentMessage send(ApiRequest request) {
    request.allowOnly("topic", "id", "due", "key", "value", "deliverNow");
    String topic = request.required("topic");
    Instant due = request.newDue("due", null);
    String id = request.optional("id").orElseGet(() -> "test-" + UUID.randomUUID());
    String delayTopic = new DelayTopicSelector(ports.readSettings().config()).require(topic);
    var records = OperatorRecords.forDelayTopic(delayTopic);
    List<String> problems = NameCheck.of(ports, request).problems();
    if (!problems.isEmpty()) {
      throw new IllegalArgumentException(
          String.join(" ", problems)
              + " Nothing was sent. To send it as it is, use 'delayline send'.");
    }
    var message =
        new ProducerRecord<byte[], byte[]>(topic, bytes(request, "key"), bytes(request, "value"));
    var delayed = records.delay(message, Schedule.at(due).withId(id));
    return changes.run(
        "send",
        request,
        () -> new SentMessage(ports.cluster().produce(List.of(delayed)).getFirst().origin(), id));
  }

  private ChangeResult change(Function<CancelAndRescheduleService, ChangeResult> change) {
    return change.apply(ChangeWiring.service(ports, DECISION_TIMEOUT, _ -> {}));
  }

  private static @Nullable Instant due(ApiRequest request) {
    return request.optionalTime("due").orElse(null);
  }

  private static byte @Nullable [] bytes(ApiRequest request, String name) {
    return request.optional(name).map(text -> text.getBytes(UTF_8)).orElse(null);
  }
}
