package io.delayline.local;

import io.delayline.adapter.aws.AwsClientLimits;
import io.delayline.adapter.aws.dynamodb.DynamoClients;
import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.local.drill.AwsProxy;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.testkit.DynamoJson;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Runs a DynamoDB emulator for a test class, and gives each test an empty table in it. */
@SuppressWarnings("NullAway.Init") // JUnit runs the callbacks before any test.
final class DynamoTableFixture implements BeforeAllCallback, BeforeEachCallback, AfterAllCallback {
  final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  final ClockSkewMonitor skewMonitor =
      new ClockSkewMonitor(Clock.systemUTC(), System::nanoTime, Duration.ofSeconds(2));
  AwsProxy server;
  DynamoClients clients;

  /** A client for requests that bypass the stores. */
  DynamoDbClient admin;

  private Path log;
  private DynamoStores stores;

  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    log = Files.createTempFile("dynamodb", ".log");
    server = Emulators.dynamo(log);
    // On a busy machine an emulator needs longer for a full batch than the relay would wait.
    AwsClientLimits limits = new AwsClientLimits(4, Timing.TIMEOUT);
    clients = SdkSettings.ofDynamo(server, () -> DynamoClients.create(skewMonitor, limits));
    admin = Tables.client(server);
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    reset();
  }

  @Override
  public void afterAll(ExtensionContext context) throws IOException {
    admin.close();
    clients.close();
    server.close();
    Files.delete(log);
  }

  /** Switches to a new, empty table. */
  void reset() {
    String name = "parked" + System.nanoTime();
    new Tables(server.endpoint()).create(name);
    stores = DynamoStores.open(clients, name, registry);
  }

  /** The production adapters on the current table. */
  DynamoStores stores() {
    return stores;
  }

  List<Map<String, AttributeValue>> items() {
    return admin.scan(request -> request.tableName(stores.name()).consistentRead(true)).items();
  }

  /** The items as sorted lines of DynamoDB JSON. */
  List<String> lines() {
    return items().stream().map(DynamoJson::toJson).sorted().toList();
  }

  void put(Map<String, AttributeValue> item) {
    admin.putItem(request -> request.tableName(stores.name()).item(item));
  }

  /** Puts items that are given in DynamoDB JSON. */
  void putAll(List<String> items) throws IOException {
    for (String item : items) {
      put(DynamoJson.parse(item));
    }
  }
}
