package io.delayline.feature.requests.series;

import io.delayline.feature.requests.check.CancellationCheck;
import io.delayline.feature.requests.watermark.WatermarkLimit;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import io.delayline.relay.DeliveryGate;
import io.delayline.relay.MessageHandler;
import java.util.function.Consumer;

/**
 * Takes occurrences over from the drain, and checks for requests before and after their claims.
 *
 * @param gate checks an occurrence that has been claimed
 */
public record SeriesMessageHandler(
    OccurrenceHandler occurrences,
    WatermarkLimit limit,
    CancellationCheck cancellation,
    DeliveryGate gate)
    implements MessageHandler {
  @Override
  public boolean handles(DelayedMessage message) {
    return Occurrence.is(message);
  }

  @Override
  public void handle(
      DelayedMessage message, MessageHandler.Delivery delivery, Consumer<SendOutcome> callback) {
    // A claim cannot be taken back.
    String target = message.target().topic();
    if (limit.holdsBack(target, message.dueSecond())
        || limit.partitions().holds(message.source().origin(), target, message.dueSecond())) {
      callback.accept(SendOutcome.notApplied("intake may not have read the stop of the series"));
      return;
    }
    if (!new Occurrence(message).isFirst() || !CancellationCheck.canBeCancelled(message)) {
      claim(message, delivery, callback);
      return;
    }
    DeliveryGate definitions = cancellation::checkDefinition;
    definitions.admit(
        message,
        rejection ->
            rejection.ifPresentOrElse(
                cause -> occurrences.deadLetterDefinition(message, cause, callback),
                () -> claim(message, delivery, callback)),
        callback);
  }

  private void claim(
      DelayedMessage message, MessageHandler.Delivery delivery, Consumer<SendOutcome> callback) {
    cancellation.prepare(new Occurrence(message).asSingleMessage());
    occurrences.handle(
        message,
        (single, done) ->
            gate.admit(single, rejection -> delivery.start(single, rejection, done), done),
        callback);
  }

  @Override
  public void deadLetter(
      DelayedMessage message, Rejection rejection, Consumer<SendOutcome> callback) {
    occurrences.deadLetter(message, rejection, callback);
  }

  /** Chunks are deleted on delivery, so they cannot hold a series. */
  @Override
  public Rejection tooLarge() {
    return new Rejection(
        RejectReason.TOO_LARGE,
        "The definition of a series must fit into one SQS message. Make it smaller, or raise"
            + " the queue's MaximumMessageSize. If this id had a series, that has ended.");
  }
}
