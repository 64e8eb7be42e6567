package io.delayline.relay.intake;

import io.delayline.codec.BundlePacker;
import io.delayline.model.SendOutcome;
import io.delayline.relay.park.RowPacker;
import io.delayline.relay.park.RowParker;
import io.delayline.relay.payload.PayloadStorage;
import io.delayline.relay.queue.QueueWriter;
import io.delayline.runtime.InFlightBudget;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * What intake stores records with.
 *
 * @param parkingSlots bounds the records being written to the table. Further long delays overflow
 *     to the queue, so that a slow table cannot use up the memory that short delays need.
 */
public record IntakeWriters(
    QueueWriter queue,
    BundlePacker packer,
    RowParker parker,
    RowPacker rows,
    InFlightBudget parkingSlots,
    PayloadStorage payloads,
    SendExecutors executors) {
  AccumulatorRouter newRouter(
      Duration leadTime, BiConsumer<List<InFlightRecord>, SendOutcome> onResult) {
    return new AccumulatorRouter(
        new BatchSink.QueueSink(packer, queue),
        new BatchSink.TableSink(rows, parker, false),
        new BatchSink.TableSink(rows, parker, true),
        parkingSlots,
        leadTime,
        executors,
        onResult);
  }
}
