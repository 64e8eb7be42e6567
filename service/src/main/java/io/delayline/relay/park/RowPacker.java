package io.delayline.relay.park;

import io.delayline.model.DelayedMessage;
import io.delayline.relay.park.ParkedRowFactory.PackedRow;
import java.util.List;

/** Turns messages into the rows that park them. */
public interface RowPacker {
  /** Puts every message into exactly one row. May block to store what the rows refer to. */
  List<PackedRow> of(List<DelayedMessage> messages);
}
