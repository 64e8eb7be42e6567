package io.delayline.local.adapter;

import io.delayline.adapter.aws.dynamodb.DynamoClients;
import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.adapter.aws.sqs.SqsClients;
import io.delayline.adapter.aws.sqs.SqsDelayQueue;
import io.delayline.adapter.aws.sqs.SqsTickQueue;
import io.delayline.codec.SampleMessages;
import io.delayline.local.SdkSettings;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.park.ParkedRow;
import io.delayline.relay.promote.TickQueue;
import io.delayline.relay.promote.TickQueue.OutgoingTick;
import io.delayline.relay.promote.TickQueue.ReceivedTick;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.relay.queue.DelayQueue.OutgoingBundle;
import io.delayline.relay.queue.DelayQueue.ReceivedMessage;
import io.delayline.runtime.ClockSkewMonitor;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** One call of each AWS action that the adapters use, made with the relay's real clients. */
final class AwsAdapterCalls implements AutoCloseable {
  private static final int MAX_CONNECTIONS = 20;
  private static final Duration VISIBILITY = Duration.ofSeconds(20);
  private static final ReceivedMessage MESSAGE =
      new ReceivedMessage("m", "r", "", 1, Instant.EPOCH);
  private static final ReceivedTick TICK = new ReceivedTick("tick", "r", 1);
  private static final RowPartitionKey KEY = new RowPartitionKey(1_780_315_200L, 3);

  private final SqsClients sqs;
  private final DynamoClients dynamo;
  private final DelayQueue queue;
  private final TickQueue ticks;
  private final DynamoStores table;

  /**
   * One adapter call.
   *
   * @param action the AWS API action
   * @param returnsOutcome whether the adapter returns an {@link SendOutcome} instead of throwing on
   *     failure
   */
  record AdapterCall(String action, boolean returnsOutcome, Supplier<SendOutcome> invocation) {
    private static AdapterCall returningOutcome(String action, Supplier<SendOutcome> make) {
      return new AdapterCall(action, true, make);
    }

    /** A call that throws on failure. */
    private static AdapterCall throwing(String action, Supplier<?> ask) {
      return new AdapterCall(
          action,
          false,
          () -> {
            try {
              var _ = ask.get(); // only success matters
              return SendOutcome.ACKNOWLEDGED;
            } catch (ServiceUnavailableException e) {
              return SendOutcome.notApplied(String.valueOf(e.getMessage()));
            }
          });
    }
  }

  AwsAdapterCalls(URI endpoint) {
    ClockSkewMonitor watch =
        new ClockSkewMonitor(Clock.systemUTC(), System::nanoTime, Duration.ofSeconds(2));
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    sqs =
        SdkSettings.of(endpoint, () -> SqsClients.create(watch, MAX_CONNECTIONS, MAX_CONNECTIONS));
    dynamo = SdkSettings.of(endpoint, () -> DynamoClients.create(watch, MAX_CONNECTIONS));
    queue = SqsDelayQueue.open(sqs, endpoint + "/0/delay", registry);
    ticks = SqsTickQueue.open(sqs, endpoint + "/0/ticks.fifo", registry);
    table = DynamoStores.open(dynamo, "parked", registry);
  }

  AdapterCall send() {
    OutgoingBundle bundle =
        new OutgoingBundle(
            SampleMessages.bundle(SampleMessages.message(1, SampleMessages.NOON, 20)), 5);
    return AdapterCall.returningOutcome(
        "SendMessageBatch", () -> queue.send(List.of(bundle)).getFirst());
  }

  AdapterCall put() {
    return AdapterCall.returningOutcome(
        "BatchWriteItem", () -> table.parkedStore().put(List.of(row())).getFirst());
  }

  List<AdapterCall> all() {
    return List.of(
        send(),
        put(),
        AdapterCall.returningOutcome(
            "DeleteMessageBatch", () -> queue.delete(List.of(MESSAGE)).getFirst()),
        AdapterCall.returningOutcome(
            "ChangeMessageVisibilityBatch",
            () -> queue.changeVisibility(List.of(MESSAGE), VISIBILITY).getFirst()),
        AdapterCall.returningOutcome(
            "SendMessage", () -> ticks.send(new OutgoingTick("tick", "1", "tick"))),
        AdapterCall.returningOutcome("DeleteMessage", () -> ticks.delete(TICK)),
        AdapterCall.returningOutcome(
            "ChangeMessageVisibility", () -> ticks.changeVisibility(TICK, VISIBILITY)),
        AdapterCall.returningOutcome("DeleteItem", () -> table.parkedStore().rollBack(row())),
        AdapterCall.throwing("ReceiveMessage", () -> queue.receive(10, Duration.ZERO, VISIBILITY)),
        AdapterCall.throwing("Query", () -> table.parkedStore().read(KEY, Optional.empty())),
        AdapterCall.throwing("GetItem", () -> table.checkpoints().frontier()),
        AdapterCall.throwing("UpdateItem", () -> table.checkpoints().raiseFrontier(1)));
  }

  private static ParkedRow row() {
    Instant due = Instant.ofEpochSecond(KEY.second());
    return new ParkedRow(
        KEY,
        "a",
        due,
        1,
        SampleMessages.bundle(SampleMessages.message(1, due, 10)),
        due.plus(VISIBILITY),
        1);
  }

  @Override
  public void close() {
    sqs.close();
    dynamo.close();
  }
}
