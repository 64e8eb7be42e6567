package io.delayline.app;

import io.delayline.config.Config;
import io.delayline.model.DelayedMessage;
import io.delayline.relay.BundleHandler;
import io.delayline.relay.DeliveryGate;
import io.delayline.relay.DeliveryHold;
import io.delayline.relay.MessageHandler;
import io.delayline.relay.RecoveryLog;
import io.delayline.relay.RelayListener;
import io.delayline.relay.headers.RecordDecoder;
import io.delayline.relay.intake.IntakeExtension;
import io.delayline.relay.intake.IntakeLoop;
import io.delayline.relay.intake.RecordAcceptor;
import io.delayline.relay.park.RowPacker;
import io.delayline.relay.payload.PayloadOffloader;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.relay.queue.QueueRouter;
import io.delayline.runtime.WorkerLoop;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Everything that features can add to the relay, in the order in which {@link ReplicaFactory} asks
 * for it. The defaults add nothing, and {@link AllFeatures} adds the product's features.
 */
interface Features {
  Features NONE = new Features() {};

  default RelayListener listener() {
    return RelayListener.NONE;
  }

  default DeliveryGate gate() {
    return DeliveryGate.OPEN;
  }

  /** Returns the loops that keep the gate up to date. */
  default List<WorkerLoop> gateLoops() {
    return List.of();
  }

  /** Intake does not start until the gate is ready, and the drain receives only while it is. */
  default boolean isGateReady() {
    return true;
  }

  default PayloadOffloader payloads() {
    return PayloadOffloader.NONE;
  }

  /** Returns whether the {@link MessageHandler} takes a message, before that handler is built. */
  default boolean isHandled(DelayedMessage message) {
    return false;
  }

  default Optional<QueueRouter> router(DelayQueue delayQueue) {
    return Optional.empty();
  }

  default RecoveryLog recoveryLog() {
    return RecoveryLog.NONE;
  }

  /** Returns further background loops, which run until the replica has finished its records. */
  default List<WorkerLoop> loops() {
    return List.of();
  }

  /** Builds the parts that use the relay's own storage and delivery. It is called once. */
  default Handlers handlers(StorageFactory.Storage storage, DeliveryFactory.Delivery delivery) {
    return new Handlers(Optional.empty(), Optional.empty(), () -> {}, () -> {});
  }

  default Optional<DeliveryHold> hold() {
    return Optional.empty();
  }

  /** Builds the drains of the further queues to which the {@link #router} sends. */
  default List<DrainFactory.QueueDrain> drains(DrainFactory factory) {
    return List.of();
  }

  default RecordDecoder decoder(Config config) {
    return config.messageDecoder();
  }

  default RowPacker rowPacker(RowPacker inline) {
    return inline;
  }

  default IntakeExtension intake(RecordAcceptor acceptor) {
    return IntakeExtension.NONE;
  }

  default Optional<IntakeMonitor> intakeMonitor(IntakeLoop intake) {
    return Optional.empty();
  }

  /** Writes what the features still hold in memory, after the loops have stopped. */
  default void close(Duration timeout) {}

  /**
   * The parts of the features that send or deliver records themselves.
   *
   * @param onTick runs just before {@link RelayListener#tickHandled}
   * @param stop makes them start no further work
   */
  record Handlers(
      Optional<MessageHandler> messages,
      Optional<BundleHandler> bundles,
      Runnable onTick,
      Runnable stop) {}

  /**
   * A loop that runs and stops together with intake.
   *
   * @param isStarting delays the start of intake by a few seconds at most
   */
  record IntakeMonitor(WorkerLoop loop, BooleanSupplier isStarting) {}
}
