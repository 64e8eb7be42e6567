/**
 * Receives bundles from the SQS delay queue and delivers their records on time.
 *
 * <p>{@link io.delayline.drain.QueueDrainer} polls SQS, and {@link
 * io.delayline.drain.ReceivedBatchProcessor} leases each bundle, and decodes it once {@link
 * io.delayline.drain.DecodeQueue} has memory for it. Records due within about the lead time go to
 * {@link io.delayline.drain.LeasedRecordSender}, and others to {@link
 * io.delayline.drain.BundleRerouter}. {@link io.delayline.drain.LeaseFinalizer} then deletes,
 * requeues or releases the bundle.
 *
 * <p>A bundle is deleted only after all its records are settled. After any failure the lease
 * expires or is released, and SQS redelivers the bundle.
 */
@NullMarked
package io.delayline.drain;

import org.jspecify.annotations.NullMarked;
