/**
 * A replica's ports to the simulated Kafka, SQS, DynamoDB and S3. {@link RemoteCallSimulator} adds
 * latency and faults to their calls.
 */
@NullMarked
package io.delayline.sim.harness.fake;

import org.jspecify.annotations.NullMarked;
