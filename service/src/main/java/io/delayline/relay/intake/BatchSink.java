package io.delayline.relay.intake;

import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundlePacker;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import io.delayline.relay.park.ParkedRow;
import io.delayline.relay.park.RowPacker;
import io.delayline.relay.park.RowParker;
import io.delayline.relay.queue.QueueWriter;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Packs messages for SQS or DynamoDB and sends them in batches.
 *
 * @param <T> a queue entry or a table row
 */
interface BatchSink<T> {
  /** One entry or row, and the messages in it. */
  record PackedItem<T>(T content, List<DelayedMessage> messages) {}

  /** Packs every message into exactly one item. */
  List<PackedItem<T>> pack(List<DelayedMessage> messages);

  /** Splits items into one batch per call, preserving their order. */
  List<List<T>> batches(List<T> contents);

  /** The size of the content in a request, where both services take it as base64. */
  long bytes(T content);

  /**
   * Stores a batch and returns an outcome per item, in order. Never throws.
   *
   * @param isOwned turns false once a handover waits for the batch
   */
  List<SendOutcome> send(List<T> batch, BooleanSupplier isOwned);

  record QueueSink(BundlePacker packer, QueueWriter queue)
      implements BatchSink<QueueWriter.QueueEntry> {
    @Override
    public List<PackedItem<QueueWriter.QueueEntry>> pack(List<DelayedMessage> messages) {
      return packer.pack(messages).stream()
          .map(p -> new PackedItem<>(QueueWriter.QueueEntry.of(p), p.messages()))
          .toList();
    }

    @Override
    public List<List<QueueWriter.QueueEntry>> batches(List<QueueWriter.QueueEntry> contents) {
      return queue.batches(contents);
    }

    @Override
    public long bytes(QueueWriter.QueueEntry content) {
      return BundleBase64.size(content.bundle().size());
    }

    @Override
    public List<SendOutcome> send(List<QueueWriter.QueueEntry> batch, BooleanSupplier isOwned) {
      return queue.send(batch);
    }
  }

  /**
   * Parks rows in the table.
   *
   * @param overflows sends the rows to the queue instead, because parking is behind
   */
  record TableSink(RowPacker rows, RowParker parker, boolean overflows)
      implements BatchSink<ParkedRow> {
    @Override
    public List<PackedItem<ParkedRow>> pack(List<DelayedMessage> messages) {
      return rows.of(messages).stream()
          .map(filled -> new PackedItem<>(filled.row(), filled.messages()))
          .toList();
    }

    @Override
    public List<List<ParkedRow>> batches(List<ParkedRow> contents) {
      return parker.batches(contents);
    }

    @Override
    public long bytes(ParkedRow content) {
      return BundleBase64.size(content.bundle().size());
    }

    @Override
    public List<SendOutcome> send(List<ParkedRow> batch, BooleanSupplier isOwned) {
      return overflows ? parker.overflow(batch, isOwned) : parker.park(batch, isOwned);
    }
  }
}
