/** The port to the SQS delay queue, its batching writer, and the measurement of receive lag. */
@NullMarked
package io.delayline.relay.queue;

import org.jspecify.annotations.NullMarked;
