/**
 * Stores payloads that are too large for a bundle as chunks in DynamoDB. Chunks are written before
 * their reference is queued or parked, loaded shortly before delivery, and deleted after the record
 * is delivered, dead-lettered or dropped.
 */
@NullMarked
package io.delayline.relay.payload;

import org.jspecify.annotations.NullMarked;
