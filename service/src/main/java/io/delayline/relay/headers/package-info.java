/**
 * Parses the {@code delay-*} control headers into a message, a cancel request or a rejection.
 * {@link RecordDecoder} is the entry point; docs/headers.md describes the contract.
 */
@NullMarked
package io.delayline.relay.headers;

import org.jspecify.annotations.NullMarked;
