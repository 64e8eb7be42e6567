package io.delayline.ops.action.setup;

import io.delayline.adapter.aws.AwsErrorClassifier;
import io.delayline.adapter.aws.dynamodb.DynamoClients;
import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.base.Deadline;
import io.delayline.runtime.ClockSkewMonitor;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.BillingMode;
import software.amazon.awssdk.services.dynamodb.model.ContinuousBackupsUnavailableException;
import software.amazon.awssdk.services.dynamodb.model.CreateTableRequest;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;
import software.amazon.awssdk.services.dynamodb.model.KeyType;
import software.amazon.awssdk.services.dynamodb.model.ResourceInUseException;
import software.amazon.awssdk.services.dynamodb.model.ResourceNotFoundException;
import software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType;
import software.amazon.awssdk.services.dynamodb.model.TableStatus;
import software.amazon.awssdk.services.dynamodb.model.TimeToLiveStatus;

/** Creates the table of terraform/table.tf. */
final class TableCreator implements ResourceCreator {
  private static final String TTL_ATTRIBUTE = "expiresAt";
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private final DynamoDbClient dynamo;
  private final ClockSkewMonitor clock;
  private final String table;
  private final SetupCaller caller;

  TableCreator(DynamoDbClient dynamo, ClockSkewMonitor clock, String table) {
    this.dynamo = dynamo;
    this.clock = clock;
    this.table = table;
    this.caller = new SetupCaller(label(), dynamo.serviceClientConfiguration().region().id());
  }

  @Override
  public String label() {
    return "table " + table;
  }

  @Override
  public boolean exists() {
    return status().isPresent();
  }

  @Override
  public void create() {
    CreateTableRequest request =
        CreateTableRequest.builder()
            .tableName(table)
            .billingMode(BillingMode.PAY_PER_REQUEST)
            .attributeDefinitions(stringAttribute("pk"), stringAttribute("sk"))
            .keySchema(key("pk", KeyType.HASH), key("sk", KeyType.RANGE))
            .deletionProtectionEnabled(true)
            .build();
    caller.call(
        "dynamodb:CreateTable",
        () -> {
          try {
            return dynamo.createTable(request);
          } catch (ResourceInUseException createdByEarlierAttemptOrConcurrentSetup) {
            return request;
          }
        });
    awaitCreation();
  }

  @Override
  public List<Feature> features() {
    return List.of(
        new Feature(
            "TTL",
            () -> caller.call("dynamodb:UpdateTimeToLive", this::enableTtl),
            "run: aws dynamodb update-time-to-live --table-name %s --time-to-live-specification Enabled=true,AttributeName=%s"
                .formatted(table, TTL_ATTRIBUTE)),
        new Feature(
            "point-in-time recovery",
            () ->
                await(() -> caller.call("dynamodb:UpdateContinuousBackups", this::enableRecovery)),
            "run: aws dynamodb update-continuous-backups --table-name %s --point-in-time-recovery-specification PointInTimeRecoveryEnabled=true"
                .formatted(table)));
  }

  @Override
  public List<String> validate() {
    awaitCreation();
    try (DynamoClients clients = DynamoClients.create(clock, 1)) {
      return DynamoStores.open(clients, table, new SimpleMeterRegistry()).warnings();
    }
  }

  private Optional<TableStatus> status() {
    return caller.call(
        "dynamodb:DescribeTable",
        () -> {
          try {
            return Optional.of(
                dynamo.describeTable(request -> request.tableName(table)).table().tableStatus());
          } catch (ResourceNotFoundException _) {
            return Optional.empty();
          }
        });
  }

  /** DescribeTable is eventually consistent, so it may not find a new table at first. */
  private void awaitCreation() {
    await(() -> status().filter(status -> status != TableStatus.CREATING).isPresent());
  }

  /** DynamoDB rejects the update if an earlier attempt or a concurrent setup has made it. */
  private boolean enableTtl() {
    try {
      dynamo.updateTimeToLive(request ->
          request
              .tableName(table)
              .timeToLiveSpecification(ttl -> ttl.attributeName(TTL_ATTRIBUTE).enabled(true)));
    } catch (DynamoDbException e) {
      if (!AwsErrorClassifier.hasCode(e, Set.of("ValidationException")) || !hasTtl()) {
        throw e;
      }
    }
    return true;
  }

  private boolean hasTtl() {
    TimeToLiveStatus status =
        dynamo
            .describeTimeToLive(request -> request.tableName(table))
            .timeToLiveDescription()
            .timeToLiveStatus();
    return status == TimeToLiveStatus.ENABLED || status == TimeToLiveStatus.ENABLING;
  }

  /** Returns false while DynamoDB is still preparing the backups of the new table. */
  private boolean enableRecovery() {
    try {
      dynamo.updateContinuousBackups(request ->
          request
              .tableName(table)
              .pointInTimeRecoverySpecification(
                  recovery -> recovery.pointInTimeRecoveryEnabled(true)));
      return true;
    } catch (ContinuousBackupsUnavailableException _) {
      return false;
    }
  }

  private void await(BooleanSupplier ready) {
    Deadline deadline = Deadline.after(TIMEOUT);
    while (!ready.getAsBoolean()) {
      if (deadline.hasPassed()) {
        throw new ServiceUnavailableException(
            "The table %s is not ready after %d minutes. Check its status in DynamoDB."
                .formatted(table, TIMEOUT.toMinutes()));
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  private static AttributeDefinition stringAttribute(String name) {
    return AttributeDefinition.builder()
        .attributeName(name)
        .attributeType(ScalarAttributeType.S)
        .build();
  }

  private static KeySchemaElement key(String name, KeyType type) {
    return KeySchemaElement.builder().attributeName(name).keyType(type).build();
  }
}
