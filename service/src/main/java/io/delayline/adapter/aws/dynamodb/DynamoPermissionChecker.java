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
    return probe(table).missingPermissions(trials(clients.client(), table));
  }

  /** Tries the optional statement that reads several ids. An emulator may lack the operation. */
  public List<String> warnings(String table) {
    var request = MultiPartitionReader.request(table, Set.of("none", "nothing")).build();
    var trial =
        new TrialCall(
            DynamoAction.SELECT,
            DynamoErrorCodes.UNKNOWN_OPERATION,
            () -> clients.client().executeStatement(request));
    return probe(table).missingPermissions(List.of(trial)).stream()
        .map(refusal -> refusal + " Until then, the id index handles about half as many messages.")
        .toList();
  }

  private AwsResourceProbe probe(String table) {
    return new AwsResourceProbe(
        new DynamoMetrics(registry).calls(),
        "table '" + table + "'",
        clients.region(),
        DynamoErrorCodes.MISSING_TABLE);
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
