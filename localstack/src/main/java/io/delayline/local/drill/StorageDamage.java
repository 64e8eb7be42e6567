package io.delayline.local.drill;

import static java.util.stream.Collectors.toMap;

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
import org.awaitility.Awaitility;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.sqs.SqsClient;

/** Copies and destroys what the replicas of a site have stored. */
public record StorageDamage(World world, Site site) {
  /** The emulator deletes the items one by one. */
  private static final Duration DELETE_TIMEOUT = Duration.ofMinutes(10);

  /**
   * Stands in for point-in-time recovery, which the emulator lacks.
   *
   * @return creates a table of the given name with the items of this moment
   */
  public Consumer<String> copyTable() {
    List<Map<String, AttributeValue>> items;
    try (DynamoDbClient dynamo = Tables.client(world.dynamo())) {
      var scan = dynamo.scanPaginator(r -> r.tableName(site.table()).consistentRead(true));
      items = scan.items().stream().toList();
    }
    return name -> {
      world.tables().create(name);
      try (DynamoDbClient dynamo = Tables.client(world.dynamo())) {
        items.forEach(item -> dynamo.putItem(request -> request.tableName(name).item(item)));
      }
    };
  }

  /** Does what the delay topic's retention would. */
  public void deleteCommittedRecords() {
    try (Admin admin = site.kafka().admin()) {
      var offsets = admin.listConsumerGroupOffsets(site.group());
      var committed =
          offsets
              .partitionsToOffsetAndMetadata()
              .toCompletionStage()
              .toCompletableFuture()
              .join()
              .entrySet()
              .stream()
              .collect(
                  toMap(
                      Map.Entry::getKey,
                      commit -> RecordsToDelete.beforeOffset(commit.getValue().offset())));
      admin.deleteRecords(committed).all().toCompletionStage().toCompletableFuture().join();
    }
  }

  public void deleteTable() {
    try (DynamoDbClient dynamo = Tables.client(world.dynamo())) {
      dynamo.deleteTable(request -> request.tableName(site.table()));
      Awaitility.await("the table is deleted")
          .atMost(DELETE_TIMEOUT)
          .ignoreExceptions()
          .until(() -> !dynamo.listTables().tableNames().contains(site.table()));
    }
  }

  public void purgeQueue() {
    try (SqsClient sqs = Queues.client(world.sqs())) {
      sqs.purgeQueue(request -> request.queueUrl(queueUrl(sqs)));
    }
  }

  public void deleteQueue() {
    try (SqsClient sqs = Queues.client(world.sqs())) {
      sqs.deleteQueue(request -> request.queueUrl(queueUrl(sqs)));
    }
  }

  private String queueUrl(SqsClient sqs) {
    String queue = site.environment().get("DELAYLINE_DELAY_QUEUE");
    return sqs.getQueueUrl(request -> request.queueName(queue)).queueUrl();
  }

  public void deleteObjects(String bucket) {
    Directories.delete(world.s3().directory().resolve(bucket));
    world.s3().createBucket(bucket);
  }
}
