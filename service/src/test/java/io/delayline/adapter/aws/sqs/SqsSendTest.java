package io.delayline.adapter.aws.sqs;

import io.delayline.codec.BundleBase64;
import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.DelayQueue.OutgoingBundle;
import java.util.List;

class SqsSendTest extends SqsBatchContract {
  private final List<OutgoingBundle> outgoing = SqsDelayQueueTest.outgoing(10);

  @Override
  protected List<SendOutcome> call(int entries) {
    return queue.send(outgoing.subList(0, entries));
  }

  @Override
  int number(String content) {
    return outgoing.stream()
        .map(entry -> BundleBase64.of(entry.bundle()))
        .toList()
        .indexOf(content);
  }
}
