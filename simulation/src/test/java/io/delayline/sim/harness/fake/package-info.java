/**
 * A replica's ports to the simulated Kafka, SQS and S3, and its DynamoDB client. {@link
 * RemoteCallSimulator} adds latency and faults to their calls.
 */
@NullMarked
package io.delayline.sim.harness.fake;

import org.jspecify.annotations.NullMarked;
