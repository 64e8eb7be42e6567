package io.delayline.adapter.aws.dynamodb;

import io.delayline.adapter.aws.AwsResourceProbe;
import io.delayline.adapter.aws.AwsResourceProbe.TrialCall;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.Set;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.WriteRequest;

/** Detects missing IAM permissions on the table, with calls that change no data. */
public record DynamoPermissionChecker(DynamoClients clients, MeterRegistry registry) {
  /** No item has this key, and the trial writes require an existing item. */
  private static final Map<String, AttributeValue> KEY = TableAttributes.key("none", "none");

  private static final String IF_EXISTS = "attribute_exists(" + TableAttributes.PK + ")";

  private static final Set<String> NO_SUCH_ITEM = Set.of("ConditionalCheckFailedException");

  /** Returns one message per missing permission. */
  public List<String> missing(String table) {
    AwsResourceProbe probe =
        new AwsResourceProbe(
            new DynamoMetrics(registry).calls(),
            "table '" + table + "'",
            clients.region(),
            DynamoErrorCodes.MISSING_TABLE);
    return probe.missingPermissions(trials(clients.client(), table));
  }

  static List<TrialCall> trials(DynamoDbClient dynamo, String table) {
    WriteRequest delete = WriteRequest.builder().deleteRequest(each -> each.key(KEY)).build();
    return List.of(
        new TrialCall(
            DynamoAction.GET, () -> dynamo.getItem(request -> request.tableName(table).key(KEY))),
        new TrialCall(
            DynamoAction.QUERY,
            () ->
                dynamo.query(request ->
                    request
                        .tableName(table)
                        .keyConditionExpression(TableAttributes.PK + " = :pk")
                        .expressionAttributeValues(Map.of(":pk", TableAttributes.text("none"))))),
        new TrialCall(
            DynamoAction.BATCH_WRITE,
            () ->
                dynamo.batchWriteItem(
                    request -> request.requestItems(Map.of(table, List.of(delete))))),
        new TrialCall(
            DynamoAction.DELETE,
            () -> dynamo.deleteItem(request -> request.tableName(table).key(KEY))),
        new TrialCall(
            DynamoAction.PUT,
            NO_SUCH_ITEM,
            () ->
                dynamo.putItem(
                    request -> request.tableName(table).item(KEY).conditionExpression(IF_EXISTS))),
        new TrialCall(
            DynamoAction.UPDATE,
            NO_SUCH_ITEM,
            () ->
                dynamo.updateItem(request ->
                    request
                        .tableName(table)
                        .key(KEY)
                        .updateExpression("REMOVE " + TableAttributes.BUNDLE)
                        .conditionExpression(IF_EXISTS))));
  }
}
