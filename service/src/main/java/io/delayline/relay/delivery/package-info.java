/**
 * Holds messages until their due time and produces them to their target or dead-letter topic.
 *
 * <p>The caller owns a message until Kafka acknowledges it; retriable failures are always reported
 * back. Cached metadata and per-partition circuit breakers keep a missing or failing target from
 * delaying other targets.
 */
@NullMarked
package io.delayline.relay.delivery;

import org.jspecify.annotations.NullMarked;
