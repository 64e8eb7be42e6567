package io.delayline.loadtest.drill;

import static java.util.stream.Collectors.toMap;

import io.delayline.loadtest.deployment.Futures;
import io.delayline.local.Directories;
import io.delayline.local.Queues;
import io.delayline.local.Tables;
import io.delayline.local.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.sqs.SqsClient;

/** Copies and destroys what a drill's replicas have stored. */
record StorageDamage(DrillContext context) {
  private World world() {
    return context.testbed().world();
  }

  /**
   * Stands in for point-in-time recovery, which the emulator lacks.
   *
   * @return creates a table of the given name with the items of this moment
   */
  Consumer<String> copyTable() {
    List<Map<String, AttributeValue>> items;
    try (DynamoDbClient dynamo = Tables.client(world().dynamo())) {
      var scan =
          dynamo.scanPaginator(r -> r.tableName(context.site().table()).consistentRead(true));
      items = scan.items().stream().toList();
    }
    return name -> {
      world().tables().create(name);
      try (DynamoDbClient dynamo = Tables.client(world().dynamo())) {
        items.forEach(item -> dynamo.putItem(request -> request.tableName(name).item(item)));
      }
    };
  }

  /** Does what the delay topic's retention would. */
  void deleteCommittedRecords() {
    try (Admin admin = context.site().kafka().admin()) {
      var offsets = admin.listConsumerGroupOffsets(context.site().group());
      var committed =
          Futures.await(offsets.partitionsToOffsetAndMetadata(), "read the offsets")
              .entrySet()
              .stream()
              .collect(
                  toMap(
                      Map.Entry::getKey,
                      commit -> RecordsToDelete.beforeOffset(commit.getValue().offset())));
      Futures.await(admin.deleteRecords(committed).all(), "delete the committed records");
    }
  }

  /** Deletes the table and the S3 objects, and purges the delay queue. */
  void destroy() {
    String table = context.site().table();
    try (DynamoDbClient dynamo = Tables.client(world().dynamo());
        SqsClient sqs = Queues.client(world().sqs())) {
      dynamo.deleteTable(request -> request.tableName(table));
      DrillContext.await(
          "the table is deleted",
          Duration.ofSeconds(30),
          () -> !dynamo.listTables().tableNames().contains(table));
      String queue = context.site().environment().get("DELAYLINE_DELAY_QUEUE");
      String url = sqs.getQueueUrl(request -> request.queueName(queue)).queueUrl();
      sqs.purgeQueue(request -> request.queueUrl(url));
    }
    String bucket = context.tierSettings().get("DELAYLINE_S3_BUCKET");
    if (bucket != null) {
      Directories.delete(world().s3().directory().resolve(bucket));
      world().s3().createBucket(bucket);
    }
  }
}
