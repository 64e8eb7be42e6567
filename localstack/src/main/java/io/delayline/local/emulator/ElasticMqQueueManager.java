package io.delayline.local.emulator;

import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Props;
import org.elasticmq.QueueData;
import org.elasticmq.actor.QueueManagerActor;
import org.elasticmq.util.NowProvider;
import scala.Option;
import scala.reflect.ClassTag;

/** ElasticMQ's queue manager, which creates each queue as an {@link ElasticMqQueue}. */
@SuppressWarnings("unchecked") // for ev()
final class ElasticMqQueueManager extends QueueManagerActor {
  ElasticMqQueueManager() {
    super(new NowProvider(), ElasticMqLimits.STRICT, Option.empty());
  }

  @Override
  public ActorRef createQueueActor(NowProvider clock, QueueData queue, Option<ActorRef> listener) {
    Option<ActorRef> deadLetters =
        queue
            .deadLettersQueue()
            .flatMap(policy -> queues().get(policy.name()))
            .map(ActorWithQueueData::actorRef);
    return context()
        .actorOf(
            Props.create(
                ElasticMqQueue.class,
                () -> new ElasticMqQueue(clock, queue, deadLetters, listener)));
  }

  /** Java can reconcile the two Scala signatures of this method only with a raw type. */
  @Override
  @SuppressWarnings("rawtypes")
  public ClassTag ev() {
    return super.ev();
  }
}
