/**
 * One DynamoDB table in memory, on which the real adapters run in unit tests, the simulation and
 * benchmarks.
 *
 * <p>The table supports only what the adapters use. Any other request throws an {@link
 * AssertionError}, because an adapter would take an exception for an outage. A request that
 * DynamoDB rejects gets DynamoDB's exception. A client method that {@code RequestExecutor} does not
 * override never reaches the table, and throws the SDK's {@link UnsupportedOperationException}.
 *
 * <p>The tests of the module {@code service} compile this package too, so it may depend only on the
 * AWS SDK.
 */
@NullMarked
package io.delayline.testkit.table;

import org.jspecify.annotations.NullMarked;
