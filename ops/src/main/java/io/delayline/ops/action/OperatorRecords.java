package io.delayline.ops.action;

import io.delayline.client.DelayedRecordFactory;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Provides the client's record factory without its warning of a null key. An operator's request
 * needs no key, because it is sent to the partition of its message.
 */
public final class OperatorRecords {
  /** Held in a field, because a logger loses its level when it is garbage collected. */
  private static final Logger CLIENT_LOG = Logger.getLogger(DelayedRecordFactory.class.getName());

  private OperatorRecords() {}

  public static DelayedRecordFactory forDelayTopic(String delayTopic) {
    CLIENT_LOG.setLevel(Level.SEVERE);
    return new DelayedRecordFactory(delayTopic);
  }
}
