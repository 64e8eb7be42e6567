package io.delayline.ops.action.resend;

import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SourceRecord;
import io.delayline.ops.action.resend.ResendRecordBuilder.NotResendableException;
import io.delayline.ops.fact.topic.RejectionForecast;
import io.delayline.relay.intake.RecordReader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Builds the copies of a dead letter without sending them, and predicts their outcome.
 *
 * @param doubts receives the rejections that depend on settings that could not be read
 */
record ResendCheck(
    RecordReader reader,
    ResendRecordBuilder builder,
    RejectionForecast forecast,
    Consumer<Rejection> doubts) {
  /**
   * Returns the due times of the copies.
   *
   * @throws NotResendableException if a copy cannot be built or written, or would be rejected
   */
  List<Instant> dueTimes(PlannedResend resend, Instant now) throws NotResendableException {
    List<Instant> dueTimes = new ArrayList<>();
    for (SourceRecord copy : builder.build(DeadLetterResender.read(reader, resend), resend, now)) {
      Optional<String> error =
          forecast.checkWrite(copy).or(() -> forecast.check(copy).map(ResendCheck::describe));
      if (error.isPresent()) {
        throw new NotResendableException(error.get());
      }
      forecast.doubt(copy).ifPresent(doubts);
      forecast.decode(copy).messageToDeliver().ifPresent(message -> dueTimes.add(message.due()));
    }
    return dueTimes;
  }

  private static String describe(Rejection rejection) {
    String fix =
        rejection.reason() == RejectReason.RETRIES_EXHAUSTED
            ? " To start it again, give it a new due time, as with --set delay-for=0s."
            : "";
    return "The relay would reject it with %s. %s%s"
        .formatted(rejection.reason(), rejection.detail(), fix);
  }
}
