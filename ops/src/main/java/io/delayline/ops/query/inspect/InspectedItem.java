package io.delayline.ops.query.inspect;

import io.delayline.model.ObjectRange;
import io.delayline.model.SliceReference;
import io.delayline.ops.base.MessageView;
import io.delayline.relay.promote.TickMessage;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One decoded SQS message or table item. Fields that do not apply are null.
 *
 * @param partitionKey set for a table item
 * @param sortKey set for a parked row
 * @param error why the input is unreadable
 */
public record InspectedItem(
    @Nullable String partitionKey,
    @Nullable String sortKey,
    @Nullable InspectedBundle bundle,
    @Nullable TickMessage tick,
    @Nullable String error) {
  /**
   * A bundle of {@code records} messages, with the first of them.
   *
   * @param slices where the S3 tier has the messages; empty if they are in the bundle itself
   */
  public record InspectedBundle(
      int version,
      int bytes,
      int records,
      List<MessageView> messages,
      List<InspectedSlice> slices) {}

  /** What a reference says about its slice. */
  public record InspectedSlice(ObjectRange range, int records, Instant firstDue, Instant lastDue) {
    static InspectedSlice of(SliceReference slice) {
      return new InspectedSlice(slice.range(), slice.count(), slice.firstDue(), slice.lastDue());
    }
  }

  static InspectedItem of(InspectedBundle bundle) {
    return new InspectedItem(null, null, bundle, null, null);
  }

  static InspectedItem of(TickMessage tick) {
    return new InspectedItem(null, null, null, tick, null);
  }

  static InspectedItem unreadable(String error) {
    return new InspectedItem(null, null, null, null, error);
  }

  static InspectedItem notARow(String partitionKey) {
    return new InspectedItem(partitionKey, null, null, null, null);
  }

  InspectedItem inRow(String rowKey, String rowSortKey) {
    return new InspectedItem(rowKey, rowSortKey, bundle, tick, error);
  }
}
