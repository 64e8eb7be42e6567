/**
 * Consumes the delay topics and dispatches each record to the delivery timer, the delay queue, the
 * table or the dead-letter topic. Start with {@link IntakeLoop} and {@link RecordDispatcher}.
 *
 * <p>A record is <em>settled</em> once its destination has acknowledged it. An offset is committed
 * only when every polled record before it is settled. A failed attempt is retried from memory;
 * after a crash or rebalance, the record is read from Kafka again.
 */
@NullMarked
package io.delayline.relay.intake;

import org.jspecify.annotations.NullMarked;
