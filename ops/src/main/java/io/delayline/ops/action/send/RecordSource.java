package io.delayline.ops.action.send;

import io.delayline.ops.base.BadInputException;
import java.util.Optional;

/** Supplies the records to send, one at a time. */
public interface RecordSource {
  /**
   * Returns empty after the last record.
   *
   * @throws BadInputException if the input is invalid or unreadable
   */
  Optional<OutgoingRecord> next();

  /** The input line that {@link #next} read last, from 1; 0 if the records are not from lines. */
  default long line() {
    return 0;
  }

  /** Repeats a record. Several copies get numbered ids. */
  static RecordSource copies(OutgoingRecord record, int count) {
    return new RecordSource() {
      private long made;

      @Override
      public Optional<OutgoingRecord> next() {
        return ++made > count
            ? Optional.empty()
            : Optional.of(count == 1 ? record : record.numbered(made, record.value()));
      }
    };
  }
}
