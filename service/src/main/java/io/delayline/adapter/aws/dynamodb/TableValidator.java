package io.delayline.adapter.aws.dynamodb;

import io.delayline.adapter.aws.AwsErrorClassifier;
import io.delayline.adapter.aws.AwsResourceProbe;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.ConfigurationException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;
import software.amazon.awssdk.services.dynamodb.model.KeyType;
import software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;
import software.amazon.awssdk.services.dynamodb.model.TimeToLiveDescription;
import software.amazon.awssdk.services.dynamodb.model.TimeToLiveStatus;

/** Checks the table's key schema, status and TTL setting at startup. */
final class TableValidator {
  private static final Map<KeyType, String> KEYS =
      Map.of(KeyType.HASH, TableAttributes.PK, KeyType.RANGE, TableAttributes.SK);

  private TableValidator() {}

  /**
   * Returns warnings about settings that work but add cost.
   *
   * @throws ConfigurationException if the table is missing, access is denied, or the key schema is
   *     wrong
   * @throws ServiceUnavailableException if DynamoDB is unavailable or the table is still being
   *     created
   */
  static List<String> validate(
      DynamoDbClient dynamo, String region, DynamoMetrics metrics, String table) {
    AwsResourceProbe probe = probe(region, metrics, table);
    check(table, describe(dynamo, probe, table));
    return probe.call(DynamoAction.DESCRIBE_TTL, () -> ttlWarnings(dynamo, table));
  }

  static AwsResourceProbe probe(String region, DynamoMetrics metrics, String table) {
    return new AwsResourceProbe(
        metrics.calls(), "table '" + table + "'", region, DynamoErrorCodes.MISSING_TABLE);
  }

  static TableDescription describe(DynamoDbClient dynamo, AwsResourceProbe probe, String table) {
    return probe.call(
        DynamoAction.DESCRIBE_TABLE,
        () -> dynamo.describeTable(request -> request.tableName(table)).table());
  }

  private static void check(String table, TableDescription description) {
    if (!keys(description).equals(KEYS)) {
      throw new ConfigurationException(
          "The table '%s' has the wrong key schema: it needs the partition key '%s' and the sort key '%s', both of type S. Set DELAYLINE_TABLE to a table with these keys."
              .formatted(table, TableAttributes.PK, TableAttributes.SK));
    }
    switch (description.tableStatus()) {
      case ACTIVE, UPDATING -> {}
      case CREATING ->
          throw new ServiceUnavailableException(
              "The table '" + table + "' is still being created.");
      default ->
          throw new ConfigurationException(
              "The table '%s' cannot be used: its status is %s. Make it ACTIVE again, for example by restoring it or enabling its KMS key, or set DELAYLINE_TABLE to another table."
                  .formatted(table, description.tableStatusAsString()));
    }
  }

  /** The names of the key attributes of type S. */
  private static Map<KeyType, String> keys(TableDescription description) {
    return description.keySchema().stream()
        .filter(key ->
            description.attributeDefinitions().stream().anyMatch(stringDefinition(key)::equals))
        .collect(Collectors.toMap(KeySchemaElement::keyType, KeySchemaElement::attributeName));
  }

  private static AttributeDefinition stringDefinition(KeySchemaElement key) {
    return AttributeDefinition.builder()
        .attributeName(key.attributeName())
        .attributeType(ScalarAttributeType.S)
        .build();
  }

  /** An emulator without TTL support never expires items, so it gets the same warning. */
  private static List<String> ttlWarnings(DynamoDbClient dynamo, String table) {
    try {
      var response = dynamo.describeTimeToLive(request -> request.tableName(table));
      return isTtlEnabled(response.timeToLiveDescription())
          ? List.of()
          : List.of(ttlWarning(table));
    } catch (DynamoDbException e) {
      if (AwsErrorClassifier.hasCode(e, DynamoErrorCodes.UNKNOWN_OPERATION)) {
        return List.of(ttlWarning(table));
      }
      throw e;
    }
  }

  private static boolean isTtlEnabled(TimeToLiveDescription ttl) {
    return Objects.equals(ttl.attributeName(), TableAttributes.EXPIRES_AT)
        && (ttl.timeToLiveStatus() == TimeToLiveStatus.ENABLED
            || ttl.timeToLiveStatus() == TimeToLiveStatus.ENABLING);
  }

  private static String ttlWarning(String table) {
    return "The table '%s' never deletes expired items: enable its TTL on the attribute '%s'."
        .formatted(table, TableAttributes.EXPIRES_AT);
  }
}
