package io.delayline.sim.harness.fake;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.testkit.table.ItemKey;
import io.delayline.testkit.table.RequestExecutor;
import io.delayline.testkit.table.TableErrors;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BatchWriteItemResponse;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbRequest;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbResponse;
import software.amazon.awssdk.services.dynamodb.model.ExecuteStatementRequest;
import software.amazon.awssdk.services.dynamodb.model.GetItemRequest;
import software.amazon.awssdk.services.dynamodb.model.ProvisionedThroughputExceededException;
import software.amazon.awssdk.services.dynamodb.model.QueryRequest;

/** One process's connection to the table. Each request has simulated latency and faults. */
public record SimDynamoClient(RemoteCallSimulator calls) implements RequestExecutor {

  /** What the table sends back: a response or an error. */
  private record Reply(@Nullable DynamoDbResponse response, @Nullable RuntimeException error) {
    boolean isThrottled() {
      return error instanceof ProvisionedThroughputExceededException
          || (response instanceof BatchWriteItemResponse batch
              && !batch.unprocessedItems().isEmpty());
    }
  }

  @Override
  public DynamoDbResponse execute(DynamoDbRequest request) {
    TableCall call = TableCall.of(request);
    RemoteOperation operation = RemoteOperation.of(call);
    if (operation == RemoteOperation.READ_INDEX) {
      calls.pause(calls.env().backlogs().lookupDelay(partitionKeys(request)));
    }
    var result = calls.tryCall(operation, () -> apply(call, request));
    Reply reply = result.response();
    if (reply == null) {
      throw result.throttled() ? TableErrors.throttled() : TableErrors.timedOut();
    }
    if (reply.isThrottled()) {
      calls.failed(operation);
    }
    if (reply.response() == null) {
      throw Objects.requireNonNull(reply.error());
    }
    return reply.response();
  }

  private static String partitionKeys(DynamoDbRequest read) {
    return switch (read) {
      case QueryRequest query -> TableCall.prefixOf(query).partition();
      case GetItemRequest get -> ItemKey.of(get.key()).partition();
      case ExecuteStatementRequest select ->
          select.parameters().stream().map(AttributeValue::s).collect(Collectors.joining(" "));
      default -> "";
    };
  }

  private Reply apply(TableCall call, DynamoDbRequest request) {
    SimEnvironment env = calls.env();
    RequestExecutor table = each -> env.table().serve(call, each, calls.process());
    try {
      return new Reply(new TableMutations(env, table).execute(call, request), null);
    } catch (AwsServiceException e) {
      return new Reply(null, e);
    }
  }
}
