package io.delayline.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.delayline.adapter.aws.AwsAction;
import io.delayline.adapter.aws.DeclaredActions;
import io.delayline.adapter.aws.cloudwatch.StubPublisher;
import io.delayline.codec.SampleMessages;
import io.delayline.config.Config;
import io.delayline.health.CallFailureMonitor;
import io.delayline.health.ExternalCall;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.delivery.Emitter;
import io.delayline.relay.intake.MessageSource;
import io.delayline.runtime.CallPurpose;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.ReplicaLifecycle;
import io.delayline.runtime.StartupConnector;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A persistent failure of any outside call appears within 30 s in the log, in {@code /api/status}
 * and in a metric that an alarm watches, and clears afterwards. Time is simulated.
 */
class ExternalCallsTest {
  /** Port method and variant, API action, resource, permission, readiness during an outage. */
  private static final String TABLE =
      """
      queue.send INTAKE          | SendMessageBatch             | bundles        | sqs:SendMessage             | unready
      queue.send PARKING         | SendMessageBatch             | bundles        | sqs:SendMessage             | unready
      queue.send PROMOTION       | SendMessageBatch             | bundles        | sqs:SendMessage             | unready
      queue.send DRAIN           | SendMessageBatch             | bundles        | sqs:SendMessage             | unready
      queue.receive              | ReceiveMessage               | bundles        | sqs:ReceiveMessage          | unready
      queue.delete               | DeleteMessageBatch           | bundles        | sqs:DeleteMessage           | unready
      queue.changeVisibility     | ChangeMessageVisibilityBatch | bundles        | sqs:ChangeMessageVisibility | ready
      queue.probeClock                  | GetQueueAttributes           | bundles        | sqs:GetQueueAttributes      | ready
      queueSettings.read         | GetQueueAttributes           | orders         | sqs:GetQueueAttributes      | ready
      ticks.send                 | SendMessage                  | ticks.fifo     | sqs:SendMessage             | unready
      ticks.receive              | ReceiveMessage               | ticks.fifo     | sqs:ReceiveMessage          | unready
      ticks.delete               | DeleteMessage                | ticks.fifo     | sqs:DeleteMessage           | unready
      ticks.changeVisibility     | ChangeMessageVisibility      | ticks.fifo     | sqs:ChangeMessageVisibility | ready
      store.put                  | BatchWriteItem               | parked         | dynamodb:BatchWriteItem     | unready
      store.delete               | BatchWriteItem               | parked         | dynamodb:BatchWriteItem     | ready
      store.rollBack             | DeleteItem                   | parked         | dynamodb:DeleteItem         | unready
      store.read                 | Query                        | parked         | dynamodb:Query              | unready
      store.readFirst            | Query                        | parked         | dynamodb:Query              | unready
      objects.put                | PutObject                    | orders         | s3:PutObject                | ready
      objects.read               | GetObject                    | orders         | s3:GetObject                | ready
      chunks.put                 | PutItem                      | parked         | dynamodb:PutItem            | unready
      chunks.read                | Query                        | parked         | dynamodb:Query              | unready
      chunks.delete              | DeleteItem                   | parked         | dynamodb:DeleteItem         | ready
      markers.createIfAbsent                | PutItem                      | parked         | dynamodb:PutItem            | unready
      markers.putAll             | BatchWriteItem               | parked         | dynamodb:BatchWriteItem     | unready
      markers.decide             | UpdateItem                   | parked         | dynamodb:UpdateItem         | unready
      markers.read               | Query                        | parked         | dynamodb:Query              | unready
      markers.readWithoutRetry   | Query                        | parked         | dynamodb:Query              | unready
      markers.raiseWatermark              | UpdateItem                   | parked         | dynamodb:UpdateItem         | unready
      markers.readWatermarks     | GetItem                      | parked         | dynamodb:GetItem            | unready
      markers.raiseSkipped       | UpdateItem                   | parked         | dynamodb:UpdateItem         | unready
      markers.putCancelled       | PutItem                      | parked         | dynamodb:PutItem            | unready
      markers.removeLane         | UpdateItem                   | parked         | dynamodb:UpdateItem         | unready
      markers.readTopicLogs           | Query                        | parked         | dynamodb:Query              | unready
      markers.appendPack        | BatchWriteItem               | parked         | dynamodb:BatchWriteItem     | unready
      markers.putPacks           | BatchWriteItem               | parked         | dynamodb:BatchWriteItem     | unready
      markers.decidePack         | UpdateItem                   | parked         | dynamodb:UpdateItem         | unready
      markers.deletePacks        | BatchWriteItem               | parked         | dynamodb:BatchWriteItem     | unready
      markers.putTopicLog             | PutItem                      | parked         | dynamodb:PutItem            | unready
      idIndex.put                | PutItem                      | parked         | dynamodb:PutItem            | unready
      idIndex.putAll             | BatchWriteItem               | parked         | dynamodb:BatchWriteItem     | unready
      idIndex.entriesOf          | Query                        | parked         | dynamodb:Query              | unready
      idIndex.entriesOfAll       | ExecuteStatement             | parked         | dynamodb:PartiQLSelect      | ready
      idIndex.earliest           | Query                        | parked         | dynamodb:Query              | unready
      idIndex.latest             | Query                        | parked         | dynamodb:Query              | unready
      idIndex.states             | Query                        | parked         | dynamodb:Query              | unready
      idIndex.list               | Query                        | parked         | dynamodb:Query              | unready
      idIndex.claim              | UpdateItem                   | parked         | dynamodb:UpdateItem         | unready
      idIndex.end                | UpdateItem                   | parked         | dynamodb:UpdateItem         | unready
      idIndex.stop               | UpdateItem                   | parked         | dynamodb:UpdateItem         | unready
      idIndex.startAfter         | UpdateItem                   | parked         | dynamodb:UpdateItem         | unready
      idIndex.state              | GetItem                      | parked         | dynamodb:GetItem            | unready
      idIndex.token              | GetItem                      | parked         | dynamodb:GetItem            | unready
      idIndex.listShard          | Query                        | parked         | dynamodb:Query              | unready
      idIndex.putDefinition      | PutItem                      | parked         | dynamodb:PutItem            | unready
      idIndex.definition         | GetItem                      | parked         | dynamodb:GetItem            | unready
      idIndex.hasStoredDefinitions | GetItem                      | parked         | dynamodb:GetItem            | unready
      idIndex.markContinued      | UpdateItem                   | parked         | dynamodb:UpdateItem         | unready
      checkpoints.frontier       | GetItem                      | parked         | dynamodb:GetItem            | unready
      checkpoints.createFrontier | PutItem                      | parked         | dynamodb:PutItem            | unready
      checkpoints.raiseFrontier  | UpdateItem                   | parked         | dynamodb:UpdateItem         | unready
      checkpoints.raiseShards    | UpdateItem                   | parked         | dynamodb:UpdateItem         | unready
      checkpoints.cursor         | GetItem                      | parked         | dynamodb:GetItem            | unready
      checkpoints.createCursor   | PutItem                      | parked         | dynamodb:PutItem            | unready
      checkpoints.moveCursor     | PutItem                      | parked         | dynamodb:PutItem            | unready
      checkpoints.cursorItems    | Query                        | parked         | dynamodb:Query              | unready
      checkpoints.cursors        | Query                        | parked         | dynamodb:Query              | unready
      backlog.add                | UpdateItem                   | parked         | dynamodb:UpdateItem         | ready
      backlog.read                   | Query                        | parked         | dynamodb:Query              | ready
      purges.read                | GetItem                      | parked         | dynamodb:GetItem            | ready
      purges.replace             | UpdateItem                   | parked         | dynamodb:UpdateItem         | ready
      journal.put                | PutItem                      | parked         | dynamodb:PutItem            | ready
      journal.read               | Query                        | parked         | dynamodb:Query              | ready
      source.poll                | Fetch                        | delay          | Read                        | unready
      source.keepAlive                | Fetch                        | delay          | Read                        | unready
      source.readAhead           | Fetch                        | delay          | Read                        | ready
      source.commit              | OffsetCommit                 | delay          | Read                        | unready
      source.leave               | LeaveGroup                   | delay          | Read                        | unready
      reader.read                | Fetch                        | delay          | Read                        | unready
      topics.isReachable             | DescribeCluster              | simulated:9092 | Describe                    | ready
      topics.partitions          | Metadata                     | orders         | Describe                    | ready
      topics.confirmPartitions   | Metadata                     | orders         | Describe                    | ready
      emitter.prepare            | Produce                      | orders         | Write                       | ready
      deadLetters.send           | Produce                      | delay.dlt      | Write                       | ready
      events.send                | Produce                      | events         | Write                       | ready
      cloudwatch                 | PutMetricData                | metrics        | cloudwatch:PutMetricData    | ready
      """;

  /** Port methods that send no request while the replica runs. */
  private static final Set<String> LOCAL_METHODS =
      Set.of(
          "queue.limits",
          "queue.withPurpose",
          "idIndex.withBreaker",
          "chunks.chunkBytes",
          "deadLetters.topicOf",
          "emitter.quotaProblem",
          "emitter.partition",
          "emitter.prefetchMetadata", // optional: the send repeats the request and reports its
          // failure
          "source.session",
          "source.join",
          "source.membersHonourCancels", // optional: after a failure, CancelRollout asks again
          "source.readGroupProgress", // IntakeProgressMonitor reports its failure
          "source.membersSupportLanes", // optional: after a failure, no lane is raised
          "source.otherMembers", // optional: after a failure, the replica records nothing
          "source.groupSize", // optional: after a failure, the replica joins at once
          "source.watchLogs",
          "source.reportIrregularRecords",
          "source.changedPositions",
          "source.failures",
          "source.acknowledged",
          "source.commitHasFailed",
          "source.close",
          "closeProducers.close",
          "closeClients.close");

  /** A failure of these actions ends the start or the check, or keeps the replica unready. */
  private static final Set<String> STARTUP_ACTIONS =
      Set.of(
          "GetQueueUrl",
          "ListQueueTags",
          "TagQueue",
          "DescribeTable",
          "DescribeTimeToLive",
          "ListObjectsV2",
          "GetBucketLifecycleConfiguration");

  private static final Config CONFIG =
      ReplicaFixture.config(
          Map.of(
              "HTTP_PORT",
              "0",
              "DELAY_QUEUE",
              "bundles",
              "BURST_QUEUE",
              "bursts",
              "TICK_QUEUE",
              "ticks.fifo",
              "TABLE",
              "parked",
              "CANCEL",
              "on",
              "EVENTS_TOPIC",
              "events"));
  private static final String DENIED = "AccessDenied: injected";
  private static final ObjectMapper JSON = new ObjectMapper();

  record Row(
      String method,
      String variant,
      String action,
      String resource,
      String permission,
      boolean unready) {
    static Row parse(String line) {
      String[] cells = line.split(" *\\| ", -1);
      String[] call = (cells[0] + " ").split(" ", -1);
      return new Row(call[0], call[1], cells[1], cells[2], cells[3], cells[4].equals("unready"));
    }
  }

  private record PortMethod(RecordComponent port, Method method) {
    String name() {
      return port.getName() + "." + method.getName();
    }
  }

  private final ManualClock clock = new ManualClock(SampleMessages.NOON);
  private final List<String> warnings = new ArrayList<>();
  private final List<String> recoveries = new ArrayList<>();
  private final StubPorts stubs = new StubPorts();
  private final CallFailureMonitor monitor = new CallFailureMonitor(clock::nanos);
  private final ReplicaTelemetry telemetry;
  private final ServicePorts ports;

  ExternalCallsTest() throws ReflectiveOperationException {
    ReplicaLifecycle lifecycle = new ReplicaLifecycle();
    lifecycle.enter(ReplicaLifecycle.LifecycleState.RUNNING);
    telemetry = ReplicaTelemetry.start(CONFIG, lifecycle, new StartupConnector(lifecycle), monitor);
    ports =
        DecoratedPorts.of(
            stubs.create(new ClockSkewMonitor(clock, clock::nanos, Duration.ofSeconds(2))),
            CONFIG,
            new FakeHost(
                new ManualClock(SampleMessages.NOON)), // waits for retries on its own clock
            monitor);
  }

  @AfterEach
  void closeTelemetry() {
    telemetry.close();
  }

  static Stream<Row> rows() {
    return TABLE.lines().map(Row::parse);
  }

  @ParameterizedTest
  @MethodSource("rows")
  void reportsPersistentFailuresAndTheirRecovery(Row row) {
    assertThat(calls(row)).isNotEmpty();
    for (Runnable call : calls(row)) {
      // The call fails on every retry.
      stubs.error = DENIED;
      everySecond(30, call);
      assertReported(row, row.unready(), DENIED, "Grant " + row.permission());
      assertRecovers(row, call);

      // The call is rare: it fails and is not retried within the 30 s.
      stubs.error = DENIED;
      call.run();
      everySecond(30, () -> {});
      assertReported(row, false, DENIED);
      assertRecovers(row, call);

      // The call hangs.
      stubs.duringCall =
          () -> {
            everySecond(30, () -> {});
            assertReported(row, row.unready(), "no response", "network path");
          };
      call.run();
      assertRecovers(row, call);
    }
  }

  @ParameterizedTest
  @EnumSource
  void reportsFailuresThatAPollDoesNotThrow(MessageSource.BackgroundCall call) {
    Row row =
        Row.parse(
            switch (call) {
              case FETCH -> "source.poll | Fetch | delay | Read | unready";
              case COMMIT -> "source.poll | OffsetCommit | delay | Read | unready";
              case LAG -> "source.poll | ListOffsets | delay | Describe | ready";
              case BLOCKED_FETCH -> "source.poll | Fetch | delay | Read | ready";
            });
    Runnable poll = calls(row).getFirst();

    stubs.backgroundFailures.put(call, DENIED);
    everySecond(30, poll);
    assertReported(row, row.unready(), DENIED, "Grant " + row.permission());

    stubs.backgroundFailures.clear();
    assertRecovers(row, poll);
  }

  @Test
  void emptyPollsBetweenErrorsDoNotHideAFailure() {
    Row row = Row.parse("source.poll | Fetch | delay | Read | unready");
    Runnable poll = calls(row).getFirst();
    for (int i = 0; i < 6; i++) {
      stubs.error = DENIED;
      poll.run();
      stubs.error = "";
      everySecond(5, poll);
    }

    assertReported(row, true, DENIED);
  }

  @Test
  void reportsAFailingBurstQueueWhileTheDelayQueueWorks() {
    Row row = Row.parse("queue.receive | ReceiveMessage | bursts | sqs:ReceiveMessage | unready");
    Runnable receive =
        () -> ports.burstQueue().orElseThrow().receive(10, Duration.ZERO, Duration.ZERO);
    everySecond(
        30,
        () -> {
          stubs.error = "";
          calls(row).forEach(Runnable::run);
          stubs.error = DENIED;
          assertThatThrownBy(receive::run).hasMessage(DENIED);
        });
    assertReported(row, true, DENIED, "Grant " + row.permission());
    assertRecovers(row, receive);
  }

  @Test
  void everyPortMethodHasARow() {
    assertThat(portMethods().map(PortMethod::name).filter(name -> !LOCAL_METHODS.contains(name)))
        .isNotEmpty()
        .isSubsetOf(rows().map(Row::method).toList());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "adapter.aws.sqs.SqsAction",
        "adapter.aws.s3.S3Action",
        "adapter.aws.dynamodb.DynamoAction",
        "adapter.aws.cloudwatch.CloudWatchAction"
      })
  void everyAwsActionHasARow(String actions) {
    assertThat(
            DeclaredActions.of("io.delayline." + actions)
                .map(AwsAction::call)
                .filter(action -> !STARTUP_ACTIONS.contains(action)))
        .isNotEmpty()
        .isSubsetOf(rows().map(Row::action).toList());
  }

  @Test
  void everyExternalCallHasARow() {
    for (var call : MessageSource.BackgroundCall.values()) {
      stubs.backgroundFailures.put(call, DENIED);
    }
    ports.source().keepAlive(Duration.ZERO);
    stubs.error = DENIED;
    rows().forEach(row -> calls(row).forEach(Runnable::run));
    clock.advance(Duration.ofSeconds(30));

    assertThat(monitor.problems()).hasSameSizeAs(ExternalCall.values());
  }

  /** The compiler does not notice when a decorator inherits a default method. */
  @Test
  void decoratorsForwardEveryMethod() {
    assertThat(portMethods())
        .isNotEmpty()
        .allSatisfy(method -> {
          stubs.called.clear();
          invoke(method, "");
          assertThat(stubs.called).contains(method.method());
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"delayline.problems", "delayline.unready"})
  void anAlarmWatchesTheMetric(String metric) {
    assertThat(Path.of("../terraform/alarms.tf"))
        .content()
        .contains("name = \"" + metric + "\", stat = \"Maximum\"");
  }

  private void assertReported(Row row, boolean unready, String... details) {
    JsonNode status = status();
    assertThat(warnings).hasSize(1);
    assertThat(status.path("problems")).hasSize(1);
    for (String text : List.of(warnings.getFirst(), status.path("problems").path(0).asText())) {
      assertThat(text)
          .startsWith(row.action() + " (")
          .contains("'" + row.resource() + "'")
          .contains(details);
    }
    assertThat(gauge("delayline.problems")).isEqualTo(1);
    assertThat(status.path("whyNotReady")).hasSize(unready ? 1 : 0);
    assertThat(gauge("delayline.unready")).isEqualTo(unready ? 1 : 0);
  }

  private void assertRecovers(Row row, Runnable call) {
    stubs.error = "";
    stubs.duringCall = () -> {};
    everySecond(10, call);

    JsonNode status = status();
    assertThat(recoveries)
        .singleElement()
        .asString()
        .contains(row.action(), row.resource(), "has recovered");
    assertThat(status.required("problems")).isEmpty();
    assertThat(status.required("whyNotReady")).isEmpty();
    assertThat(gauge("delayline.problems")).isZero();
    assertThat(gauge("delayline.unready")).isZero();
    warnings.clear();
    recoveries.clear();
  }

  private void everySecond(int seconds, Runnable action) {
    for (int i = 0; i < seconds; i++) {
      action.run();
      clock.advance(Duration.ofSeconds(1));
      monitor.check(warnings::add, recoveries::add);
    }
  }

  /** One call for each overload of the row's method. */
  private List<Runnable> calls(Row row) {
    if (row.method().equals("cloudwatch")) {
      return List.of(() -> StubPublisher.publish(monitor, stubs::call));
    }
    return portMethods()
        .filter(method -> method.name().equals(row.method()))
        .<Runnable>map(method -> () -> invoke(method, row.variant()))
        .toList();
  }

  private static Stream<PortMethod> portMethods() {
    return Arrays.stream(ServicePorts.class.getRecordComponents())
        .filter(port -> port.getType().isInterface())
        .flatMap(port ->
            Arrays.stream(port.getType().getMethods())
                .filter(method -> !Modifier.isStatic(method.getModifiers()))
                .map(method -> new PortMethod(port, method)));
  }

  private void invoke(PortMethod call, String purpose) {
    try {
      Object port =
          purpose.isEmpty()
              ? call.port().getAccessor().invoke(ports)
              : ports.queue().withPurpose(CallPurpose.valueOf(purpose));
      Object result =
          call.method()
              .invoke(
                  port,
                  Arrays.stream(call.method().getParameterTypes())
                      .map(type -> type == List.class ? List.of(1, 2, 3) : StubPorts.sample(type))
                      .toArray());
      if (result instanceof Emitter.PreparedSend prepared) {
        prepared.send(_ -> {});
      }
    } catch (InvocationTargetException e) {
      assertThat(e).cause().isInstanceOf(ServiceUnavailableException.class).hasMessage(stubs.error);
    } catch (IllegalAccessException e) {
      throw new LinkageError(call.name(), e);
    }
  }

  private double gauge(String name) {
    return telemetry.registry().get(name).gauge().value();
  }

  private JsonNode status() {
    URI uri = URI.create("http://127.0.0.1:" + telemetry.server().port() + "/api/status");
    try {
      var connection = uri.toURL().openConnection(Proxy.NO_PROXY);
      connection.setRequestProperty(
          "Connection", "close"); // Reuse costs a delayed ACK per request.
      try (var body = connection.getInputStream()) {
        return JSON.readTree(body);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
