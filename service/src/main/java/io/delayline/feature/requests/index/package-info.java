/**
 * Resolves a target and a {@code delay-id} to messages, so that they can be found and cancelled
 * without their due times. Cancel markers still decide every outcome.
 *
 * <p>The records of an id have a total order ({@link IndexOrder}), and each message is cancelled by
 * the first request after it. Every record writes one entry and then reads with strong consistency:
 * a request reads the messages since the previous request, and a message reads the next request.
 * Whichever of the two is written second therefore finds the other. A replacement has both roles.
 */
@NullMarked
package io.delayline.feature.requests.index;

import org.jspecify.annotations.NullMarked;
