package io.delayline.local.emulator;

import org.apache.pekko.actor.ActorRef;
import org.elasticmq.DeliveryReceipt;
import org.elasticmq.InvalidReceiptHandle;
import org.elasticmq.MessageData;
import org.elasticmq.QueueData;
import org.elasticmq.VisibilityTimeout;
import org.elasticmq.actor.queue.InternalMessage;
import org.elasticmq.actor.queue.QueueActor;
import org.elasticmq.actor.queue.QueueActorStorage.ResultWithEvents;
import org.elasticmq.util.NowProvider;
import scala.Option;
import scala.collection.immutable.List;
import scala.reflect.ClassTag;
import scala.runtime.BoxedUnit;
import scala.util.Either;

/**
 * An ElasticMQ queue in which an extended visibility timeout hides no other message.
 *
 * <p>ElasticMQ keeps the messages in a heap, by the time at which they become visible. It extends a
 * timeout without moving the message, so receives miss the visible messages below it. This class
 * rebuilds the heap. That reads every message, so it waits until the earliest of the former times:
 * the messages that become visible before then are still in order.
 */
@SuppressWarnings("unchecked") // for ev()
final class ElasticMqQueue extends QueueActor {
  private long inOrderUntilMillis = Long.MAX_VALUE;

  /** Copying and moving to other queues are left out, because SQS has neither. */
  ElasticMqQueue(
      NowProvider clock, QueueData queue, Option<ActorRef> deadLetters, Option<ActorRef> listener) {
    super(clock, queue, deadLetters, Option.empty(), Option.empty(), listener);
  }

  @Override
  public ResultWithEvents<Either<InvalidReceiptHandle, BoxedUnit>> updateVisibilityTimeout(
      DeliveryReceipt receipt, VisibilityTimeout timeout) {
    Option<InternalMessage> message = messageQueue().getById(receipt.extractId().id());
    if (message.isDefined()) {
      inOrderUntilMillis = Math.min(inOrderUntilMillis, message.get().nextDelivery());
    }
    return super.updateVisibilityTimeout(receipt, timeout);
  }

  @Override
  public ResultWithEvents<List<MessageData>> receiveMessages(
      VisibilityTimeout timeout, int count, Option<String> attemptId) {
    if (nowProvider().nowMillis() >= inOrderUntilMillis) {
      messageQueue_$eq(messageQueue().filterNot(_ -> false));
      inOrderUntilMillis = Long.MAX_VALUE;
    }
    return super.receiveMessages(timeout, count, attemptId);
  }

  /** Java can reconcile the two Scala signatures of this method only with a raw type. */
  @Override
  @SuppressWarnings("rawtypes")
  public ClassTag ev() {
    return super.ev();
  }
}
