/**
 * Receives bundles from the SQS delay queue and delivers their records on time.
 *
 * <p>{@link io.delayline.relay.drain.QueueDrainer} polls SQS, and {@link
 * io.delayline.relay.drain.ReceivedBatchProcessor} leases each bundle, and decodes it once {@link
 * io.delayline.relay.drain.DecodeQueue} has memory for it. Records due within about the lead time
 * go to {@link io.delayline.relay.drain.LeasedRecordSender}, and others to {@link
 * io.delayline.relay.drain.BundleRerouter}. {@link io.delayline.relay.drain.LeaseFinalizer} then
 * deletes, requeues or releases the bundle.
 *
 * <p>A bundle is deleted only after all its records are settled. After any failure the lease
 * expires or is released, and SQS redelivers the bundle.
 */
@NullMarked
package io.delayline.relay.drain;

import org.jspecify.annotations.NullMarked;
