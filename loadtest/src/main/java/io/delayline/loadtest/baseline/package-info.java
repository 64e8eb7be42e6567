/** Measures the throughput of the local Kafka and SQS without Delayline. */
@NullMarked
package io.delayline.loadtest.baseline;

import org.jspecify.annotations.NullMarked;
