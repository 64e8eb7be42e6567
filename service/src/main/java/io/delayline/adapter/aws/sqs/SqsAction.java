package io.delayline.adapter.aws.sqs;

import io.delayline.adapter.aws.AwsAction;
import io.delayline.runtime.CallPurpose;

/**
 * The calls made to SQS. IAM has no batch actions: a batch call needs the permission of its
 * single-message form.
 */
final class SqsAction {
  static final AwsAction GET_QUEUE_URL =
      new AwsAction("GetQueueUrl", "sqs:GetQueueUrl", CallPurpose.IDLE);
  static final AwsAction GET_QUEUE_ATTRIBUTES =
      new AwsAction("GetQueueAttributes", "sqs:GetQueueAttributes", CallPurpose.IDLE);
  static final AwsAction LIST_TAGS =
      new AwsAction("ListQueueTags", "sqs:ListQueueTags", CallPurpose.IDLE);
  static final AwsAction TAG = new AwsAction("TagQueue", "sqs:TagQueue", CallPurpose.IDLE);
  static final AwsAction SEND =
      new AwsAction("SendMessageBatch", "sqs:SendMessage", CallPurpose.INTAKE);
  static final AwsAction RECEIVE =
      new AwsAction("ReceiveMessage", "sqs:ReceiveMessage", CallPurpose.DRAIN);
  static final AwsAction DELETE =
      new AwsAction("DeleteMessageBatch", "sqs:DeleteMessage", CallPurpose.DRAIN);
  static final AwsAction CHANGE_VISIBILITY =
      new AwsAction(
          "ChangeMessageVisibilityBatch", "sqs:ChangeMessageVisibility", CallPurpose.DRAIN);
  static final AwsAction POST = new AwsAction("SendMessage", "sqs:SendMessage", CallPurpose.TICKS);
  static final AwsAction DELETE_ONE =
      new AwsAction("DeleteMessage", "sqs:DeleteMessage", CallPurpose.TICKS);
  static final AwsAction CHANGE_VISIBILITY_OF_ONE =
      new AwsAction("ChangeMessageVisibility", "sqs:ChangeMessageVisibility", CallPurpose.TICKS);

  private SqsAction() {}
}
