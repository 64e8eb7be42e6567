package io.delayline.ops.action.send;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of {@code delayline send}.
 *
 * @param sent the number of records that Kafka acknowledged
 * @param first the first record that was sent; null if there is none
 * @param expectedRejections how many records the relay is expected to reject, by error code
 * @param failure null if the whole input was sent
 */
public record SendResult(
    long sent,
    @Nullable SentRecord first,
    @Nullable SentRecord last,
    Map<RejectReason, Long> expectedRejections,
    @Nullable SendFailure failure) {
  /**
   * An acknowledged record.
   *
   * @param due null if the relay will reject its headers
   * @param occurrences the first due times of a series; empty for any other record
   * @param mayKeepPhase whether those times apply only if the series is not running yet
   */
  public record SentRecord(
      RecordOrigin origin,
      Instant written,
      @Nullable String id,
      @Nullable Instant due,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Instant> occurrences,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean mayKeepPhase) {}

  /**
   * The first record that was not sent.
   *
   * @param line null unless the input has lines, and if it was refused before its first line
   * @param resumable whether exactly the records before this one were sent
   * @param maybeSentToLine if not resumable, the last line that may have been sent
   */
  public record SendFailure(
      @Nullable Long line, String error, boolean resumable, @Nullable Long maybeSentToLine) {}
}
