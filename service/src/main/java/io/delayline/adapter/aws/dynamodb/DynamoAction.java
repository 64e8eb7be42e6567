package io.delayline.adapter.aws.dynamodb;

import io.delayline.adapter.aws.AwsAction;
import io.delayline.runtime.CallPurpose;

/** The calls made to DynamoDB. */
final class DynamoAction {
  static final AwsAction DESCRIBE_TABLE = action("DescribeTable", CallPurpose.IDLE);
  static final AwsAction DESCRIBE_TTL = action("DescribeTimeToLive", CallPurpose.IDLE);
  static final AwsAction BATCH_WRITE = action("BatchWriteItem", CallPurpose.PARKING);
  static final AwsAction DELETE = action("DeleteItem", CallPurpose.PARKING);
  static final AwsAction QUERY = action("Query", CallPurpose.PROMOTION);
  static final AwsAction GET = action("GetItem", CallPurpose.TICKS);
  static final AwsAction PUT = action("PutItem", CallPurpose.TICKS);
  static final AwsAction UPDATE = action("UpdateItem", CallPurpose.TICKS);

  static final AwsAction SELECT =
      new AwsAction("ExecuteStatement", "dynamodb:PartiQLSelect", CallPurpose.INDEX);

  private DynamoAction() {}

  /** Returns a call whose IAM action has the same name. */
  private static AwsAction action(String call, CallPurpose purpose) {
    return new AwsAction(call, "dynamodb:" + call, purpose);
  }
}
