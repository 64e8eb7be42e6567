package io.delayline.health;

/**
 * The calls that a running replica makes, by purpose. Purposes are tracked separately so that a
 * frequent call that succeeds cannot hide a rare call of the same API action that fails.
 */
public enum ExternalCall {
  ENQUEUE_NEW("SendMessageBatch", "enqueue new records", "sqs:SendMessage"),
  ENQUEUE_OVERFLOW("SendMessageBatch", "enqueue parking overflow", "sqs:SendMessage"),
  ENQUEUE_PROMOTED("SendMessageBatch", "enqueue promoted rows", "sqs:SendMessage"),
  REQUEUE("SendMessageBatch", "requeue bundles", "sqs:SendMessage"),
  RECEIVE_BUNDLES("ReceiveMessage", "receive bundles", "sqs:ReceiveMessage"),
  DELETE_BUNDLES("DeleteMessageBatch", "delete settled bundles", "sqs:DeleteMessage"),
  CHANGE_BUNDLE_VISIBILITY(
      "ChangeMessageVisibilityBatch", "renew or release bundles", "sqs:ChangeMessageVisibility"),
  CHECK_CLOCK("GetQueueAttributes", "check the clock", "sqs:GetQueueAttributes"),
  READ_QUEUE_SETTINGS("GetQueueAttributes", "record the attributes", "sqs:GetQueueAttributes"),
  SEND_TICK("SendMessage", "send ticks and assignments", "sqs:SendMessage"),
  RECEIVE_TICK("ReceiveMessage", "receive ticks", "sqs:ReceiveMessage"),
  DELETE_TICK("DeleteMessage", "delete ticks", "sqs:DeleteMessage"),
  CHANGE_TICK_VISIBILITY(
      "ChangeMessageVisibility", "renew or release ticks", "sqs:ChangeMessageVisibility"),
  WRITE_ROWS("BatchWriteItem", "park rows", "dynamodb:BatchWriteItem"),
  READ_ROWS("Query", "read parked rows", "dynamodb:Query"),
  FIND_ROWS("Query", "find parked rows", "dynamodb:Query"),
  DELETE_ROWS("BatchWriteItem", "delete promoted rows", "dynamodb:BatchWriteItem"),
  ROLL_BACK_ROW("DeleteItem", "roll back a row", "dynamodb:DeleteItem"),
  WRITE_CHUNK("PutItem", "write a chunk", "dynamodb:PutItem"),
  READ_CHUNK("Query", "read a chunk", "dynamodb:Query"),
  DELETE_CHUNK("DeleteItem", "delete a chunk", "dynamodb:DeleteItem"),
  WRITE_MARKER("PutItem", "write a cancel marker", "dynamodb:PutItem and dynamodb:GetItem"),
  WRITE_MARKERS("BatchWriteItem", "write cancel markers", "dynamodb:BatchWriteItem"),
  DECIDE_MARKER("UpdateItem", "decide a cancel marker", "dynamodb:UpdateItem and dynamodb:GetItem"),
  READ_MARKERS("Query", "read cancel markers", "dynamodb:Query"),
  READ_WATERMARK("GetItem", "read the cancel watermark", "dynamodb:GetItem"),
  RAISE_WATERMARK("UpdateItem", "raise the cancel watermark", "dynamodb:UpdateItem"),
  WRITE_LOG("PutItem", "store the id of a delay topic", "dynamodb:PutItem"),
  WRITE_INDEX("PutItem", "write to the id index", "dynamodb:PutItem"),
  WRITE_INDEX_ENTRIES("BatchWriteItem", "write to the id index", "dynamodb:BatchWriteItem"),
  CLAIM_OCCURRENCE("UpdateItem", "claim an occurrence of a series", "dynamodb:UpdateItem"),
  UPDATE_SERIES(
      "UpdateItem",
      "stop or replace a series",
      "dynamodb:UpdateItem, dynamodb:GetItem and dynamodb:DeleteItem"),
  READ_INDEX("Query", "read the id index", "dynamodb:Query"),
  READ_SEVERAL_IDS("ExecuteStatement", "read several ids at once", "dynamodb:PartiQLSelect"),
  READ_DEFINITION("GetItem", "read the definition of a series", "dynamodb:GetItem"),
  READ_FRONTIER("GetItem", "read the frontier", "dynamodb:GetItem"),
  CREATE_FRONTIER("PutItem", "create the frontier", "dynamodb:PutItem"),
  UPDATE_FRONTIER("UpdateItem", "update the frontier", "dynamodb:UpdateItem"),
  READ_CURSOR("GetItem", "read a cursor", "dynamodb:GetItem"),
  LIST_CURSORS("Query", "list the cursors", "dynamodb:Query"),
  WRITE_CURSOR("PutItem", "write a cursor", "dynamodb:PutItem"),
  WRITE_BACKLOG("UpdateItem", "update backlog counts", "dynamodb:UpdateItem"),
  READ_BACKLOG("Query", "read backlog counts", "dynamodb:Query"),
  READ_PURGES("GetItem", "read the purge rules", "dynamodb:GetItem"),
  WRITE_PURGES("UpdateItem", "change the purge rules", "dynamodb:UpdateItem"),
  WRITE_JOURNAL("PutItem", "write to the journal", "dynamodb:PutItem"),
  READ_JOURNAL("Query", "read the journal", "dynamodb:Query"),
  WRITE_OBJECT("PutObject", "write an object", "s3:PutObject"),
  READ_SLICE("GetObject", "read a slice", "s3:GetObject and s3:ListBucket"),

  POLL("Fetch", "poll delay topics", "Read on the topic and the consumer group"),
  FETCH("Fetch", "fetch assigned partitions", "Read on the topic"),
  READ_COMMITTED("Fetch", "read committed records", "Read on the topic"),
  READ_AHEAD("Fetch", "read ahead in lagging partitions", "Read on the topic"),
  READ_LAG(
      "ListOffsets", "measure the consumer lag", "Describe on the topic and the consumer group"),
  COMMIT("OffsetCommit", "commit offsets", "Read on the topic and the consumer group"),
  LEAVE_GROUP("LeaveGroup", "leave the consumer group", "Read on the consumer group"),
  REREAD("Fetch", "re-read a record", "Read on the topic"),
  DESCRIBE_CLUSTER("DescribeCluster", "check the connection", "Describe on the cluster"),
  DESCRIBE_TARGET("Metadata", "look up a target", "Describe and Write on the topic"),
  DELIVER("Produce", "deliver records", "Write on the topic"),
  SEND_DEAD_LETTER("Produce", "send dead letters", "Write on the topic"),
  SEND_EVENT("Produce", "send events", "Write on the topic"),
  PUBLISH_METRICS("PutMetricData", "publish metrics", "cloudwatch:PutMetricData");

  private final String action;
  private final String purpose;
  private final String permission;

  ExternalCall(String action, String purpose, String permission) {
    this.action = action;
    this.purpose = purpose;
    this.permission = permission;
  }

  /** The API action, such as {@code PutItem}. */
  public String action() {
    return action;
  }

  /** The IAM action or Kafka ACL that allows the call. */
  String permission() {
    return permission;
  }

  String describe(String resource) {
    return "%s (%s) on %s".formatted(action, purpose, resource);
  }

  /** Whether a replica is unready while this call keeps failing. */
  boolean affectsReadiness() {
    return switch (this) {
      // Only one topic is affected, and senders choose the targets.
      case DESCRIBE_TARGET, DELIVER, SEND_DEAD_LETTER, SEND_EVENT -> false;
      // Delivery continues without cleanup, statistics, read-ahead and lease changes.
      case DELETE_ROWS,
          DELETE_CHUNK,
          WRITE_BACKLOG,
          READ_BACKLOG,
          READ_LAG,
          READ_AHEAD,
          PUBLISH_METRICS,
          CHANGE_BUNDLE_VISIBILITY,
          CHANGE_TICK_VISIBILITY ->
          false;
      // The replica then queries each id.
      case READ_SEVERAL_IDS -> false;
      // The replica keeps its last copy of the rules.
      case READ_PURGES, WRITE_PURGES -> false;
      // Only a recovery needs the journal.
      case WRITE_JOURNAL, READ_JOURNAL, READ_QUEUE_SETTINGS -> false;
      // Only the producer can end its transaction, and other partitions are unaffected.
      case READ_COMMITTED -> false;
      // ClockSkewMonitor and ClusterHealthProbe already make the replica unready.
      case CHECK_CLOCK, DESCRIBE_CLUSTER -> false;
      // Intake falls back to the table, and only records in S3 wait.
      case WRITE_OBJECT, READ_SLICE -> false;
      default -> true;
    };
  }
}
