package io.delayline.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.delayline.local.drill.AwsBatchRequest;
import io.delayline.local.drill.Fault;
import io.delayline.testkit.table.InMemoryDynamoDb;
import io.delayline.testkit.table.TableBehavior;
import io.delayline.testkit.table.TableErrors;
import io.delayline.testkit.table.TableItems;
import java.time.Duration;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.SdkPojo;
import software.amazon.awssdk.services.dynamodb.model.BatchWriteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.DeleteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbRequest;
import software.amazon.awssdk.services.dynamodb.model.ExecuteStatementRequest;
import software.amazon.awssdk.services.dynamodb.model.GetItemRequest;
import software.amazon.awssdk.services.dynamodb.model.PutItemRequest;
import software.amazon.awssdk.services.dynamodb.model.QueryRequest;
import software.amazon.awssdk.services.dynamodb.model.ScanRequest;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemRequest;

/**
 * Serves DynamoDB's JSON protocol from an {@link InMemoryDynamoDb}, for benchmarks that need more
 * calls per second than the emulator can answer. Each call has a fixed latency. The emulator still
 * creates and describes the table.
 */
public final class InMemoryTable implements Fault {
  private static final int OK = 200;
  private static final Map<String, String> HEADERS =
      Map.of("content-type", "application/x-amz-json-1.0");

  private final Duration latency;
  private final Map<String, TableItems> tables = new ConcurrentHashMap<>();

  public InMemoryTable(Duration latency) {
    this.latency = latency;
  }

  @Override
  public Reply answer(Call call, Api api) throws InterruptedException {
    Thread.sleep(latency);
    if (call.action().equals("CreateTable") || call.action().startsWith("Describe")) {
      return api.answer(call);
    }
    JsonNode json = AwsBatchRequest.json(call.body());
    try {
      var request = (DynamoDbRequest) DynamoJson.build(json, builder(call.action()));
      TableItems items = tables.computeIfAbsent(tableName(json), TableItems::new);
      return reply(OK, new InMemoryDynamoDb(items, TableBehavior.KIND).execute(request));
    } catch (AwsServiceException e) {
      return error(e);
    } catch (AssertionError unsupported) {
      return error(TableErrors.invalid(String.valueOf(unsupported.getMessage())));
    }
  }

  private static SdkPojo builder(String action) {
    return switch (action) {
      case "GetItem" -> GetItemRequest.builder();
      case "Query" -> QueryRequest.builder();
      case "Scan" -> ScanRequest.builder();
      case "ExecuteStatement" -> ExecuteStatementRequest.builder();
      case "PutItem" -> PutItemRequest.builder();
      case "UpdateItem" -> UpdateItemRequest.builder();
      case "DeleteItem" -> DeleteItemRequest.builder();
      case "BatchWriteItem" -> BatchWriteItemRequest.builder();
      default -> throw TableErrors.invalid("The in-memory table does not support " + action + ".");
    };
  }

  private static String tableName(JsonNode request) {
    Iterator<String> ofBatch = request.path("RequestItems").fieldNames();
    if (ofBatch.hasNext()) {
      return ofBatch.next();
    }
    // A statement has the name in quotation marks.
    String[] statement = request.path("Statement").asText().split("\"", -1);
    return statement.length > 1 ? statement[1] : request.path("TableName").asText();
  }

  private static Reply error(AwsServiceException e) {
    var details = e.awsErrorDetails();
    String type = "com.amazonaws.dynamodb.v20120810#" + details.errorCode();
    return reply(e.statusCode(), Map.of("__type", type, "message", details.errorMessage()));
  }

  private static Reply reply(int status, Object body) {
    return new Reply(status, HEADERS, DynamoJson.toJson(body).getBytes(UTF_8));
  }
}
