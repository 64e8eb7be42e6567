package io.delayline.relay.drain;

import io.delayline.model.DeadLetter;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryPath;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.Route;
import io.delayline.model.SendOutcome;
import io.delayline.relay.DeliveryGate;
import io.delayline.relay.MessageHandler;
import io.delayline.relay.delivery.DeliveryTimer;
import io.delayline.relay.delivery.DropTask;
import io.delayline.relay.delivery.MessageDeliverer;
import io.delayline.relay.delivery.PreparedDelivery;
import io.delayline.relay.payload.PayloadLoadResult;
import io.delayline.relay.payload.PayloadStorage;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Takes the records of a leased bundle to their target or dead-letter topic and reports each
 * outcome to the lease. The lease is checked immediately before a send, after every step that can
 * be slow: the gate's check, the payload load and the wait in the delivery timer. Thread-safe.
 *
 * @param sendTime the maximum duration of a send: the delivery timeout plus a margin
 */
public record LeasedRecordSender(
    DeliveryTimer timer,
    MessageDeliverer deliverer,
    Optional<MessageHandler> handler,
    PayloadStorage payloads,
    Route.Limits limits,
    Duration sendTime) {
  /** How long before the due time a payload load starts; enough when no other load is queued. */
  private static final Duration LOAD_AHEAD = Duration.ofSeconds(1);

  /**
   * Delivers a record at its due time, unless the gate or the handler decides otherwise. Does not
   * block.
   */
  void schedule(BundleLease lease, int index) {
    DelayedMessage message = lease.message(index);
    if (isHandled(message)) {
      handler
          .orElseThrow()
          .handle(
              message,
              (toSend, rejection, callback) ->
                  timer.schedule(new SendTask(lease, index, toSend, rejection, callback)),
              outcome -> lease.completeSend(index, waitingAlone(message, outcome)));
      return;
    }
    DeliveryGate gate = deliverer.gate();
    Consumer<SendOutcome> ifUnsent = outcome -> completeUnsent(lease, index, message, outcome);
    Runnable send =
        () ->
            gate.admit(
                message,
                rejection -> timer.schedule(timerTask(lease, index, message, rejection)),
                ifUnsent);
    if (gate.mayDrop(message)) {
      timer.schedule(new DropTask(gate, message, ifUnsent, send));
    } else {
      send.run();
    }
  }

  /** A handler must see each of its messages regularly, so no other one's probe stands for it. */
  private static SendOutcome waitingAlone(DelayedMessage message, SendOutcome outcome) {
    return outcome instanceof SendOutcome.Retriable later && later.deadLetterFault().isPresent()
        ? later.withDeadLetterFault(message.source().origin() + " " + message.id())
        : outcome;
  }

  private boolean isHandled(DelayedMessage message) {
    return handler.isPresent() && handler.get().handles(message);
  }

  private void completeUnsent(
      BundleLease lease, int index, DelayedMessage message, SendOutcome outcome) {
    lease.complete(index, outcome);
    if (outcome instanceof SendOutcome.Settled) {
      payloads.deleter().deleteAsync(message);
    }
  }

  /** See {@link DeliveryTimer#isInBurst}. */
  boolean isInBurst() {
    return timer.isInBurst();
  }

  /** Dead-letters a record, with its payload. The lease must already count it as in flight. */
  void deadLetter(BundleLease lease, int index, Rejection rejection) {
    DelayedMessage message = lease.message(index);
    if (message.chunks().isPresent()) {
      new PayloadLoadTask(lease, index, message, Optional.empty()).loadAndDeadLetter(rejection);
    } else if (isHandled(message)) {
      handler
          .orElseThrow()
          .deadLetter(message, rejection, outcome -> lease.completeSend(index, outcome));
    } else {
      deliverer.reject(
          DeadLetter.of(message.source(), rejection),
          outcome -> lease.completeSend(index, outcome));
    }
  }

  /** Dead-letters the body of an SQS message that cannot be decoded. */
  void deadLetterUnreadable(BundleLease lease, LeaseContents.Unreadable contents) {
    DeadLetter letter =
        DeadLetter.ofBytes(
            "delay-queue-" + lease.incoming().messageId(),
            contents.body().getBytes(StandardCharsets.UTF_8),
            new Rejection(RejectReason.UNREADABLE, contents.cause()));
    Consumer<SendOutcome> callback = outcome -> lease.completeSend(0, outcome);
    if (beginSend(lease, 0, callback)) {
      deliverer.reject(letter, callback);
    }
  }

  private DeliveryTimer.DueTask timerTask(
      BundleLease lease, int index, DelayedMessage message, Optional<Rejection> rejection) {
    return message.chunks().isPresent()
        ? new PayloadLoadTask(lease, index, message, rejection)
        : new SendTask(
            lease, index, message, rejection, outcome -> lease.completeSend(index, outcome));
  }

  private boolean beginSend(BundleLease lease, int index, Consumer<SendOutcome> onRefusal) {
    boolean begun = lease.beginSend(index, sendTime);
    if (!begun) {
      onRefusal.accept(SendOutcome.notApplied("the lease may expire before the send completes"));
    }
    return begun;
  }

  /** Sends a record whose payload is in memory. */
  private final class SendTask implements DeliveryTimer.DueTask {
    private final BundleLease lease;
    private final int index;
    private final PreparedDelivery prepared;
    private final DeliveryPath path;
    private final Consumer<SendOutcome> callback;

    SendTask(
        BundleLease lease,
        int index,
        DelayedMessage message,
        Optional<Rejection> rejection,
        Consumer<SendOutcome> callback) {
      this.lease = lease;
      this.index = index;
      this.prepared = deliverer.prepare(message).rejectedWith(rejection);
      this.path = DeliveryPath.ofQueued(message, limits);
      this.callback = callback;
    }

    @Override
    public Instant due() {
      return message().due();
    }

    @Override
    public DelayedMessage message() {
      return prepared.message();
    }

    @Override
    public void fire() {
      if (deliverer.gate().mayDrop(message())) {
        // If the gate keeps the message after all, a retry through SQS would be late.
        deliverer.gate().drop(message(), callback, () -> timer.schedule(this));
      } else if (beginSend(lease, index, callback)) {
        deliverer.deliverPrepared(prepared, path, lease.isPossibleDuplicate(), callback);
      }
    }
  }

  /**
   * Loads a large record's payload shortly before the due time, off the timer thread, and then
   * schedules the send. The chunks are deleted only after Kafka has acknowledged the record.
   */
  private final class PayloadLoadTask implements DeliveryTimer.DueTask {
    private final BundleLease lease;
    private final int index;
    private final DelayedMessage message;
    private final Optional<Rejection> ofGate;

    PayloadLoadTask(
        BundleLease lease, int index, DelayedMessage message, Optional<Rejection> ofGate) {
      this.ofGate = ofGate;
      this.message = message;
      this.lease = lease;
      this.index = index;
    }

    @Override
    public Instant due() {
      return message().due().minus(LOAD_AHEAD);
    }

    /** Returns the reference, which has no payload. */
    @Override
    public DelayedMessage message() {
      return message;
    }

    /** Skips the load while the target is known to be unavailable, which can last for hours. */
    @Override
    public void fire() {
      deliverer
          .knownRetriableFailure(message())
          .ifPresentOrElse(this::complete, () -> load(this::scheduleSend));
    }

    void loadAndDeadLetter(Rejection rejection) {
      load(loaded -> sendDeadLetter(loaded, rejection, completeAndFree(loaded)));
    }

    private void scheduleSend(DelayedMessage loaded) {
      timer.schedule(new SendTask(lease, index, loaded, ofGate, completeAndFree(loaded)));
    }

    private void load(Consumer<DelayedMessage> onLoaded) {
      payloads
          .loader()
          .load(
              message(),
              () -> lease.covers(sendTime),
              result -> {
                switch (result) {
                  case PayloadLoadResult.Loaded(DelayedMessage loaded) -> onLoaded.accept(loaded);
                  case PayloadLoadResult.AlreadySettled() ->
                      complete(SendOutcome.Dropped.DUPLICATE);
                  case PayloadLoadResult.RetryLoad(String cause) ->
                      complete(SendOutcome.notApplied(cause));
                  case PayloadLoadResult.Unrecoverable(Rejection rejection) ->
                      sendDeadLetter(message(), rejection, this::complete);
                }
              });
    }

    private void sendDeadLetter(
        DelayedMessage message, Rejection rejection, Consumer<SendOutcome> callback) {
      if (beginSend(lease, index, callback)) {
        deliverer.reject(DeadLetter.of(message.source(), rejection), callback);
      }
    }

    /**
     * Leaves the chunks to TTL. If they are missing or corrupt, a recovery may be about to restore
     * them under the same keys, and a deletion would then lose the record.
     */
    private void complete(SendOutcome outcome) {
      lease.completeSend(index, outcome);
    }

    private Consumer<SendOutcome> completeAndFree(DelayedMessage loaded) {
      return outcome -> {
        complete(outcome);
        if (outcome instanceof SendOutcome.Settled) {
          payloads.deleter().deleteAsync(message());
        }
        payloads.loader().release(loaded);
      };
    }
  }
}
