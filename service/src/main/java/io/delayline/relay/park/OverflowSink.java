package io.delayline.relay.park;

import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import java.util.List;

/** Takes over messages received from the delay queue that are due beyond the short-delay limit. */
public interface OverflowSink {
  /** A bundle received from the delay queue, with its decoded messages. */
  record OverflowedBundle(Bundle bundle, List<DelayedMessage> messages) {
    public OverflowedBundle {
      messages = List.copyOf(messages);
    }
  }

  /**
   * Parks or requeues the messages. Returns one outcome per message of each bundle, in order. Never
   * throws.
   */
  List<List<SendOutcome>> park(List<OverflowedBundle> received);
}
